package logcmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

func TestHistory(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "skew.txt", "r1(x) r2(y) w1(y) w2(x) c1 c2")
	WriteFile(t, "fine.txt", "w2(x) c2 r1(x) c1")
	WriteFile(t, "lock.json", `[{"type":"invoke","f":"acquire"}]`)
	WriteFile(t, "slip.log",
		"0|a|read|txn=A obj=x\n1|b|write|txn=B obj=x\n2|a|write|txn=A obj=x\n3|a|commit|txn=A\n4|b|outcom|txn=B is=commit\n")
	WriteFile(t, "dirty.txt", "w1(x) r2(x) c2 a1")
	WriteFile(t, "wide.txt", "\xff\xfer\x001\x00(\x00x\x00)\x00 \x00c\x001\x00")
	WriteFile(t, "rows.txt", "r(x) w(x)")
	WriteFile(t, "open.txt", "w1(x) r2(x) c2")
	WriteFile(t, "stale.txt", "w1(x) c1 r2(x@0) c2")
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"history fine.txt -f csv", cli.ExitFine, ",T2 T1\n"},
		{"history skew.txt", cli.ExitFound, "T1 → T2 → T1"},
		{"history skew.txt -f svg", cli.ExitFound, "rw y"},
		{"history skew.txt -o skew.edn", cli.ExitFound, "not serialisable"},
		{"history skew.edn -o skew.jsonl", cli.ExitFound, "not serialisable"},
		{"history skew.jsonl -o skew.log", cli.ExitFound, "not serialisable"},
		{"history skew.log", cli.ExitFound, "T1 → T2 → T1"},
		{"audit skew.edn", cli.ExitFound, "T1 → T2 → T1"},
		{"history lock.json", cli.ExitBadInput,
			"lock.json: line 1: invalid operation \"map[f:acquire type:invoke]\" in a Jepsen lock history"},
		{"history slip.log", cli.ExitUnknown, "serialisable: Unknown"},
		{"history slip.log", cli.ExitUnknown, "ignored: 1 event"},
		{"history dirty.txt -f svg", cli.ExitFound, "but the history is not serialisable: "},
		{"history wide.txt", cli.ExitFine, "T1"},
		{"history rows.txt", cli.ExitBadInput, "as in r1(x)"},
		{"history open.txt --strict=false", cli.ExitFine, "serialisable: Unknown"},
		{"history open.txt --strict -f csv", cli.ExitUnknown, "fence: serialisable: Unknown"},
		{"history skew.txt --strict", cli.ExitFound, "cycle"},
		{"history stale.txt --strict", cli.ExitFine, "T2"},
		{"history checkout", cli.ExitBadInput, "no read or write"},
	} {
		if r := Fence(Words(c.args)...); r.Code != c.code || !strings.Contains(r.Out+r.Errors, c.want) {
			t.Errorf("%s: got exit code %d and\n%s%s\nwant %d and %q", c.args, r.Code, r.Out, r.Errors, c.code, c.want)
		}
	}
	for _, file := range []string{"skew.txt", "slip.log", "dirty.txt", "stale.txt"} {
		quoted.add(file, Fence("history", file).Out, wholeOutput)
	}
}
