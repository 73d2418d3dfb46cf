package protocolcmd_test

import (
	"encoding/json"
	"maps"
	"os"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/render"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/testenv"
	"fence/plots"
	"fence/report/views"
)

// rumour is a scenario whose run holds what is expected, and which some order violates.
const rumour = `title: A rumour
nodes: [A, B]
network: [{rule: delay, delay: 10ms}]
processes:
  A: [{send: a, message: rumour, to: B}, {local: a2}]
  B: [{local: b1}, {local: b2}]
expect: [a || b1, a || b2, a -> a2, clock a = clock b1]
`

// The worked example, and one that is violated, as a person sees them.
func TestExploreShows(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "rumour.yaml", rumour)
	golden.Check(t, "testdata/explore-three-processes.txt", MustRun(t, Words("run three-processes --explore")...))
	for form, name := range map[string]string{"table": "explore-rumour.txt", "md": "explore-rumour.md"} {
		r := Fence("run", "rumour.yaml", "--explore", "-f", form)
		if r.Code != cli.ExitFound || r.Errors != "" {
			t.Errorf("%s: got exit code %d and %s", form, r.Code, r.Errors)
		}
		golden.Check(t, "testdata/"+name, r.Out)
	}
	MustRun(t, "run", "rumour.yaml", "--until", "1ms", "--strict=false") // the run alone has nothing against it
}

// Every form can be written: tables of the verdicts, pictures and logs of the first counterexample.
func TestExploreInEveryForm(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "rumour.yaml", rumour)
	for _, form := range render.EventFormats() {
		args := []string{"run", "rumour.yaml", "--explore", "-f", form, "-o", "x"}
		if form == "png" {
			args = append(args, "--dpi", "40")
		}
		if r := Fence(args...); r.Code != cli.ExitFound || r.Out != "" {
			t.Errorf("%s: got %d, %s and %s", form, r.Code, r.Out, r.Errors)
		}
		all := Files(t)
		switch text := all["x"]; {
		case cli.IsPicture(form):
			if err := CheckPicture(form, text); err != nil ||
				!strings.Contains(all["x"+plots.Beside], "Made by: fence run rumour.yaml --explore") {
				t.Errorf("%s: %v; beside it\n%s", form, err, all["x"+plots.Beside])
			}
		case !strings.Contains(text, "rumour") || strings.Contains(text, "%!"):
			t.Errorf("%s: got\n%s", form, text)
		}
		if beside, ok := all["x"+views.MetaSuffix]; ok != (form == "csv" || form == "json") ||
			ok && !strings.Contains(beside, `"scenario": {`) {
			t.Errorf("%s: beside it stands\n%s", form, beside)
		}
		for name := range all {
			if name != "rumour.yaml" {
				if err := os.Remove(name); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	var rows []struct{ Expected, Outcome, Why, Moves, Script string }
	r := Fence(Words("run rumour.yaml --explore -f json")...)
	if err := json.Unmarshal([]byte(r.Out), &rows); err != nil || len(rows) != 4 || rows[0].Outcome != "Violated" ||
		rows[2].Outcome != "OK" ||
		!strings.Contains(rows[0].Moves, "rumour from A arrives at B; ") || !strings.HasPrefix(rows[0].Script, "# fence-script 1\n") {
		t.Errorf("got %v and %+v", err, rows)
	}
	if r := Fence(Words("run rumour.yaml --explore -f log")...); !strings.Contains(r.Out, "recv | msg=rumour from=A") {
		t.Errorf("the log of the counterexample: got\n%s", r.Out)
	} else if l, err := trace.Read(strings.NewReader(r.Out)); err != nil ||
		l.Header.Command != "fence run rumour.yaml --explore -f log" {
		t.Errorf("got %v", err)
	}
	if r := Fence(Words("run checkout --explore -o x.svg")...); r.Code != cli.ExitFine || len(FileNames(t)) != 1 ||
		r.Errors != "fence: no explored order violates an expectation, so there is no counterexample; "+
			"nothing was written to x.svg\n" {
		t.Errorf("no counterexample: got %d, %s and %v", r.Code, r.Errors, FileNames(t))
	}
}

// The script of a counterexample, without --explore, comes to the violation.
func TestExploresScriptRuns(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "rumour.yaml", rumour)
	r := Fence(Words("run rumour.yaml --explore --script s.txt")...)
	if r.Code != cli.ExitFound || r.Errors != "fence: wrote the counterexample's script to s.txt; "+
		"to replay it, pass it to --script without --explore\n" {
		t.Fatalf("got %d and %s", r.Code, r.Errors)
	}
	if r := Fence(Words("run rumour.yaml --script s.txt")...); r.Code != cli.ExitFound || !strings.Contains(r.Out,
		"line 7 expects a || b1: Violated, because the events are ordered by the path a ->") {
		t.Errorf("got %d\n%s%s", r.Code, r.Out, r.Errors)
	}
	if r := Fence(Words("run rumour.yaml --explore --script s.txt")...); r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, `script = "s.txt": the file already exists; --explore needs a new file`) {
		t.Errorf("got %d and %s", r.Code, r.Errors)
	}
	MustRun(t, Words("run checkout --explore --script none.txt")...)
	if _, err := os.Stat("none.txt"); err == nil {
		t.Error("a script of no counterexample was written")
	}
}

// What flags change about the space shows.
func TestExploresFlags(t *testing.T) {
	for args, want := range map[string]string{
		"run checkout --explore --losses 1": "a -> f    OK       it holds in 1 of 3 different executions; " +
			"in the others, f did not happen",
		"run checkout --explore --crashes 1": "a -> b    OK       it holds in 9 of 11 different executions; " +
			"in the others, a or b did not happen",
		"run three-processes --explore":          "order of the moves (140",
		"run checkout --explore --max-states 10": "the limit of 10 states was reached; it held at the end of",
		"run lost-message --explore":             "never is-told  OK       it holds in every execution",
		"run skewed-logs --explore": "Unknown  depends on clock times, " +
			"but an exploration checks only the order of events",
		"run phone-call --explore --losses 1 -f md": "| goodbye -> shown | OK | it holds in 1 of 2 different executions",
	} {
		if out := Answered(t, Words(args)...); !strings.Contains(Unwrapped(out), Unwrapped(want)) {
			t.Errorf("%s: got\n%s\nwant it to have %q", args, out, want)
		}
	}
}

// What must be refused is: flags without a meaning, and rules that cannot be explored.
func TestExploreBadInput(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "fifo.yaml", strings.Replace(rumour, "{rule: delay, delay: 10ms}", "{rule: fifo, from: A}", 1))
	before := Files(t)
	for args, want := range map[string]string{
		"run checkout --losses 1":                 "fence: --losses needs --explore\n",
		"run checkout --max-states 1":             "fence: --max-states needs --explore\n",
		"run checkout --explore --seed 3":         "fence: --seed applies only to a single run, not to --explore, which ignores timing and randomness\n",
		"run checkout --explore --delay m=1s":     "fence: --delay applies only to a single run",
		"run checkout --explore --twice":          "fence: --twice applies only to a single run",
		"run checkout --explore --losses=-1":      "Losses = -1; must be 0 or more\n",
		"run checkout --explore --max-states 0":   "fence: max-states = 0: must be 1 or more\n",
		"run checkout --explore --crashes x":      "fence: crashes = \"x\": must be a whole number\n",
		"run fifo.yaml --explore -o x.svg":        "line 3: to be explored, a fifo rule must apply to all messages and come before any rule that delays them\n",
		"run checkout --explore --by-order -f md": "--by-order: applies only to pictures",
	} {
		r := Fence(Words(args)...)
		if r.Code != cli.ExitBadInput || r.Out != "" || !strings.Contains(r.Errors, want) {
			t.Errorf("%s: got %d, %q and\n%s\nwant %q", args, r.Code, r.Out, r.Errors, want)
		}
		if after := Files(t); !maps.Equal(before, after) {
			t.Fatalf("%s: files were written: %v", args, FileNames(t))
		}
	}
}

// vast is a scenario with more orders than anyone has time for.
func vast() string {
	var b strings.Builder
	b.WriteString("nodes: [A, B, C, D, E]\nexpect: [A1 -> A2, A1 -> A0]\nprocesses:\n")
	for n := range strings.SplitSeq("ABCDE", "") {
		b.WriteString("  " + n + ": [")
		for k := range strings.SplitSeq("123456789", "") {
			b.WriteString("{local: " + n + k + "}, ")
		}
		b.WriteString("{send: " + n + "0, to: all}]\n")
	}
	return b.String()
}

// An exploration that is interrupted says what it had covered, and writes no file.
//
//testenv:race
func TestExploreInterrupted(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "vast.yaml", vast())
	args := Words("run vast.yaml --explore --max-states 1000000000")
	r := Interrupt(t, args...)
	if !strings.HasPrefix(r.Errors, "fence: interrupted after ") || !strings.HasSuffix(r.Errors,
		" states; the verdicts below cover only the states explored so far\n") ||
		!strings.Contains(r.Out, "A1 -> A2  Unknown  interrupted; it held at the end of") || !strings.Contains(r.Out,
		" moves. Interrupted.\n") {
		t.Errorf("got %s and\n%s", r.Errors, r.Out)
	}
	for _, to := range []string{"x.csv", "x.svg"} {
		r := Interrupt(t, append(args, "-o", to)...)
		if !strings.HasSuffix(r.Errors, " states; nothing was written to "+to+"\n") || r.Out != "" ||
			len(FileNames(t)) != 1 {
			t.Errorf("%s: got %s and %v", to, r.Errors, FileNames(t))
		}
	}
}
