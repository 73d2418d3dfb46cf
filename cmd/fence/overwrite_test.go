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

	"fence/fencekit/frame"
	"fence/internal/testenv"
)

// refusesToOverwrite checks that a command exits with 2, says why, and changes no file.
func refusesToOverwrite(t *testing.T, args string) {
	t.Helper()
	before := files(t)
	r := fence(words(args)...)
	if r.code != exitBadInput || !strings.Contains(r.errors, "is a file that this command reads") {
		t.Errorf("fence %s: exit code %d, want 2 and a refusal to overwrite; it says\n%s", args, r.code, r.errors)
	}
	if !maps.Equal(files(t), before) {
		t.Fatalf("fence %s: changed the files", args)
	}
}

const somePauses = "# recorded: 3600s\npause_ms\n20\n4000\n"

// TestNoCommandOverwritesItsInput finds the arguments and flags that name files by looking at the commands, so it also
// covers those that are added later.
func TestNoCommandOverwritesItsInput(t *testing.T) {
	content := map[string]string{
		"":         stored(t, "testdata/released/messages.log"),
		"params":   stored(t, "testdata/released/params.yaml"),
		"schedule": stored(t, "testdata/released/schedule.json"),
		"script":   stored(t, "testdata/released/messages.script"),
	}
	t.Chdir(t.TempDir())
	needs := map[string]string{"fence audit": "in2", "fence run": "pause", "fence grid": "--vary lease=2s,3s"}
	put(t, "in2", somePauses)
	tried := 0
	eachCommand(newRoot(new(app)), func(c *cobra.Command) {
		if c.Flag("output") == nil || c.Name() == "report" {
			return
		}
		command := strings.TrimPrefix(c.CommandPath(), "fence ") + " -o in"
		if f := c.Flag("format"); f != nil {
			format, _, _ := strings.Cut(strings.Fields(f.Usage)[2], "|")
			command += " -f " + format
		}
		try := func(way, content string) {
			put(t, "in", content)
			refusesToOverwrite(t, command+" "+way)
			tried++
		}
		if strings.Contains(c.Use, "FILE") || strings.Contains(c.Use, "LOG") || strings.Contains(c.Use, "SCENARIO") {
			try("in", content[""])
		}
		c.Flags().VisitAll(func(f *pflag.Flag) {
			switch kind, _ := pflag.UnquoteUsage(f); {
			case kind == "dist":
				try(needs[c.CommandPath()]+" --"+f.Name+" file(in)", somePauses)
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
	lesson := stored(t, "testdata/released/lessons/locks.yaml")
	logA := stored(t, "../../data/elections/k8sjson-sigstop/cp-a.log")
	logB := stored(t, "../../data/elections/k8sjson-sigstop/cp-b.log")
	t.Chdir(t.TempDir())
	for _, name := range []string{"year.csv", "x.csv.meta.json", "x.svg.txt", "out/report.md", "sub/rec.csv"} {
		put(t, name, somePauses)
	}
	put(t, "gc.log", "[1.000s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 5.000ms\n")
	put(t, "gc.log.1", "[9.000s][info][gc] GC(1) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 7.000ms\n")
	put(t, "sub/p.yaml", "pause: file(rec.csv)\n")
	put(t, "lesson.yaml", lesson)
	put(t, "logs/cp-a.json", logA)
	put(t, "logs/cp-b.json", logB)
	put(t, "logs/notes.md", "Monday. I ran\n\nfence audit logs\n\nand called Ann.\n")
	fine(t, "run", "mutex/coordinator", "--set", "delay=file(year.csv)", "-o", "run.log")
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
		compare + "--pause mix(0.5:5ms,0.5:file(year.csv)) --output=year.csv",
		compare + "--pause file(x.csv.meta.json) -o x.csv",
		compare + "--pause file(x.svg.txt) -o x.svg",
		compare + "--params sub/p.yaml -o sub/rec.csv",
		compare + "--params sub/p.yaml --print-params -o sub/p.yaml",
		"grid --trials 2 --vary pause=5ms,file(year.csv) -o year.csv",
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
	a := &app{ctx: t.Context(), args: words("advise --pauses - -o hard.csv"), stdin: stdin, stdout: &said,
		stderr: &said}
	if code := a.run(); code != exitBadInput || stored(t, "hard.csv") != somePauses {
		t.Errorf("standard input from the output: exit code %d\n%s", code, &said)
	}
}

func TestALibraryMaySaveOverWhatItHasRead(t *testing.T) {
	t.Chdir(t.TempDir())
	fine(t, "compare", "--trials", "2", "-o", "x.csv")
	if err := frame.Must(frame.ReadFile("x.csv")).WriteFile("x.csv"); err != nil {
		t.Error(err)
	}
}

// TestAuditSkipsItsOwnReports writes every format into the folder twice, and compares the audit with that of the bare
// logs.
func TestAuditSkipsItsOwnReports(t *testing.T) {
	testenv.Slow(t)
	released := filepath.Join(here(t), "testdata/released")
	for _, source := range []string{"../../../../data/elections/patroni-clean", "workers"} {
		t.Chdir(t.TempDir())
		if err := os.CopyFS("logs", os.DirFS(filepath.Join(released, source))); err != nil {
			t.Fatal(err)
		}
		want := fence("audit", "logs")
		put(t, "logs/saved.out", want.out)
		for _, args := range []string{"compare --trials 2 -o logs/c.csv", "compare --trials 2 -o logs/c.json",
			"advise -o logs/advice.txt", "run pause -o logs/events.csv", "player -o logs/player.html"} {
			fine(t, words(args)...)
		}
		for _, file := range frame.Must(os.ReadDir(filepath.Join(released, "reports"))) {
			put(t, "logs/old-"+file.Name(), stored(t, filepath.Join(released, "reports", file.Name())))
		}
		for _, ending := range slices.Repeat(strings.Fields("txt md html tex json svg pdf eps png"), 2) {
			if r := fence("audit", "logs", "-o", "logs/incident."+ending); r.code != want.code {
				t.Errorf("%s, -o incident.%s: exit code %d, want %d\n%s", source, ending, r.code, want.code, r.errors)
			}
		}
		got := fence("audit", "logs")
		answer := func(r result) string { return strings.SplitN(r.out, "\n\n", 2)[0] }
		said := got.out + got.errors
		if answer(got) != answer(want) || !strings.Contains(said, "skipped as Fence's own output") ||
			strings.Contains(said, "for lack of a line") {
			t.Errorf("%s with reports: got\n%s\nwant\n%s", source, said, want.out)
		}
		if r := fence("audit", "logs/incident.txt"); r.code != exitBadInput ||
			!strings.Contains(r.errors, "is a report") {
			t.Errorf("%s, the report alone: exit code %d\n%s", source, r.code, r.errors)
		}
	}
}

func TestALogWithAReportAppendedIsStillALog(t *testing.T) {
	source := os.DirFS(filepath.Join(here(t), "../../data/elections/k8s-sigstop"))
	t.Chdir(t.TempDir())
	if err := os.CopyFS("logs", source); err != nil {
		t.Fatal(err)
	}
	log, report := stored(t, "logs/cp-b.log"), fence("audit", "logs").out
	for _, text := range []string{log, strings.ReplaceAll(log, "I1225 ", "25.12.2026 "),
		eachLine(log, func(line string) string { return "cp-b  | " + line })} {
		put(t, "logs/cp-b.log", text+report)
		if r := fence("audit", "logs"); r.code != exitFound || strings.Contains(r.out, "own output") {
			t.Errorf("%.40q: exit code %d, want 1\n%s%s", text, r.code, r.out, r.errors)
		}
	}
}

func TestNotesAndNamedReportsAreNotReplaced(t *testing.T) {
	source := os.DirFS(filepath.Join(here(t), "../../data/elections/k8s-sigstop"))
	t.Chdir(t.TempDir())
	if err := os.CopyFS("logs", source); err != nil {
		t.Fatal(err)
	}
	put(t, "logs/report.txt", fence("audit", "logs").out)
	put(t, "logs/notes.md", "We ran\n\nfence audit logs --offset cp-b=1s -o report-with-notes.md\n\nand went home.\n")
	for _, args := range []string{"logs -o logs/notes.md", "logs logs/report.txt -o logs/report.txt"} {
		if r := fence(words("audit " + args)...); r.code != exitBadInput ||
			!strings.Contains(r.errors, "not overwritten") {
			t.Errorf("%s: exit code %d\n%s", args, r.code, r.errors)
		}
	}
}

func TestAFileNameWithBracketsGetsAHint(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "pauses (1).csv", somePauses)
	hints := map[string]bool{"file(pauses (1).csv)": true, "file(a, b.csv)": true, "file(x.csv,ms)": false}
	for text, hinted := range hints {
		if r := fence("compare", "--pause", text); strings.Contains(r.errors, `file("pauses (1).csv")`) != hinted {
			t.Errorf("%s: hint wanted: %v; got %s", text, hinted, r.errors)
		}
	}
	fine(t, "compare", "--trials", "2", "--pause", `file("pauses (1).csv")`)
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
			r := fenceWith(t.Context(), text, command, "-")
			if r.code != exitBadInput || !strings.Contains(r.errors, "Jepsen text log") ||
				strings.Contains(r.errors, "--map") {
				t.Errorf("fence %s on %q: exit code %d\n%s", command, text, r.code, r.errors)
			}
		}
	}
}

// TestReportsAreRecognisedWhateverTheySay replaces every letter before the marker by "x".
func TestReportsAreRecognisedWhateverTheySay(t *testing.T) {
	log := stored(t, "../../fencekit/leaders/testdata/losses/keepalived-kill/lb-1.log")
	history := filepath.Join(here(t), "testdata/released/history.edn")
	letter := regexp.MustCompile(`[A-Za-z]`)
	for _, args := range []string{"audit logs -o r.txt", "audit logs -o r.md", "audit logs -o r.tex",
		"audit logs -o r.html", "advise -o r.txt", "history " + history + " -o r.txt"} {
		t.Chdir(t.TempDir())
		if err := os.Mkdir("logs", 0o777); err != nil {
			t.Fatal(err)
		}
		put(t, "logs/lb-1.log", log)
		fine(t, words(args)...)
		name := args[strings.LastIndex(args, " ")+1:]
		report := stored(t, name)
		last := strings.LastIndex(strings.TrimSpace(report), "\n")
		reworded := letter.ReplaceAllString(report[:last], "x") + report[last:]
		for text, mayReplace := range map[string]bool{reworded: true, "My notes.\n" + reworded: false} {
			put(t, "logs/"+name, text)
			if r := fence("audit", "logs"); !strings.Contains(r.out+r.errors, "skipped as Fence's own output") {
				t.Errorf("fence %s: the report was not skipped:\n%s%s", args, r.out, r.errors)
			}
			if r := fence("audit", "logs", "-o", "logs/"+name); (r.code == 0) != mayReplace {
				t.Errorf("fence %s: replacing %.20q gives exit code %d\n%s", args, text, r.code, r.errors)
			}
		}
	}
}

func TestExperimentsAndStandardOutputHaveNoMarker(t *testing.T) {
	t.Chdir(t.TempDir())
	fine(t, "compare", "--trials", "2", "-o", "compare.txt")
	for _, text := range []string{stored(t, "compare.txt"), fine(t, "advise")} {
		if strings.Contains(text, "fence-report") {
			t.Errorf("got a marker in\n%s", text)
		}
	}
}
