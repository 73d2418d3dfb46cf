package logcmd_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// What is said besides the table of a log: what was assumed, whose clock is wrong, and the way that messages took.
func TestCausalitySaysMore(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "unknown.log", "1 | A | send | id=a msg=m to=B\n2 | B | recvd | id=b msg=m\n")
	WriteFile(t, "fell.log", "1 | A | local | id=a\n100 | A | local | clock=-5 id=b\n")
	WriteFile(t, "ask.log", "0 | A | send | id=a msg=q to=B\n1 | B | recv | id=b msg=q from=A\n2 | B | send | id=c msg=r to=A\n"+
		"3 | A | recv | id=d msg=r from=B\n")
	for args, want := range map[string]string{
		"causality unknown.log": "the log has 1 event of an unknown kind: recvd (line 2; " +
			"perhaps recv)",
		"causality fell.log":                      "A's own clock stepped back by at least 6 ms between a and b",
		"causality ask.log --from a --to d":       "another path leads through B, in 3 steps:",
		"causality ask.log --why d":               "\"a\" happened before \"d\", in 3 steps:",
		"causality ask.log --from a --to d -f md": "another path leads through B",
	} {
		if out := strings.Join(strings.Fields(MustRun(t, Words(args)...)), " "); !strings.Contains(out, want) {
			t.Errorf("%s: got\n%s\nwant %q in it", args, out, want)
		}
	}
	if out := MustRun(t, Words("causality unknown.log")...); strings.Contains(out, "nothing had to be assumed") {
		t.Errorf("an unknown kind is no assumption: got\n%s", out)
	}
	if out := MustRun(t, Words("causality ask.log --from a --to c")...); strings.Contains(out, "another path") {
		t.Errorf("a way between two actors has another: got\n%s", out)
	}
}

// The vectors of a log of causal delivery number its messages: that they are not those of events is nothing wrong.
func TestCausalityLeavesVectorsOfMessages(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "chat.md", "```timeline family=causal\n0 | P1 | send | msg=a vc=[1,0]\n1 | P2 | deliver | msg=a vc=[1,0]\n"+
		"2 | P2 | send | msg=b vc=P1:1,P2:1\n3 | P1 | deliver | msg=b\n```\n")
	for _, command := range []string{"causality", "audit"} {
		out := MustRun(t, command, "chat.md")
		if command == "causality" && !strings.Contains(out, "count messages, not events; fence audit") {
			t.Errorf("got\n%s", out)
		}
	}
}

// A result does not take the place of what it was made from.
func TestOutputIsNotTheInput(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "pm.md", "# What happened\n\n```timeline\n0 | A | send | msg=q\n```\n")
	for _, command := range []string{"causality pm.md -o pm.md", "audit ./pm.md --output=pm.md", "run pm.md -o pm.md"} {
		if r := Fence(Words(command)...); r.Code != cli.ExitBadInput ||
			!strings.Contains(Files(t)["pm.md"], "What happened") {
			t.Errorf("%s: got %d and %q, the file has %q", command, r.Code, r.Errors, Files(t)["pm.md"])
		}
	}
	WriteFile(t, "seats.yaml", LossyScenario)
	if r := Fence("run", "seats.yaml", "-f", "table", "-o", "seats.yaml"); !strings.Contains(r.Errors,
		"is a file that this command reads") {
		t.Errorf("got %d and %q", r.Code, r.Errors)
	}
}

// A name from a file moves no cursor and breaks no table.
func TestTablesShowControlCharactersAsText(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "odd.log", "1 | A | local | id=\"\\x1b[31mred\" text=\"two\\nlines\"\n")
	out := MustRun(t, "causality", "odd.log")
	if strings.Contains(out, "\x1b") || !strings.Contains(out, `\x1b[31mred`) || !strings.Contains(out, `two\nlines`) {
		t.Errorf("got %q", out)
	}
}

// Each logical clock is shown when it is asked for, and said how to read it.
func TestStampsAreShownByClock(t *testing.T) {
	for clock, want := range map[string][]string{
		"both": {" Lamport  vector\n", " 2   [1,1]\n"}, "lamport": {" Lamport\n", " 2\n"}, "vector": {" vector\n", " [1,1]\n"},
		"hybrid": {" hybrid\n", " 5000+1\n",
			"a hybrid timestamp has two parts: the latest wall-clock time seen (ms) and a counter"},
		"none": {" about\n", " request from Checkout\n"},
	} {
		out := MustRun(t, "run", "skewed-logs", "--stamps", clock)
		for _, w := range want {
			if !strings.Contains(out, w) {
				t.Errorf("%s: got\n%s\nwant %q in it", clock, out, w)
			}
		}
	}
}

// Tables that people read end at so many pairs, and say so; data are whole.
func TestConcurrentPairsAreWholeAsData(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	const each = 120
	var b strings.Builder
	for i := range each {
		fmt.Fprintf(&b, "%d | A | local | id=a%d\n%d | B | local | id=b%d\n", i, i, i, i)
	}
	WriteFile(t, "apart.log", b.String())
	if n := strings.Count(MustRun(t, Words("causality apart.log --concurrent -f csv")...), "\n"); n != each*each+1 {
		t.Errorf("csv: got %d lines, want %d", n, each*each+1)
	}
	if n := strings.Count(MustRun(t, Words("causality apart.log --concurrent -f json")...),
		`"concurrent with"`); n < each*each {
		t.Errorf("json: got %d pairs, want %d", n, each*each)
	}
	var many strings.Builder
	for i := range 1500 {
		fmt.Fprintf(&many, "%d | A | local\n%d | B | local\n", i, i)
	}
	WriteFile(t, "many.log", many.String())
	if r := Fence(Words("causality many.log --concurrent -f csv")...); r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, "2,250,000 pairs") {
		t.Errorf("too many pairs for a file: got %d and %s", r.Code, r.Errors)
	}
	if out := MustRun(t, Words("causality apart.log --concurrent")...); !strings.Contains(out,
		"the first 10,000 are listed") {
		t.Error("a table does not say that it is cut")
	}
}

// Data have fixed names of columns, and all that a message says.
func TestEventsAsData(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, Words("run reservation -o r.log")...)
	for args, want := range map[string]string{
		"run reservation -f csv": "seq,at_ms,clock_ms,actor,thread,event,id,msg,from,to,type,label,text,lamport,vector\n" +
			`0,3000,3000,Checkout,"",send,creates,create,"","Eager,Patient","","",create order O-17,1,"[1,0,0,0]"` + "\n",
		"causality r.log --of asks -f csv": "relation,line,at ms,",
	} {
		if out := MustRun(t, Words(args)...); !strings.HasPrefix(out, want) {
			t.Errorf("%s: got\n%s\nwant\n%s", args, out, want)
		}
	}
}

// The names of spans are completed, a flag that would change what was taken is named, and words are not said twice.
func TestTracesInWords(t *testing.T) {
	const file = "causality ../../../../data/traces/checkout.otlp.json"
	r := Fence(append(Words(file), "--of", "ask bank")...)
	if want := `there is no event of that name (did you mean "ask bank starts"?)`; r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, want) {
		t.Errorf("got %d and %s, want %q", r.Code, r.Errors, want)
	}
	whole := strings.Join(strings.Fields(MustRun(t, Words(file)...)), " ")
	if want := "say so. Add --trust-status to decide this by the call's status instead"; strings.Count(whole,
		want) != 1 ||
		strings.Count(whole, "--trust-status") != 1 {
		t.Errorf("got\n%s\nwant %q once", whole, want)
	}
	path := MustRun(t, append(Words(file), "--why", "reserve stock ends")...)
	if !strings.Contains(path, `sends "reply to POST /reserve" (m2, line 169)`) {
		t.Errorf("got\n%s", path)
	}
}

// What a file names moves no cursor of a terminal, whatever the command and the stream.
func TestAuditShowsControlCharactersAsText(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "x.md", "```timeline family=causal\n0 | A | create | msg=\"u\\x1b[2J\"\n6 | A | create | msg=u2 deps=\"u\\x1b[2J\"\n"+
		"11 | R1 | deliver | msg=u2\n```\n")
	for _, args := range []string{"audit x.md", "audit x.md -o x.json"} {
		r := Fence(Words(args)...)
		if strings.Contains(r.Out+r.Errors, "\x1b") {
			t.Errorf("%s: writes an escape sequence of the file:\n%q\n%q", args, r.Out, r.Errors)
		}
	}
}

func TestCausalityTells(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, Words("run checkout -o c.log")...)
	golden.Check(t, "testdata/causality-checkout.txt", MustRun(t, "causality", "c.log"))
	WriteFile(t, "hand.txt", WrongStampLog)
	r := Fence("causality", "hand.txt")
	golden.Check(t, "testdata/causality-hand.txt", r.Out)
	if r.Code != cli.ExitFound {
		t.Errorf("a wrong stamp: got exit code %d", r.Code)
	}
	WriteFile(t, "right.txt", strings.Replace(WrongStampLog, "[1,1]", "[2,1]", 1))
	if r := Fence("causality", "right.txt"); r.Code != cli.ExitFine ||
		!strings.Contains(r.Out, "least 3000 ms apart") ||
		!strings.Contains(r.Out, "the logical timestamps in the log are correct") {
		t.Errorf("right stamps: got %d\n%s", r.Code, r.Out)
	}
	WriteFile(t, "turned.txt", "0 | P2 | local\n0 | P1 | send | msg=m to=P2 vc=[0,1]\n")
	if r := Fence("causality", "turned.txt", "--participants", "P2,P1"); r.Code != cli.ExitFine {
		t.Errorf("vectors in another order: got %d\n%s%s", r.Code, r.Out, r.Errors)
	}
}

// Each question has its answer.
func TestCausalityAnswers(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, Words("run checkout -o c.log")...)
	MustRun(t, Words("run phone-call -o p.log")...)
	WriteFile(t, "two.md", "```timeline\n0 | A | local\n```\n\n```timeline\n0 | B | local | id=x\n1 | B | local | id=y\n```\n")
	for _, c := range []struct{ args, want string }{
		{"c.log --from a --to f", "\"a\" happened before \"f\", in 2 steps:\n"},
		{"c.log --from b --to e", "Inventory receives \"request\" (id c, line 4), which Checkout had sent\n"},
		{"c.log --from #0 --to 8", "\"a\" happened before \"f\", in 2 steps:\n"},
		{"c.log --from f --to a", "f did not happen before a: it is the other way round, and --from a --to f shows the path"},
		{"c.log --from a --to x", "a and x are concurrent"},
		{"c.log --from a --to a", "a; choose two different events"},
		{"c.log --of d", `"d" of Inventory happened after 3 events, before 2, and concurrently with 1`},
		{"c.log --of d", "it may have caused     8  30  Checkout   recv   f"},
		{"c.log --why e", "\"a\" happened before \"e\", in 4 steps:"},
		{"c.log --why x", "x has no cause in the log: it is the first event of Analytics"},
		{"c.log --concurrent", "6 pairs of concurrent events, out of 21"},
		{"c.log --concurrent -f csv", "a,Checkout,x,Analytics\n"},
		{"c.log --from x --to f -f json", `{"answer":"x and f are concurrent: `},
		{"c.log --edges", "b     Checkout   c   Inventory  message"},
		{"p.log --from decided --to left", "decided and left are concurrent"},
		{"two.md", "two.md: 1 event in 1 sequential process (A)"},
		{"two.md --timeline 2 --from x --to y", "\"x\" happened before \"y\", in 1 step:"},
	} {
		r := Fence(append([]string{"causality"}, Words(c.args)...)...)
		if r.Code != cli.ExitFine || !strings.Contains(r.Out, c.want) {
			t.Errorf("%s: got %d\n%s%s\nwant it to have %q", c.args, r.Code, r.Out, r.Errors, c.want)
		}
	}
	var rows []struct{ ID, Vector string }
	if err := json.Unmarshal([]byte(MustRun(t, Words("causality c.log -f json")...)), &rows); err != nil ||
		len(rows) != 7 || rows[6].Vector != "[3,3,0]" {
		t.Errorf("got %v and %+v", err, rows)
	}
	if r := Fence(Words("causality two.md")...); !strings.Contains(r.Errors,
		"two.md has 2 timelines; using the first; choose another with --timeline") {
		t.Errorf("got %q", r.Errors)
	}
}
