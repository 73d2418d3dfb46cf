package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/protocol"
	"fence/internal/lists"
)

// The page of systems is written by hand up to this title, and generated from it on.
const familiesTitle = "## Protocol families\n"

const familiesText = `
The rules of a family judge every algorithm in runs, under seeded combinations of the faults that it survives, and,
unless it depends on durations, in every order of three processes. [your-algorithm](../notebooks/your-algorithm.ipynb)
does the same with one of yours. A lesson tells an algorithm step by step. The command after a rule that an algorithm
does not keep prints that rule as Violated, and exits with 1.
`

// TestSystemsPageHasTheFamilies holds the page's rows of algorithms to the list of families; -update writes them.
func TestSystemsPageHasTheFamilies(t *testing.T) {
	const page = "../../docs/systems.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, _, _ := strings.Cut(string(text), familiesTitle)
	var b strings.Builder
	b.WriteString(strings.TrimSpace(before) + "\n\n" + familiesTitle + familiesText)
	for _, f := range families.All {
		fmt.Fprintf(&b, "\n### %s\n\n", strings.ToUpper(f.Title[:1])+f.Title[1:])
		if f.Notebook != "" {
			fmt.Fprintf(&b, "Notebook [%s](../notebooks/%[1]s.ipynb). ", f.Notebook)
			if _, err := os.Stat(filepath.Join("../../notebooks", f.Notebook+".ipynb")); err != nil {
				t.Errorf("%s: %v", f.Name, err)
			}
		}
		fmt.Fprintf(&b, "Chart of costs: `fence costs %s --runs 5 -o %[1]s.png`. ", f.Name)
		fmt.Fprintf(&b, "Held by `TestFamilies/%s`.\n\n", f.Name)
		b.WriteString("| lesson | source | does not keep | survives |\n|---|---|---|---|\n")
		for _, a := range f.Algorithms {
			if a.Twin {
				continue
			}
			broken, err := violatingRuns(t.Context(), f, a)
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintf(&b, "| `fence explain %s/%s` | %s | %s | %s |\n", f.Name, a.Name, a.Source,
				strings.Join(broken, "; "), survived(a))
		}
	}
	if *update {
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
		shown := lists.Where(left, func(rule string) bool {
			return f.JudgeBy(rule, r.Log, protocol.Ended(r.Log)).Outcome == audit.Violated
		})
		if len(shown) > 0 {
			flags := strings.Replace(" "+s.Flags()+" ", fmt.Sprintf(" -n %d ", defaultProcesses), " ", 1)
			flags = strings.TrimRight(strings.Replace(flags, " --seed 1 ", " ", 1), " ")
			found = append(found, strings.Join(shown, ", ")+": `fence run "+f.Name+"/"+a.Name+flags+"`")
			left = lists.Where(left, func(rule string) bool { return !slices.Contains(shown, rule) })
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
	add(defaultProcesses, nil)
	add(4, append([]map[string]string{nil}, f.Checked...)...) // as Family.Check does
	add(defaultProcesses, a.Explored)
	add(defaultProcesses, map[string]string{"fault": "at 5ms crash P1"})
	return all
}

func TestARuleThatNoRunViolatesStopsThePage(t *testing.T) {
	f, name := familyNamed("commit/two-phase")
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
