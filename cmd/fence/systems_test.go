package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/protocol"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/label"
	"fence/internal/sliceutil"
)

func TestReferenceListsEveryAlgorithm(t *testing.T) {
	const page = "../../docs/reference/algorithms.md"
	text := ReadFile(t, page)
	for _, f := range families.All {
		algorithms := sliceutil.Where(f.Algorithms, func(a protocol.Algorithm) bool { return !a.Twin })
		names := sliceutil.Map(algorithms, func(a protocol.Algorithm) string { return a.Name })
		row := fmt.Sprintf("| `%s` | %s | %s |\n", f.Name, f.Title, strings.Join(names, ", "))
		if !strings.Contains(text, row) {
			t.Errorf("%s lacks this row:\n%s", page, row)
		}
	}
}

func TestReferenceExplainsEveryLeaseCounter(t *testing.T) {
	text := ReadFile(t, "../../docs/reference/sweeps-and-tables.md") + ReadFile(t, "../../docs/reference/audits.md")
	r, err := audit.Of(trace.New(trace.Header{Family: "lease"}))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range r.Counters {
		if !strings.Contains(text, "`"+c.Name+"`") {
			t.Errorf("the reference does not explain the counter %s", c.Name)
		}
	}
}

// The page of systems is written by hand up to this title, and generated from it on.
const familiesTitle = "## Protocol families\n"

const familiesText = `
Each section lists the algorithms of one family. "fence explain" steps through any of them. "fence run --list" with the
family's name shows their sources, the faults that they survive, the parameters, and the variants that are broken on purpose.

The tests check every algorithm in seeded runs and under the faults that it survives. Unless an algorithm depends on
durations, they also explore every order of messages among three processes.
`

// TestSystemsPageHasTheFamilies holds the page's algorithms to the list of families; -update writes them.
func TestSystemsPageHasTheFamilies(t *testing.T) {
	const page = "testdata/systems.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	topics := ReadFile(t, "../../docs/guide/topics.md")
	before, _, _ := strings.Cut(string(text), familiesTitle)
	var b strings.Builder
	b.WriteString(strings.TrimSpace(before) + "\n\n" + familiesTitle + familiesText)
	for _, f := range families.All {
		fmt.Fprintf(&b, "\n### %s\n\n", strings.ToUpper(f.Title[:1])+f.Title[1:])
		algorithms := sliceutil.Where(f.Algorithms, func(a protocol.Algorithm) bool { return !a.Twin })
		names := sliceutil.Map(algorithms, func(a protocol.Algorithm) string { return a.Name })
		fmt.Fprintf(&b, "%s.\n\n`fence explain %s/%s`, `fence run --list %[2]s`, ",
			strings.Join(names, ", "), f.Name, names[0])
		fmt.Fprintf(&b, "`fence costs %s --runs 5 -o %[1]s.png`", f.Name)
		if f.Notebook != "" {
			if !strings.Contains(topics, "/notebooks/"+f.Notebook+".ipynb)") {
				t.Errorf("docs/guide/topics.md has no link to the notebook %s", f.Notebook)
			}
			if _, err := os.Stat(filepath.Join("../../notebooks", f.Notebook+".ipynb")); err != nil {
				t.Errorf("%s: %v", f.Name, err)
			}
		}
		b.WriteString("\n")
		var broken []string
		for _, a := range algorithms {
			runs, err := violatingRuns(t.Context(), f, a)
			if err != nil {
				t.Fatal(err)
			}
			broken = append(broken, runs...)
		}
		if len(broken) > 0 {
			b.WriteString("\nRules that an algorithm does not guarantee, each with a run that violates it:\n")
			b.WriteString("\n- " + strings.Join(broken, "\n- ") + "\n")
		}
	}
	if *golden.Update {
		if err := os.WriteFile(page, []byte(b.String()), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if b.String() != string(text) {
		t.Errorf("%s is out of date; go test ./cmd/fence -run SystemsPage -update writes its families", page)
	}
}

// violatingRuns finds a run for each rule that an algorithm does not keep, and returns them as "RULE, RULE: `COMMAND`".
func violatingRuns(ctx context.Context, f *protocol.Family, a protocol.Algorithm) ([]string, error) {
	var found []string
	left := a.Breaks
	for _, s := range settingsToSearch(f, a) {
		if len(left) == 0 {
			break
		}
		r, err := f.Run(ctx, a.Name, s)
		if err != nil {
			return nil, err
		}
		shown := sliceutil.Where(left, func(rule string) bool {
			return f.JudgeBy(rule, r.Log, protocol.Ended(r.Log)).Outcome == audit.Violated
		})
		if len(shown) > 0 {
			flags := strings.Replace(" "+s.Flags()+" ", fmt.Sprintf(" -n %d ", sweepspec.Processes), " ", 1)
			flags = strings.TrimRight(strings.Replace(flags, " --seed 1 ", " ", 1), " ")
			labels := strings.Join(sliceutil.Map(shown, label.Rule), ", ")
			found = append(found, labels+": `fence run "+f.Name+"/"+a.Name+flags+"`")
			left = sliceutil.Where(left, func(rule string) bool { return !slices.Contains(shown, rule) })
		}
	}
	if len(left) > 0 {
		return nil, fmt.Errorf("%s/%s: no run was found that violates %q", f.Name, a.Name, left)
	}
	return found, nil
}

// settingsToSearch lists the plainest settings first. A crash comes last, so that it is only blamed where it is needed.
func settingsToSearch(f *protocol.Family, a protocol.Algorithm) []protocol.Setting {
	const seeds = 100
	var all []protocol.Setting
	add := func(n int, knobs ...map[string]string) {
		for seed := range uint64(seeds) {
			for _, k := range knobs {
				all = append(all, protocol.Setting{N: n, Seed: seed + 1, Knobs: k})
			}
		}
	}
	add(sweepspec.Processes, nil)
	add(4, append([]map[string]string{nil}, f.Checked...)...) // as Family.Check does
	add(sweepspec.Processes, a.Explored)
	add(sweepspec.Processes, map[string]string{"fault": "at 5ms crash P1"})
	return all
}

func TestARuleThatNoRunViolatesStopsThePage(t *testing.T) {
	f, name := runinput.FamilyNamed("commit/two-phase")
	a, err := f.Algorithm(name)
	if err != nil {
		t.Fatal(err)
	}
	slandered := *a
	slandered.Breaks = []string{"all commit or none"}
	if found, err := violatingRuns(t.Context(), f, slandered); err == nil || !strings.Contains(err.Error(), "no run") {
		t.Errorf("got %q and %v, want no run to be found", found, err)
	}
}
