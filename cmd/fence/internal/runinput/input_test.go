package runinput_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestCommandsTakeAMap(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "a.csv", "ts,who,did,msg\n23:59:59,A,sent,m\n00:00:01,B,recv,m\n")
	const flags = " --map time=ts,actor=who,event=did --words sent=send"
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"audit a.csv", cli.ExitBadInput, "--map time=ts,actor=who"},
		{"audit a.csv --map time=tz", cli.ExitBadInput, `no column "tz"`},
		{"audit a.csv" + flags, cli.ExitUnknown, flags},
		{"causality a.csv" + flags, cli.ExitFine, "line 3: midnight"},
		{"snapshot cut a.csv --at 00:00:00" + flags, cli.ExitFine, "transit"},
		{"snapshot cut a.csv --at A=23:59:58,B=00:00:02" + flags, cli.ExitFound, "m"},
		{"snapshot cut checkout" + flags, cli.ExitBadInput, "apply only to log files"},
	} {
		if r := Fence(Words(c.args)...); r.Code != c.code || !strings.Contains(r.Out+r.Errors, c.want) {
			t.Errorf("%s: got exit code %d and\n%s%s\nwant %d and %q", c.args, r.Code, r.Out, r.Errors, c.code, c.want)
		}
	}
}

// logCommands have what they need beside a log.
var logCommands = []string{"audit", "causality", "step", "player", "clock", "history", "graph", "snapshot cut --at 1ms",
	"snapshot lattice", "time offsets", "time wedge"}

const twoMessages = "0 | A | send | msg=m to=B\n5 | B | recv | msg=m\n6 | B | send | msg=n to=A\n9 | A | recv | msg=n\n"

// writeFormats writes a file of every kind. It returns the logs, and the others with the command that reads each.
func writeFormats(t *testing.T) (logs []string, others map[string]string) {
	t.Chdir(t.TempDir())
	const span = `{"traceID":"aa","spanID":"1","operationName":"pay","startTime":1798113600000000,"duration":5,"processID":"p"}`
	for name, text := range map[string]string{
		"a.log": twoMessages, "a.md": "# A\n\n```timeline\n" + twoMessages + "```\n",
		"a.csv":       "time,actor,event,lock\n1,A,grant,L\n",
		"a.logfmt":    "time=1 actor=A event=grant note=\"System clock wrong by 2.5 seconds\"\n",
		"a.jsonl":     `{"time":1,"actor":"A","event":"grant"}` + "\n",
		"jaeger.json": `{"data":{"traceID":"aa","spans":[` + span + `],"processes":{"p":{"serviceName":"shop"}}}}`,
		"zipkin.json": "[{\n" + `"traceId":"aa","id":"1","timestamp":1798113600000000,"duration":5,"tags":{"type":"info"}}]`,
		"a.history":   "r1(x) c1",
		"txn.edn":     "{:process 0 :type :ok :f :txn :value [[:append 1 2]]}",
		"lock.edn":    "{:process 0 :type :invoke :f :acquire}\n{:process 0 :type :ok :f :acquire}",
	} {
		WriteFile(t, name, text)
		logs = append(logs, name)
	}
	for _, form := range []string{"ndjson", "shiviz", "chrome"} {
		WriteFile(t, "run."+form, MustRun(t, "run", "checkout", "-f", form))
		logs = append(logs, "run."+form)
	}
	others = map[string]string{}
	for _, c := range [][3]string{
		{"chrony.log", "2026-12-24T12:00:00Z db chronyd[1]: System clock wrong by 1.9 seconds\n", "clock"},
		{"gc.log", "[1.2s][info][gc] GC(0) Pause Young 24M->4M(256M) 4.000ms\n" +
			"[900.2s][info][gc] GC(1) Pause Young 24M->4M(256M) 5.000ms\n", "advise --pauses"},
		{"pauses.csv", "# recorded: 1h\npause_ms\n12\n40\n", "advise --pauses"},
		{"etcd.log", `{"ts":"2026-12-24T12:00:00.000Z","msg":"slow fdatasync","took":"2.5s"}` + "\n" +
			`{"ts":"2026-12-24T13:00:00.000Z","msg":"slow fdatasync","took":"1.5s"}` + "\n", "advise --outages"},
		{"scenario.yaml", MustRun(t, "run", "checkout", "--source"), "run"},
		{"scenario.json", "{\n \"nodes\": [\"A\"],\n \"processes\": {\"A\": [{\"local\": \"a\"}]}\n}", "run"},
		{"exercise.yaml", MustRun(t, "snapshot", "solve", "exam", "-f", "yaml"), "snapshot solve"},
		{"params.yaml", "lease: 3s\n", "compare --params"},
		{"params.json", MustRun(t, "compare", "--print-params", "-f", "json"), "compare --params"},
		{"schedule.json", MustRun(t, "schedule", "-f", "json"), "lanes --schedule"},
		{"script.txt", "# fence-script 1\n", "run SCENARIO --script"},
	} {
		WriteFile(t, c[0], c[1])
		others[c[0]] = c[2]
	}
	return logs, others
}

// adviser runs each command that a refusal names, once for a file.
type adviser map[string]bool

// follow returns the command that a refusal names, and fails unless that accepts the file.
func (tried adviser) follow(t *testing.T, r Result, file string) string {
	t.Helper()
	m := regexp.MustCompile("`fence ([^`]*) FILE` instead").FindStringSubmatch(r.Errors)
	if m == nil {
		return ""
	}
	line := strings.NewReplacer("SCENARIO", "checkout", "compare", "compare --trials 2").Replace(m[1]) + " " + file
	if !tried[line] {
		if next := Fence(Words(line)...); next.Code == cli.ExitBadInput {
			t.Errorf("%s leads to %s, which says %s", r.Errors, line, next.Errors)
		}
	}
	tried[line] = true
	return m[1]
}

func TestEveryCommandAgainstEveryFormat(t *testing.T) {
	testenv.Slow(t)
	logs, others := writeFormats(t)
	tried := adviser{}
	// What a command may say of a log that it has read, and that lacks what the command is about.
	lacks := regexp.MustCompile(`with both a transaction|cannot draw a graph|cannot audit the family|` +
		`no message goes|no clock readings`)
	for _, command := range logCommands {
		for _, file := range slices.Concat(logs, []string{"scenario.yaml", "scenario.json", "checkout", "mutex/token-ring"}) {
			r := Fence(Words(command + " " + file)...)
			if r.Code == cli.ExitBadInput && tried.follow(t, r, file) == "" && !lacks.MatchString(r.Errors) {
				t.Errorf("%s %s: %s", command, file, r.Errors)
			}
		}
	}
	readers := []string{"run", "advise --pauses", "snapshot solve", "compare --trials 2 --params", "lanes --schedule",
		"run checkout --script"}
	for _, command := range slices.Concat(logCommands, readers) {
		for file, want := range others {
			r := Fence(Words(command + " " + file)...)
			own := Words(command)[0] == Words(want)[0] && strings.Contains(command, "--") == strings.Contains(want,
				"--")
			if own && command != "snapshot lattice" && !strings.Contains(command, "cut") ||
				want == "run" && slices.Contains(logCommands, command) {
				continue
			}
			if got := tried.follow(t, r, file); r.Code != cli.ExitBadInput || got != want {
				t.Errorf("%s %s: exit code %d, %s; want the name of %s", command, file, r.Code, r.Errors, want)
			}
		}
	}
	for _, command := range readers {
		for _, file := range logs {
			r := Fence(Words(command + " " + file)...)
			if tried.follow(t, r, file) == "" && command+" "+file != "run run.ndjson" {
				t.Errorf("%s %s names no command: %s", command, file, r.Errors)
			}
		}
	}
}

func TestSeveralTimelinesAndRemarks(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "two.md", strings.Repeat("```timeline\n"+twoMessages+"```\n", 2))
	WriteFile(t, "late.csv", "time,actor,event,msg\n23:59:59,A,send,m\n00:00:01,B,recv,m\n00:00:02,B,commit,\n")
	WriteFile(t, "lease.csv", "time,actor,event\n23:59:59,A,grant\n00:00:01,A,release\n")
	if r := Fence("audit", "lease.csv"); r.Errors != "" || strings.Count(r.Out, "midnight") != 1 {
		t.Errorf("audit: want the remark on midnight in the answer alone, got\n%s%s", r.Out, r.Errors)
	}
	for _, command := range logCommands {
		r := Fence(Words(command + " two.md")...)
		if takesAll := command == "audit" || command == "step"; strings.Contains(r.Errors,
			"using the first") == takesAll {
			t.Errorf("%s of two timelines says %q", command, r.Errors)
		}
		if r := Fence(Words(command + " two.md --timeline 3")...); !strings.Contains(r.Errors, "within [1, 2]") {
			t.Errorf("%s --timeline 3 says %q", command, r.Errors)
		}
		r = Fence(Words(command + " late.csv")...)
		inOutput, inErrors := strings.Count(r.Out, "midnight"), strings.Count(r.Errors, "midnight")
		if command == "player" { // a page is not read in the terminal, so both have the remark
			if inOutput != 1 || inErrors != 1 {
				t.Errorf("player: the remark on midnight is in the page %d times, and in %q", inOutput, r.Errors)
			}
		} else if inOutput+inErrors != 1 {
			t.Errorf("%s: want the remark on midnight once, got\n%s%s", command, r.Out, r.Errors)
		}
		if r := Fence(Words(command + " late.csv --quiet")...); strings.Contains(r.Errors, "midnight") {
			t.Errorf("%s --quiet says %q", command, r.Errors)
		}
	}
}

func TestFilesThatWereTakenForOthers(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	const mapped = "audit --map time=at,actor=who,event=did,token=n --words got=grant,put=applied"
	const rows = "9:00:01,x,got,1,NOTE\n9:00:02,y,got,2,NOTE\n9:00:03,y,put,2,NOTE\n9:00:04,x,PUT,1,NOTE\n"
	entry := "  {\n    \"process\": %d,\n    \"type\": \"ok\",\n    \"f\": \"txn\",\n    \"value\": [[\"r\", %d, []], [\"append\", %d, 1]]\n  }"
	late := strings.Repeat("1 | A | note\n", 700) + "2 | S | applied | by=B obj=x token=2\n3 | S | applied | by=A obj=x token=1\n"
	for _, c := range []struct {
		command, text string
		code          int
		want          string
	}{
		{"history", "[\n" + fmt.Sprintf(entry, 0, 1, 2) + ",\n" + fmt.Sprintf(entry, 1, 2, 1) + "\n]", cli.ExitFound,
			"Violated"},
		{"history", "T1:R(A), T2:W(A), T2:Commit, T1:W(A), T1:Commit", cli.ExitFound, "T1 → T2 → T1"},
		{"history", "T1: read(A)\nT2: write(A)\nT2: abort\nT1: write(A)\nT1: commit", cli.ExitFine, "serialisable: OK"},
		{"history", "H = <r1(a), w2(a), w1(a)>", cli.ExitFound, "T1 → T2 → T1"},
		{"history", "[r1[a], w2[a], w1[a]]", cli.ExitFound, "T1 → T2 → T1"},
		{"history", "{:process 0 :type :ok :f :transfer :value {:from 1}}", cli.ExitBadInput,
			"no checker (:f :transfer)"},
		{"run", "{:process 0 :type :ok :f :add :value 1}", cli.ExitBadInput, "no checker (:f :add)"},
		{"history", "3\t:invoke\t:cas\t[1 2]\n3\t:info\t:cas\t[1 2]\ttimed out\n", cli.ExitBadInput,
			"fence-live linear"},
		{"audit", "1\t:invoke\t:acquire\tnil\n1\t:ok\t:acquire\tnil\n2\t:invoke\t:acquire\tnil\n2\t:ok\t:acquire\tnil\n", cli.ExitFound, "client2 starts"},
		{"causality", "INFO a {\"a\":1} starts\nINFO b {\"a\":1, \"b\":1} hears\n", cli.ExitBadInput,
			"regular expression in line 1"},
		{mapped, "at,who,did,n,note (0=no)\n" + strings.ReplaceAll(rows, "NOTE", "a | b | c"), cli.ExitFound,
			"work_destroyed=1"},
		{mapped, "at,who,did,n,note\n" + strings.ReplaceAll(rows, "PUT", "\x1b[1mput\x1b[m"), cli.ExitFound,
			"work_destroyed=1"},
		{mapped, twoMessages, cli.ExitBadInput, "a timeline, which Fence reads without --map"},
		{"player", late, cli.ExitFine, "overwrote"},
		{"player", late, cli.ExitFine, "shows only 500 of 702 events"},
		{"audit", "# r1(x) w2(x)\n0 | A | note\n1 | B\n", cli.ExitBadInput, "line 3"},
		{"causality", strings.Repeat("[0.1s][info][gc] Using G1\n", 1000) + "time=1 actor=A event=note\n", cli.ExitFine,
			"1 event"},
		{"audit", "%PDF-1.7", cli.ExitBadInput, "a PDF"},
		{"audit", "PAR1\x15\x00", cli.ExitBadInput, "fence-parquet"},
	} {
		WriteFile(t, "file", c.text)
		if r := Fence(Words(c.command + " file")...); r.Code != c.code || !strings.Contains(r.Out+r.Errors, c.want) {
			t.Errorf("%s of %.60q: got exit code %d and\n%.500s%s\nwant %d and %q", c.command, c.text, r.Code, r.Out,
				r.Errors, c.code, c.want)
		}
	}
}

// The log of a run gets that run's title in the player, but one that followed a script is not replaced by another run.
func TestPlayerPlaysTheLogItself(t *testing.T) {
	t.Chdir(t.TempDir())
	Fence("run", "mutex/token-ring", "--explore", "-o", "unfair.log")
	if out := MustRun(t, "player", "unfair.log"); !strings.Contains(out, "P2 enters first, although P1") {
		t.Error("the page lacks the violation that the log has")
	}
}

// A mistake in a file is named. It does not make the file one for another command, which would refuse it too.
func TestAMistakeDoesNotChangeWhatAFileIs(t *testing.T) {
	exam, checkout := MustRun(t, Words("snapshot solve exam -f yaml")...), MustRun(t, Words("run checkout --source")...)
	t.Chdir(t.TempDir())
	for _, c := range []struct{ args, text, want string }{
		{"snapshot solve x", strings.Replace(exam, "initiator:", "initator:", 1), "initator"},
		{"run x", checkout + "initiator: A\n", "initiator"},
		{"compare --params x", "lease: 3s\nnodes: 5\n", `unknown parameter "nodes"`},
		{"advise --pauses x", "time,actor,event,pause_ms\n1,a,grant,5\n2,a,release,x\n", `"x" is not a number`},
		{"audit x", "ts;who;what\n1;a;w(x)\n", "--map"},
		{"audit x", "<!DOCTYPE html>\n<p>a, b\n", "looks like a web page"},
		{"audit x", Fence(Words("audit mutex/coordinator -f json")...).Out, "an audit result"},
		{"audit x", MustRun(t, Words("run checkout -f log")...), "the log of a scenario. Use `fence causality"},
		{"history x", MustRun(t, Words("lanes -f log")...), "`fence audit"},
	} {
		WriteFile(t, "x", c.text)
		if r := Fence(Words(c.args)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, c.want) {
			t.Errorf("%s on %.40q: got %d and %q, want %q", c.args, c.text, r.Code, r.Errors, c.want)
		}
	}
}

// Flags that change nothing have always passed here.
func TestIdleFlagsOfReadingPass(t *testing.T) {
	for _, args := range []string{"player --seed 3 -n 3", "causality --trust-status=false --trace="} {
		MustRun(t, Words(args+" ../../testdata/released/lease.log")...)
	}
}

func TestAChosenTimelineKeepsItsNumber(t *testing.T) {
	for format, want := range map[string]string{"json": `"timeline": 2,`, "table": "audits.md, timeline 2: "} {
		out := MustRun(t, Words("audit ../../../../docs/reference/audits.md --timeline 2 --strict=false -f "+format)...)
		if !strings.Contains(out, want) || strings.Contains(out, "Violated") {
			t.Errorf("%s: got\n%s", format, out)
		}
	}
}
