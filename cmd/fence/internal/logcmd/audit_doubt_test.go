package logcmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

func TestAuditOfIncompleteLogs(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "lost.csv", "time,actor,event\n12:00:00,a,grant\n12:00:10,b,grant\n12:00:14,a,lost\n")
	WriteFile(t, "fine.csv", "time,actor,event\n12:00:00,a,grant\n12:00:01,a,release\n12:00:10,b,grant\n")
	WriteFile(t, "stray.csv", "time,actor,event\n12:00:00,b,grant\n12:00:20,a,release\n12:00:30,b,release\n")
	WriteFile(t, "prose.csv", "time,actor,event\n12:00:00,a,took the lock\n")
	WriteFile(t, "timeline.log", "0|A|begin|lock=L\n900|B|begin|lock=L\n1000|A|crash|\n2000|B|end|lock=L\n")
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"lost.csv --strict", cli.ExitFound, " 3 s"},
		{"lost.csv --skew 5s --strict=false", 0, "mutual exclusion Unknown"},
		{"lost.csv --skew 5s", 3, "mutual exclusion Unknown"},
		{"lost.csv --skew 5s --strict -o x.html", 3, "mutual exclusion: Unknown"},
		{"lost.csv --skew=-1s", cli.ExitBadInput, "must be 0 or more"},
		{"fine.csv --strict", 0, "findings: none"},
		{"stray.csv", 3, "findings: none mutual exclusion Unknown"},
		{"prose.csv --words took=grant", cli.ExitBadInput, `"took the lock"`},
		{"timeline.log --skew 50ms", cli.ExitFound, "both_held=1"},
		{"timeline.log --skew 100ms --strict", 3, " 100 ms"},
	} {
		r := Fence(Words("audit " + c.args)...)
		if said := strings.Join(strings.Fields(r.Out+r.Errors), " "); r.Code != c.code ||
			!strings.Contains(said, c.want) {
			t.Errorf("%s: got %d and %s; want %d and %q", c.args, r.Code, said, c.code, c.want)
		}
		if r.Code != cli.ExitBadInput && r.Out != "" {
			quoted.add(c.args, r.Out, firstLine, entry("mutual exclusion"))
		}
	}
}
