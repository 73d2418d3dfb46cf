package main

import (
	"bytes"
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

// refusesToOverwrite checks that a command exits with 2, says why, and changes no file.
func refusesToOverwrite(t *testing.T, args string) {
	t.Helper()
	before := Files(t)
	r := Fence(Words(args)...)
	if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, "is a file that this command reads") {
		t.Errorf("fence %s: exit code %d, want 2 and a refusal to overwrite; it says\n%s", args, r.Code, r.Errors)
	}
	if !maps.Equal(Files(t), before) {
		t.Fatalf("fence %s: changed the files", args)
	}
}

const somePauses = "# recorded: 3600s\npause_ms\n20\n4000\n"

// TestNoCommandOverwritesItsInput finds the arguments and flags that name files by looking at the commands, so it also
// covers those that are added later.
func TestNoCommandOverwritesItsInput(t *testing.T) {
	testenv.Slow(t)
	content := map[string]string{
		"":         ReadFile(t, "testdata/released/messages.log"),
		"params":   ReadFile(t, "testdata/released/params.yaml"),
		"schedule": ReadFile(t, "testdata/released/schedule.json"),
		"script":   ReadFile(t, "testdata/released/messages.script"),
	}
	t.Chdir(t.TempDir())
	needs := map[string]string{"fence audit": "in2", "fence run": "pause",
		"fence grid": "--vary lease=2s,3s" + EssayWork}
	turnsOn := map[string]struct{ flag, value string }{"wire-off": {"sources", "pauses"}, "step": {"sources", "all"},
		"step-every": {"sources", "all"}, "failover-every": {"failover", "lossy"}}
	WriteFile(t, "in2", somePauses)
	tried := 0
	EachCommand(rootcmd.NewRoot(new(cli.App)), func(c *cobra.Command) {
		if c.Flag("output") == nil || c.Name() == "report" {
			return
		}
		command := strings.TrimPrefix(c.CommandPath(), "fence ") + " -o in"
		if f := c.Flag("format"); f != nil {
			format, _, _ := strings.Cut(strings.Fields(f.Usage)[2], "|")
			command += " -f " + format
		}
		try := func(way, content string) {
			WriteFile(t, "in", content)
			refusesToOverwrite(t, command+" "+way)
			tried++
		}
		if strings.Contains(c.Use, "FILE") || strings.Contains(c.Use, "LOG") || strings.Contains(c.Use, "SCENARIO") {
			try("in", content[""])
		}
		c.Flags().VisitAll(func(f *pflag.Flag) {
			switch kind, _ := pflag.UnquoteUsage(f); {
			case kind == "dist":
				args := needs[c.CommandPath()] + " --" + f.Name + " file(in)"
				if on := turnsOn[f.Name]; on.flag != "" && c.Flag(on.flag) != nil && !c.Flag(on.flag).Hidden {
					args += " --" + on.flag + " " + on.value
				}
				if f.Name == "step-every" {
					args += EssayStep
				}
				try(args, somePauses)
			case kind == "file" && f.Name != "output":
				try(needs[c.CommandPath()]+" --"+f.Name+" in", cmp.Or(content[f.Name], somePauses))
			}
		})
	})
	if tried < 80 {
		t.Errorf("tried %d command lines, want at least 80", tried)
	}
}

func TestAnInputIsProtectedHoweverItIsNamed(t *testing.T) {
	testenv.Slow(t)
	lesson := ReadFile(t, "testdata/released/lessons/locks.yaml")
	logA := ReadFile(t, "../../data/elections/k8sjson-sigstop/cp-a.log")
	logB := ReadFile(t, "../../data/elections/k8sjson-sigstop/cp-b.log")
	t.Chdir(t.TempDir())
	for _, name := range []string{"year.csv", "x.csv.meta.json", "x.svg.txt", "out/report.md", "sub/rec.csv"} {
		WriteFile(t, name, somePauses)
	}
	WriteFile(t, "gc.log", "[1.000s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 5.000ms\n")
	WriteFile(t, "gc.log.1",
		"[9.000s][info][gc] GC(1) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 7.000ms\n")
	WriteFile(t, "sub/p.yaml", "pause: file(rec.csv)\n")
	WriteFile(t, "lesson.yaml", lesson)
	WriteFile(t, "logs/cp-a.json", logA)
	WriteFile(t, "logs/cp-b.json", logB)
	WriteFile(t, "logs/notes.md", "Monday. I ran\n\nfence audit logs\n\nand called Ann.\n")
	MustRun(t, "run", "mutex/coordinator", "--set", "delay=file(year.csv)", "-o", "run.log")
	if err := os.Link("year.csv", "hard.csv"); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("year.csv", "soft.csv"); err != nil {
		t.Fatal(err)
	}
	const compare = "compare --trials 2 "
	for _, args := range []string{
		compare + "--pause file(year.csv) -o ./year.csv",
		compare + "--pause file(year.csv) -o sub/../year.csv",
		compare + "--pause file(year.csv) -o hard.csv",
		compare + "--pause file(year.csv) -o soft.csv",
		compare + "--pause file(soft.csv,pause_ms) -oyear.csv",
		compare + "--pause-p 0.1 --pause mix(0.5:5ms,0.5:file(year.csv)) --output=year.csv",
		compare + "--pause file(x.csv.meta.json) -o x.csv",
		compare + "--pause file(x.svg.txt) -o x.svg",
		compare + "--params sub/p.yaml -o sub/rec.csv",
		compare + "--params sub/p.yaml --print-params -o sub/p.yaml",
		"grid --trials 2 --vary pause=5ms,file(year.csv) --pause-p 0.29 -o year.csv",
		"advise --pauses file(year.csv) -o year.csv",
		"advise --pauses gc.log* -f csv -o gc.log.1",
		"advise --preset shedlock --section file(year.csv) -o year.csv",
		"run mutex/coordinator --set delay=file(year.csv) -o year.csv",
		"run run.log -o year.csv",
		"costs mutex -n 2 --runs 1 --set delay=file(year.csv) -o year.csv",
		"explain lesson.yaml -f table -o lesson.yaml",
		"audit logs -o logs/cp-a.json",
		"audit logs -o logs/notes.md",
		"report --pause file(out/report.md) -o out",
	} {
		refusesToOverwrite(t, args)
	}
	stdin := frame.Must(os.Open("year.csv"))
	defer stdin.Close()
	var said bytes.Buffer
	a := &cli.App{Ctx: t.Context(), Args: Words("advise --pauses - -o hard.csv"), Stdin: stdin, Stdout: &said,
		Stderr: &said}
	if code := a.Run(rootcmd.NewRoot); code != cli.ExitBadInput || ReadFile(t, "hard.csv") != somePauses {
		t.Errorf("standard input from the output: exit code %d\n%s", code, &said)
	}
}

func TestALibraryMaySaveOverWhatItHasRead(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "compare", "--trials", "2", "-o", "x.csv")
	if err := frame.Must(frame.ReadFile("x.csv")).WriteFile("x.csv"); err != nil {
		t.Error(err)
	}
}

// TestAuditSkipsItsOwnReports writes every format into the folder twice, and compares the audit with that of the bare
// logs.
func TestAuditSkipsItsOwnReports(t *testing.T) {
	testenv.Slow(t)
	released := filepath.Join(Getwd(t), "testdata/released")
	for _, source := range []string{"../../../../data/elections/patroni-clean", "workers"} {
		t.Chdir(t.TempDir())
		if err := os.CopyFS("logs", os.DirFS(filepath.Join(released, source))); err != nil {
			t.Fatal(err)
		}
		want := Fence("audit", "logs")
		WriteFile(t, "logs/saved.out", want.Out)
		for _, args := range []string{"compare --trials 2 -o logs/c.csv", "compare --trials 2 -o logs/c.json",
			"advise -o logs/advice.txt", "run pause -o logs/events.csv", "player -o logs/player.html"} {
			MustRun(t, Words(args)...)
		}
		for _, file := range frame.Must(os.ReadDir(filepath.Join(released, "reports"))) {
			WriteFile(t, "logs/old-"+file.Name(), ReadFile(t, filepath.Join(released, "reports", file.Name())))
		}
		for _, ending := range slices.Repeat(strings.Fields("txt md html tex json svg pdf eps png"), 2) {
			if r := Fence("audit", "logs", "-o", "logs/incident."+ending); r.Code != want.Code {
				t.Errorf("%s, -o incident.%s: exit code %d, want %d\n%s", source, ending, r.Code, want.Code, r.Errors)
			}
		}
		got := Fence("audit", "logs")
		answer := func(r Result) string { return strings.SplitN(r.Out, "\n\n", 2)[0] }
		said := got.Out + got.Errors
		if answer(got) != answer(want) || !strings.Contains(said, "skipped as Fence's own output") ||
			strings.Contains(said, "since no line is") {
			t.Errorf("%s with reports: got\n%s\nwant\n%s", source, said, want.Out)
		}
		if r := Fence("audit", "logs/incident.txt"); r.Code != cli.ExitBadInput ||
			!strings.Contains(r.Errors, "is a report") {
			t.Errorf("%s, the report alone: exit code %d\n%s", source, r.Code, r.Errors)
		}
	}
}

func TestALogWithAReportAppendedIsStillALog(t *testing.T) {
	source := os.DirFS(filepath.Join(Getwd(t), "../../data/elections/k8s-sigstop"))
	t.Chdir(t.TempDir())
	if err := os.CopyFS("logs", source); err != nil {
		t.Fatal(err)
	}
	log, report := ReadFile(t, "logs/cp-b.log"), Fence("audit", "logs").Out
	for _, text := range []string{log, strings.ReplaceAll(log, "I1225 ", "25.12.2026 "),
		MapLines(log, func(line string) string { return "cp-b  | " + line })} {
		WriteFile(t, "logs/cp-b.log", text+report)
		if r := Fence("audit", "logs"); r.Code != cli.ExitFound || strings.Contains(r.Out, "own output") {
			t.Errorf("%.40q: exit code %d, want 1\n%s%s", text, r.Code, r.Out, r.Errors)
		}
	}
}

func TestNotesAndNamedReportsAreNotReplaced(t *testing.T) {
	source := os.DirFS(filepath.Join(Getwd(t), "../../data/elections/k8s-sigstop"))
	t.Chdir(t.TempDir())
	if err := os.CopyFS("logs", source); err != nil {
		t.Fatal(err)
	}
	WriteFile(t, "logs/report.txt", Fence("audit", "logs").Out)
	WriteFile(t, "logs/notes.md",
		"We ran\n\nfence audit logs --offset cp-b=1s -o report-with-notes.md\n\nand went home.\n")
	for _, args := range []string{"logs -o logs/notes.md", "logs logs/report.txt -o logs/report.txt"} {
		if r := Fence(Words("audit " + args)...); r.Code != cli.ExitBadInput ||
			!strings.Contains(r.Errors, "not overwritten") {
			t.Errorf("%s: exit code %d\n%s", args, r.Code, r.Errors)
		}
	}
}

func TestFileArgumentsTakeAnyNameAndExpandPatterns(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"stalls (1).csv", "a, b [2].csv", "file(1).csv"} {
		WriteFile(t, name, somePauses)
		MustRun(t, "compare", "--trials", "2", "--pauses", name)
		MustRun(t, "grid", "--trials", "2", "--pause-p", "0.29", "--vary", `pause=1s,file("`+name+`")`)
	}
	MustRun(t, Words("lanes --seed 7 -o run.log")...)
	MustRun(t, Words("explain mutex/ricart-agrawala --variant 1,2 --question -o sheets")...)
	for pattern, named := range map[string]string{
		"audit *.log": "audit run.log", "explain sheets/*": "explain sheets",
	} {
		got, want := Fence(Words(pattern+" -f json")...), Fence(Words(named+" -f json")...)
		if got != want || got.Out == "" {
			t.Errorf("%s: got %v, want %v", pattern, got, want)
		}
	}
}

func TestAFileNameWithBracketsGetsAHint(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "pauses (1).csv", somePauses)
	hints := map[string]bool{"file(pauses (1))": true, "file(a, b.csv)": true, "file(x.csv,ms)": false}
	for text, hinted := range hints {
		if r := Fence("compare", "--pause", text); strings.Contains(r.Errors, `file("pauses (1).csv")`) != hinted {
			t.Errorf("%s: hint wanted: %v; got %s", text, hinted, r.Errors)
		}
	}
	MustRun(t, "compare", "--trials", "2", "--pause", `file("pauses (1).csv")`)
}

func TestAJepsenTextLogIsNamed(t *testing.T) {
	for _, text := range []string{
		"INFO  jepsen.util - 7\t:invoke\t:write\t9\nINFO  jepsen.util - 7\t:ok\t:write\t9\n",
		"INFO  jepsen.util - 7   :invoke :write  9\r\nINFO  jepsen.util - 7   :ok     :write  9\r\n",
		"2024-05-06 07:08:09,100{GMT}\tINFO\t[jepsen worker 2] jepsen.util: 2\t:invoke\t:acquire\tnil\n",
		"INFO [2024-05-06 07:08:09,100] jepsen worker 2 - jepsen.print 2\t:invoke\t:read\tnil\n",
		"2024-05-06 07:08:09,100{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test\n",
	} {
		for _, command := range []string{"history", "audit"} {
			r := FenceWith(t.Context(), text, command, "-")
			if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, "Jepsen text log") ||
				strings.Contains(r.Errors, "--map") {
				t.Errorf("fence %s on %q: exit code %d\n%s", command, text, r.Code, r.Errors)
			}
		}
	}
}

// TestReportsAreRecognisedWhateverTheySay replaces every letter before the marker by "x".
func TestReportsAreRecognisedWhateverTheySay(t *testing.T) {
	testenv.Slow(t)
	log := ReadFile(t, "../../fencekit/leaders/testdata/losses/keepalived-kill/lb-1.log")
	history := filepath.Join(Getwd(t), "testdata/released/history.edn")
	letter := regexp.MustCompile(`[A-Za-z]`)
	for _, args := range []string{"audit logs -o r.txt", "audit logs -o r.md", "audit logs -o r.tex",
		"audit logs -o r.html", "advise -o r.txt", "history " + history + " -o r.txt"} {
		t.Chdir(t.TempDir())
		if err := os.Mkdir("logs", 0o777); err != nil {
			t.Fatal(err)
		}
		WriteFile(t, "logs/lb-1.log", log)
		Answered(t, Words(args)...)
		name := args[strings.LastIndex(args, " ")+1:]
		report := ReadFile(t, name)
		last := strings.LastIndex(strings.TrimSpace(report), "\n")
		reworded := letter.ReplaceAllString(report[:last], "x") + report[last:]
		for text, mayReplace := range map[string]bool{reworded: true, "My notes.\n" + reworded: false} {
			WriteFile(t, "logs/"+name, text)
			if r := Fence("audit", "logs"); !strings.Contains(r.Out+r.Errors, "skipped as Fence's own output") {
				t.Errorf("fence %s: the report was not skipped:\n%s%s", args, r.Out, r.Errors)
			}
			if r := Fence("audit", "logs", "-o", "logs/"+name); (r.Code != cli.ExitBadInput) != mayReplace {
				t.Errorf("fence %s: replacing %.20q gives exit code %d\n%s", args, text, r.Code, r.Errors)
			}
		}
	}
}

func TestExperimentsAndStandardOutputHaveNoMarker(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "compare", "--trials", "2", "-o", "compare.txt")
	for _, text := range []string{ReadFile(t, "compare.txt"), MustRun(t, "advise")} {
		if strings.Contains(text, "fence-report") {
			t.Errorf("got a marker in\n%s", text)
		}
	}
}
