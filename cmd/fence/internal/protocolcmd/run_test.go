package protocolcmd_test

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/render"
	"fence/fencekit/scenario"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/testenv"
	"fence/plots"
	"fence/report/views"
)

// The worked example, as a person sees it.
func TestRunShowsEventsStampsAndExpectations(t *testing.T) {
	golden.Check(t, "testdata/run-three-processes.txt", MustRun(t, "run", "three-processes"))
	golden.Check(t, "testdata/run-threads.md", MustRun(t, "run", "threads", "-f", "md"))
}

// Every scenario that comes with the program runs, and its log is enough for causality to come to the same stamps.
func TestShippedScenariosRun(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, name := range scenario.Shipped() {
		if out := MustRun(t, "run", name); !strings.Contains(out, ": OK, because ") ||
			strings.Contains(out, "Violated") {
			t.Errorf("%s: got\n%s", name, out)
		}
		MustRun(t, "run", name, "-o", name+".log")
		rows := MustRun(t, "run", name, "-f", "csv")
		if got := MustRun(t, "causality", name+".log", "-f", "csv"); got != rows {
			t.Errorf("%s: the log alone has\n%s\nwant\n%s", name, got, rows)
		}
		if got := MustRun(t, "run", name+".log", "-f", "csv"); got != rows {
			t.Errorf("%s: the log runs again as\n%s\nwant\n%s", name, got, rows)
		}
	}
}

// Every form is written, to a file and with what made it.
func TestRunsForms(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, form := range render.EventFormats() {
		for _, command := range []string{"run checkout", "causality c.log"} {
			MustRun(t, "run", "checkout", "-o", "c.log")
			args := append(Words(command), "-f", form, "-o", "x")
			if form == "png" {
				args = append(args, "--dpi", "40")
			}
			MustRun(t, args...)
			all := Files(t)
			text := all["x"]
			if cli.IsPicture(form) {
				if err := CheckPicture(form, text); err != nil ||
					!strings.Contains(all["x"+plots.Beside], "Made by: fence "+command) {
					t.Errorf("%s, %s: %v; beside it\n%s", command, form, err, all["x"+plots.Beside])
				}
			} else if !strings.Contains(text, "Checkout") || strings.Contains(text, "%!") {
				t.Errorf("%s, %s: got\n%s", command, form, text)
			}
			if beside, ok := all["x"+views.MetaSuffix]; ok != (form == "csv" || form == "json") ||
				ok && command[0] == 'r' && !strings.Contains(beside, `"scenario": {`) {
				t.Errorf("%s, %s: beside it stands\n%s", command, form, beside)
			}
			for name := range all {
				if name != "c.log" {
					if err := os.Remove(name); err != nil {
						t.Fatal(err)
					}
				}
			}
		}
	}
}

// What flags change shows in the run, and in the parameters of its log.
func TestRunsFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct{ args, want string }{
		{"run three-processes --delay m1=80ms", "90  P2     recv   C   m1 from P1        3  [2,1,0]"},
		{"run three-processes --delay m1=80ms --delay m2=1s", "1095  P3     recv   F   m2 from P2        5  [2,2,2]"},
		{"run three-processes --set P2.offset=-3s", "20  -2980  P2     recv   C   m1 from P1        3  [2,1,0]"},
		{"run three-processes --set E.after=0s --stamps none", " 0  P3     local  E\n"},
		{"run three-processes --stamps lamport", "25  P2     send   D   m2 to P3          4\n"},
		{"run three-processes --seed 7", "seed 7;"},
		{"run three-processes --twice", "run twice, on one processor and on eight: the simulator's log is the same, byte for byte, SHA-256\n"},
		{"run lost-message", "every step happens: Unknown, because 1 of 5 steps did not happen. " +
			"Client waits at step \"is-told\" for message \"done\",\nwhich was lost (drop)"},
		{"run lost-message", `sent 1 message of type "reply" and received 0. The run lost 1 of`},
		{"run threads", "Server/writer  local  written   write under the lock"},
		{"run phone-call", "note   ringing    to Bob call=phone"},
		{"run --list", "skewed-logs         A request is received three seconds before it was sent"},
	} {
		if out := MustRun(t, Words(c.args)...); !strings.Contains(out, c.want) {
			t.Errorf("%s: got\n%s\nwant it to have %q", c.args, out, c.want)
		}
	}
	MustRun(t, Words("run three-processes --delay m1=80ms -o late.log")...)
	l, err := trace.Read(strings.NewReader(Files(t)["late.log"]))
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(l.Header.Params), `{"rule":"delay","message":"m1","delay":"80ms"}`) ||
		l.Header.Command != "fence run three-processes --delay m1=80ms -o late.log" {
		t.Errorf("got the header %+v with %s", l.Header, l.Header.Params)
	}
	if source := MustRun(t, Words("run two-edits --source")...); !strings.HasPrefix(source, "# Two people edit") {
		t.Errorf("got\n%s", source)
	}
}

// An expectation that does not hold is shown, and is what the exit code says.
func TestRunExitsWithOneWhenAnExpectationDoesNotHold(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", LossyScenario)
	r := Fence("run", "mine.yaml")
	if r.Code != cli.ExitFound ||
		!strings.Contains(r.Out, "line 6 expects b -> end: Violated, because b and end are concurrent") ||
		r.Errors != "" {
		t.Errorf("got %d\n%s%s", r.Code, r.Out, r.Errors)
	}
	if r := Fence("run", "mine.yaml", "-o", "x.svg"); r.Code != cli.ExitFound || Files(t)["x.svg"] == "" {
		t.Errorf("a picture: got %d and files %v", r.Code, FileNames(t))
	}
	if r := FenceWith(context.Background(), strings.Replace(LossyScenario, "b -> end", "b || end", 1), "run",
		"-"); r.Code != cli.ExitFine {
		t.Errorf("from standard input: got %d\n%s", r.Code, r.Errors)
	}
}

// A script is written where there is none, and decides where there is one.
func TestRunsScript(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", strings.Replace(LossyScenario, "expect: [b -> end]", "", 1))
	first := Fence("run", "mine.yaml", "--script", "s.txt", "-f", "csv")
	script := Files(t)["s.txt"]
	if first.Code != cli.ExitFine || !strings.Contains(script, "message A -> B #4 ") ||
		!strings.Contains(first.Errors, "wrote the delay or loss of each message to s.txt") {
		t.Fatalf("got %d, %s and the script\n%s", first.Code, first.Errors, script)
	}
	if again := Fence("run", "mine.yaml", "--script", "s.txt", "--seed", "99", "-f", "csv"); again.Out != first.Out ||
		again.Errors != "" {
		t.Errorf("with another seed and the script: got\n%s%s\nwant\n%s", again.Out, again.Errors, first.Out)
	}
	if other := Fence("run", "mine.yaml", "--seed", "99", "-f", "csv"); other.Out == first.Out {
		t.Error("another seed has the same run, so that the script has not been put to a test")
	}
	WriteFile(t, "s.txt", "# fence-script 1\nmessage A -> B #4 after 5ms\n")
	if edited := MustRun(t, "run", "mine.yaml", "--script", "s.txt"); !strings.Contains(edited,
		"5  B      recv   #7   a4 from A") {
		t.Errorf("an edited script: got\n%s", edited)
	}
	WriteFile(t, "s.txt", "# fence-script 1\nmessage A -> B #77 after 5ms\n")
	if r := Fence("run", "mine.yaml", "--script", "s.txt"); !strings.Contains(r.Errors,
		"s.txt has entries for events that did not occur in this run: message A -> B #77") {
		t.Errorf("a script about a message that never was: got %q", r.Errors)
	}
}

// What must be refused is: with exit code 2, words that name field, value and relation, and no file written.
func TestScenarioCommandsBadInput(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "bad.yaml", "nodes: [P1]\nprocesses:\n  P1:\n    - {locl: A}\n    - {local: B, after: soon}\n")
	WriteFile(t, "empty.yaml", "")
	WriteFile(t, "lease.log", "# fence-log 1 {\"family\":\"lease\"}\n# end 0\n")
	WriteFile(t, "twice.txt", "0 | A | local | id=x\n1 | A | local | id=x\n")
	WriteFile(t, "after.txt", "0 | A | local | id=x after=y\n")
	WriteFile(t, "circle.txt", "0 | A | local | id=x after=y\n1 | A | local | id=y\n")
	WriteFile(t, "good.txt", "0 | A | local | id=x\n1 | B | local | id=why\n2 | B | note | text=hm\n")
	WriteFile(t, "vector.txt", "0 | A | local | vc=[1,0]\n1 | A | local | vc=x\n")
	WriteFile(t, "script.txt", "# fence-script 1\nmessage A to B\n")
	WriteFile(t, "nothing.txt", "")
	before := Files(t)
	for _, c := range []struct{ args, want string }{
		{"run", "run needs one scenario or algorithm, got 0; fence run --list lists them"},
		{"run a b", "run needs one scenario or algorithm, got 2"},
		{"run --list checkout", `unknown family "checkout"`},
		{"run chekout",
			`"chekout" is neither a file nor a built-in scenario or algorithm (did you mean "checkout"?)`},
		{"run missing.yaml", "missing.yaml: there is no such file"},
		{"run .", "is a directory"},
		{"run empty.yaml", "empty.yaml: the file is empty; must have nodes and processes"},
		{"run bad.yaml",
			`fence: bad.yaml: line 4: locl: this is not a key of a step (did you mean "local"?). ` +
				`The key must be one of ` +
				`local, send`},
		{"run bad.yaml",
			`fence: bad.yaml: line 5: after: "soon" is not a duration; must be a number with its unit, such as ` +
				`20ms or 1.5s`},
		{"run lease.log", "lease.log: this file is a timeline. Use `fence audit FILE` instead"},
		{"run checkout --delay reserve", `delay = "reserve": must be MESSAGE=DELAY, such as m1=80ms`},
		{"run checkout --delay m1=80ms",
			`delay = "m1=80ms": the scenario has no message "m1"; must be one of reserve, confirmation`},
		{"run checkout --delay reserve=-1s", `set reserve.delay = "-1s": delay: -1s is below 0; must be`},
		{"run checkout --set Checkout.skew=1s", `unknown setting "Checkout.skew". You can set seed`},
		{"run checkout --set offset", `set = "offset": must be NAME=VALUE, such as P2.offset=-3s`},
		{"run checkout --seed x", `set seed = "x": seed: is "x"; must be a whole number`},
		{"run checkout --until never", `set until = "never": until: "never" is not a duration`},
		{"run checkout --stamps matrix", `stamps = "matrix": must be one of both, lamport, vector, hybrid, none`},
		{"run checkout --width 7", "width = 7: must be 0 or within [40, 10000] columns"},
		{"run checkout --script script.txt", "script.txt: line 2: "},
		{"run checkout --script nothing.txt",
			`nothing.txt: the file is empty or does not begin with the line "# fence-script 1"`},
		{"run checkout --script=", `script = "": must be a file name`},
		{"run checkout --source -f md", "--format cannot be given with --source"},
		{"run checkout --by-order", "--by-order: applies only to pictures"},
		{"run checkout -f yaml", `format = "yaml": must be one of table, csv`},
		{"run checkout --sed 3", "unknown flag --sed; did you mean --seed"},
		{"causality", "causality needs one file, got 0; use - for standard input"},
		{"causality missing.log", "missing.log"},
		{"causality twice.txt", `twice.txt: line 2: id: "x" is also the id of line 1; ids must be unique`},
		{"causality after.txt", "after.txt: line 1: "},
		{"causality circle.txt", "must not have a cycle"},
		{"causality vector.txt", "vector.txt: line 1: field vc: [1,0] has 2 components; must have 1"},
		{"causality good.txt --of z",
			`of = "z": there is no event of that name; ` +
				"give an event's id, its number such as '#12', or its line number"},
		{"causality good.txt --of wy",
			`of = "wy": there is no event of that name (did you mean "why"?); give an event's id`},
		{"causality good.txt --of 9", `of = "9": there is no event on line 9 of good.txt; give an event's id`},
		{"causality good.txt --of #9", `of = "#9": there is no such event; the events are numbered #0 to #2`},
		{"causality good.txt --why 3",
			`why = "3": this is a note event, which is not part of the causal order; choose an event of a process`},
		{"causality good.txt --from x", "--from and --to must be given together"},
		{"causality good.txt --from x --to y --of x", "--of, --from, --to: give only one of these flags at a time"},
		{"causality good.txt --of x -f log",
			"format = log: this format shows the whole log; --of needs a table format"},
		{"causality good.txt --timeline 2", "timeline = 2: must be within [1, 1], as good.txt has 1 timeline"},
		{"causality lease.log", "lease.log: the log has no events; must have at least one"},
		{"causality good.txt --participants A,C", "process B in the log is not a participant; must be one of A, C"},
	} {
		r := Fence(Words(c.args)...)
		if r.Code != cli.ExitBadInput || r.Out != "" || !strings.Contains(r.Errors, c.want) {
			t.Errorf("%s: got exit code %d, %d bytes and\n%s\nwant 2, none and %q", c.args, r.Code, len(r.Out),
				r.Errors, c.want)
		}
		for line := range strings.Lines(r.Errors) {
			if room := LeakedPackage(t, c.args, line); room != "" || !strings.HasPrefix(line, "fence: ") {
				t.Errorf("%s: names a package, or does not begin with the program's name: %q", c.args, line)
			}
		}
		if after := Files(t); !maps.Equal(before, after) {
			t.Fatalf("%s: files were written: %v", c.args, FileNames(t))
		}
	}
}

// A script that cannot be written leaves nothing, and a run that fails its expectation writes it all the same.
func TestScriptsFileIsWhole(t *testing.T) {
	t.Chdir(t.TempDir())
	if r := Fence(Words("run checkout --script missing/s.txt")...); r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, "cannot be written") {
		t.Errorf("got %d, %s", r.Code, r.Errors)
	}
	WriteFile(t, "mine.yaml", LossyScenario)
	if r := Fence(Words("run mine.yaml --script s.txt --quiet")...); r.Code != cli.ExitFound || r.Errors != "" ||
		!slices.Contains(FileNames(t), "s.txt") {
		t.Errorf("got %d, %q and %v", r.Code, r.Errors, FileNames(t))
	}
	if matches, err := filepath.Glob(".*"); err != nil || len(matches) > 0 {
		t.Errorf("left behind: %v, %v", matches, err)
	}
}
