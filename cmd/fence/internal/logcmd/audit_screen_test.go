package logcmd_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

func TestEveryTextOfAnAuditBeginsWithTheSameAnswer(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(Checkout)
	const paused = "audit data/elections/k8s-sigstop/"
	for _, c := range []struct{ line, fact string }{
		{RowsAudit + " --margin 2s", "9.25 s"},
		{paused + "cp-a.log", "unknown"},
		{paused + "cp-b.log", "12:14:39.977"},
		{"audit docs/reference/audits.md", "1 of the 2"},
	} {
		want, _, _ := strings.Cut(Fence(Words(c.line)...).Out, "\n")
		Mentions(t, want, c.fact)
		quoted.add(c.line, want, wholeOutput)
		for _, flag := range []string{" --all", " --brief"} {
			out := Fence(Words(c.line + flag)...).Out
			if !strings.HasPrefix(out, want+"\n") || flag == " --brief" && strings.Count(out, "\n") > 24 {
				t.Errorf("%s%s: want the answer %q, got\n%s", c.line, flag, want, out)
			}
		}
	}
}

func TestDoubtfulLockNamesGetNoAllClear(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "names.csv", "time,actor,event,lock\n10:00:00,a,grant,billing\n10:00:05,b,grant,Billing\n"+
		"10:00:10,a,release,billing\n10:00:15,b,release,Billing\n")
	for _, flag := range []string{"", " --all", " --brief"} {
		r := Fence(Words("audit names.csv --strict" + flag)...)
		if r.Code != cli.ExitUnknown || strings.Contains(Unwrapped(r.Out), "no work without") {
			t.Errorf("%q: got %+v", flag, r)
		}
		Mentions(t, r.Out, `"Billing"`, `"billing"`)
		quoted.add("names.csv"+flag, r.Out, `(?s)^.*?"Billing".*?\n\n`)
	}
}

func TestUnmappedColumnsGetACommandThatRuns(t *testing.T) {
	t.Chdir(Checkout)
	r := Fence("audit", "data/incident.csv")
	_, command, _ := strings.Cut(r.Errors, "\n  fence ")
	if r.Code != cli.ExitBadInput ||
		Fence(strings.Fields(strings.ReplaceAll(command, "\\\n", ""))...).Code != cli.ExitFound {
		t.Errorf("got exit code %d and\n%s", r.Code, r.Errors)
	}
}

func TestAGuessedMapSaysWhatItLeavesOut(t *testing.T) {
	const action, column = `leaves out "write_ok".`, "These columns are unused: job."
	for _, c := range []struct {
		lockColumn, write string
		want              [2]bool
	}{
		{"job", "write_ok", [2]bool{true, true}},
		{"job", "saved", [2]bool{false, true}},
		{"lock", "write_ok", [2]bool{true, false}},
		{"resource", "applied", [2]bool{false, false}},
	} {
		path := filepath.Join(t.TempDir(), "log.csv")
		log := "when,pod,what,epoch," + c.lockColumn + "\n10:00:00,a,lock_acquired,7,bill\n" +
			"10:00:01,b,lock_acquired,2,mail\n10:00:02,a," + c.write + ",7,bill\n"
		if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
		hint := strings.ReplaceAll(Fence("audit", path).Errors, "\n", " ")
		named := [2]bool{strings.Contains(hint, action), strings.Contains(hint, column)}
		warned := [2]bool{strings.Contains(hint, "ACTION=applied"), strings.Contains(hint, "lock=COLUMN")}
		if named != c.want || warned != c.want || !strings.Contains(hint, "lock_acquired=grant") {
			t.Errorf("%s and %s: got %s", c.lockColumn, c.write, hint)
		}
	}
}
