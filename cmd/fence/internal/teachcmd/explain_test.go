package teachcmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestALessonIsPrintedEditedAndSolved(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	file := Fence(Words("explain mutex/ricart-agrawala --print")...).Out
	WriteFile(t, "mine.yaml", file)
	if own, shipped := Fence("explain", "mine.yaml"), Fence("explain", "mutex/ricart-agrawala"); own.Code != 0 ||
		own.Out != shipped.Out ||
		!strings.Contains(own.Out, "8 < 12: defers P3") || !strings.Contains(own.Out, "2(n−1), which here comes to 4") {
		t.Errorf("got exit code %d and\n%s%s", own.Code, own.Out, own.Errors)
	}
	WriteFile(t, "mine.yaml", strings.Replace(file, "asks at 8", "asks at 80", 1))
	if r := Fence("explain", "mine.yaml"); r.Code != cli.ExitFound || !strings.Contains(r.Out, "12 < 80: defers P1") ||
		!strings.Contains(r.Out, "Not as expected: line 7 expects order of entry: P1, P3, but the result is P3, P1") {
		t.Errorf("edited: got exit code %d and\n%s", r.Code, r.Out)
	}
	if r := Fence(Words("explain mine.yaml -o x.svg")...); r.Code != cli.ExitFound ||
		!strings.Contains(r.Errors, "result is P3, P1") {
		t.Errorf("picture: got exit code %d and %s", r.Code, r.Errors)
	}
	for _, form := range []string{"table", "md", "html", "svg"} {
		r := Fence("explain", "mine.yaml", "--question", "-f", form)
		if r.Code != 0 || !strings.Contains(r.Out, "asks at 80") || strings.Contains(r.Out, "defers") ||
			strings.Contains(r.Out, "older") {
			t.Errorf("question as %s: got exit code %d and\n%.2000s", form, r.Code, r.Out)
		}
	}
}

func TestThePageOfALessonHasEveryStepAndNoMarkupOfTheFile(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", "algorithm: mutex/block-nothing\ntitle: <script>x</script>\nsteps: [P1 asks]\n")
	page := Fence(Words("explain mine.yaml -f html")...).Out
	if strings.Contains(page, "<script>x") || strings.Count(page, "<img ") != 3 ||
		!strings.Contains(page, "2. P1: leaves") {
		t.Errorf("got %.3000s", page)
	}
}

func TestThePageOfALessonBreaksTheLinesOfACaption(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", "algorithm: mutex/coordinator\nsteps: [P1 asks]\ncaption: [one <b>, two]\n")
	if page := MustRun(t, Words("explain mine.yaml -f html")...); !strings.Contains(page, "one &lt;b&gt;<br>two") {
		t.Errorf("got %s", page[len(page)-1000:])
	}
}

func TestAScenarioIsExplainedWithItsStamps(t *testing.T) {
	const file = "../../../../data/exercises/vector-clocks.yaml"
	if r := Fence("explain", file); r.Code != 0 ||
		!strings.Contains(r.Out, "D; max([3,0,0], [2,3,1]), then tick; [4,3,1]; Lamport 5") {
		t.Errorf("got exit code %d and\n%s%s", r.Code, r.Out, r.Errors)
	}
	if r := Fence("explain", file, "--question"); r.Code != 0 || strings.Contains(r.Out, "[") {
		t.Errorf("question: got exit code %d and\n%s", r.Code, r.Out)
	}
	picture := Fence("run", file, "-f", "svg").Out
	for _, vector := range strings.Fields("1,0,0 2,0,0 3,0,0 4,3,1 5,3,1 0,1,1 2,2,1 2,3,1 0,0,1 0,0,2 5,3,3") {
		if !strings.Contains(picture, ">["+vector+"]<") {
			t.Errorf("the picture of run lacks [%s]", vector)
		}
	}
}

func TestExplainRefuses(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", "algorithm: mutex/coordinator\nsteps:\n  - P2 receives grant\n")
	WriteFile(t, "plain.yaml", "processes: 2\nsteps: [P1 asks]\n")
	WriteFile(t, "exam.yaml", Fence(Words("snapshot solve exam -f yaml")...).Out)
	for args, want := range map[string]string{
		"explain mine.yaml -o x.png":                   `mine.yaml: line 3: "P2 receives grant": cannot happen: nothing is sent to P2`,
		"explain plain.yaml":                           "plain.yaml: the lesson names no algorithm",
		"explain mutex":                                "name one of them: mutex/coordinator,",
		"explain mutex/ricart":                         `did you mean "ricart-agrawala"`,
		"explain mutex/coordinator --seed 3":           "--seed applies only to the lease experiment",
		"explain mutex/coordinator --print --question": "--print with --question needs --variant",
		"explain mutex/coordinator -o x.csv":           "x.csv",
		"explain --question":                           "--question needs a lesson",
		"explain a b":                                  "one algorithm or lesson file",
		"explain exam.yaml":                            "`fence snapshot solve FILE` instead",
		"run mine.yaml":                                "is a lesson. Use `fence explain FILE` instead",
		"audit mine.yaml":                              "is a lesson. Use `fence explain FILE` instead",
	} {
		if r := Fence(Words(args)...); r.Code != 2 || r.Out != "" || !strings.Contains(r.Errors, want) {
			t.Errorf("%s: got exit code %d and %s; want 2 and %s", args, r.Code, r.Errors, want)
		}
	}
	if left := Files(t); len(left) != 3 {
		t.Errorf("%d files are left, want the three that were there", len(left))
	}
}

func TestExplainShowsInitialClocksAndChosenStamps(t *testing.T) {
	t.Chdir(t.TempDir())
	const text = "nodes: [A, {name: B, lamport: 7}]\nprocesses: {A: [{send: m, to: B}], B: [{recv: r, message: m}]}\n"
	WriteFile(t, "mine.yaml", text)
	WantTexts(t, map[string][]string{
		"explain --stamps lamport mine.yaml":            {"max(7, 1), then tick; 8"},
		"explain --stamps lamport --question mine.yaml": {"Give the Lamport timestamps", "B starts with Lamport 7."},
		"explain snapshot/chandy-lamport --question":    {"starts a snapshot; sends marker", "P1 gets 10 from P2 6"},
	})
	r := Fence("explain", "mutex/coordinator", "--stamps", "lamport")
	if !strings.Contains(r.Errors, "only to a scenario") {
		t.Errorf("got %q", r.Errors)
	}
}

func TestThePictureOfAScenarioHasTheChosenStamps(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", "nodes: [A, B]\nprocesses: {A: [{send: m, to: B}], B: [{recv: r, message: m}]}\n")
	for stamps, want := range map[string]bool{"both": true, "vector": false} {
		picture := MustRun(t, "explain", "mine.yaml", "--stamps", stamps, "-f", "svg")
		if !strings.Contains(picture, "[1,1]") || strings.Contains(picture, "Lamport 2") != want {
			t.Errorf("%s: want the vector [1,1], and Lamport 2 only for both; got\n%.3000s", stamps, picture)
		}
	}
}

func TestExplainFindsTheAttempt(t *testing.T) {
	byPlace, byName, byClient := MustRun(t, "explain", "--seed", "7", "--attempt", "18"),
		MustRun(t, "explain", "--seed",
			"7", "--attempt", "C1.4"),
		MustRun(t, "explain", "--seed", "7", "--client", "C1", "--attempt", "4")
	if AfterCaption(byPlace) != AfterCaption(byName) || AfterCaption(byName) != AfterCaption(byClient) {
		t.Errorf("three names of one attempt:\n%s\n%s\n%s", byPlace, byName, byClient)
	}
	worst := MustRun(t, "explain", "--seed", "7")
	if !strings.Contains(worst, "Attempt C1.4 ") || !strings.Contains(worst, "This is the worst attempt") {
		t.Errorf("got\n%s", worst)
	}
	for args, want := range map[string]string{
		"--attempt 0": "within [1, 26]", "--attempt 27": "within [1, 26]", "--attempt C9.1": "one of C1 … C3", "--attempt x": "C2.3", "--client C1": "needs --attempt",
		"--client C2 --attempt C1.0": "does not belong to", "--client C1 --attempt 99": "C1 is granted the lease in 7 attempts", "--attempt C1.-1": "C2.3", "--client 0 --attempt 1": "one of C1",
	} {
		if r := Fence(append([]string{"explain", "--seed", "7"},
			strings.Fields(args)...)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, want) ||
			r.Out != "" {
			t.Errorf("%s: got %v, want it to say %q", args, r, want)
		}
	}
}
