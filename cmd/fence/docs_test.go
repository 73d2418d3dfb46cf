package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/trace"
)

// The logs of docs/logs.md, with which people begin their own, have the findings that stand below each.
func TestLogsOfThePageAreJudgedAsItSays(t *testing.T) {
	t.Chdir("../..")
	text, err := os.ReadFile("docs/logs.md")
	if err != nil {
		t.Fatal(err)
	}
	stated := regexp.MustCompile("(?m)^Counters: (?:none|`([^`]*)`)").FindAllStringSubmatch(string(text), -1)
	var rows []auditRow
	if err := json.Unmarshal([]byte(fence("audit", "docs/logs.md", "-f", "json").out), &rows); err != nil {
		t.Fatal(err)
	}
	if len(rows) != len(stated) || len(rows) < 8 {
		t.Fatalf("%d logs and %d lists of counters, want as many of each, and 8 at least", len(rows), len(stated))
	}
	for i, row := range rows {
		var counters map[string]float64
		if err := json.Unmarshal(row.Counters, &counters); err != nil {
			t.Fatal(err)
		}
		var got []string // every counter that has a finding, and those that the page names
		for _, f := range row.Findings {
			got = append(got, fmt.Sprintf("%s=%v", f.Counter, counters[f.Counter]))
		}
		want := strings.Fields(stated[i][1])
		for _, c := range want {
			name, _, _ := strings.Cut(c, "=")
			got = append(got, fmt.Sprintf("%s=%v", name, counters[name]))
		}
		slices.Sort(got)
		slices.Sort(want)
		if got = slices.Compact(got); !slices.Equal(got, want) {
			t.Errorf("log %d, %s: got %v, the page says %v", i+1, row.Family, got, want)
		}
	}
	if out := fine(t, "causality", "docs/logs.md", "--timeline", "2"); !strings.Contains(out, "2990 ms apart") {
		t.Errorf("the clocks of the second log: got\n%s", out)
	}
}

// People cite the version that their files name, and look it up in the changelog.
func TestCitationAndChangelogHaveTheVersion(t *testing.T) {
	t.Chdir("../..")
	version := strings.TrimPrefix(trace.Program, "fence ")
	for name, want := range map[string]string{
		"CITATION.cff": "\nversion: " + version + "\n",
		"CHANGELOG.md": "\n## " + version + ", ",
	} {
		if !strings.Contains(stored(t, name), want) {
			t.Errorf("%s has no line %q", name, strings.TrimSpace(want))
		}
	}
}

// What is said to hold the rows of docs/systems.md exists: every test, and at least one claim for every pattern.
func TestSystemsAreHeldByWhatIsNamed(t *testing.T) {
	t.Chdir("../..")
	text, err := os.ReadFile("cmd/fence/testdata/systems.txt")
	if err != nil {
		t.Fatal(err)
	}
	var sources strings.Builder
	tests := []string{"data/claims.csv"}
	for _, pattern := range []string{"fencekit/*_test.go", "fencekit/*/*_test.go", "fencekit/*/*/*_test.go", "cmd/fence/*_test.go",
		"scripts/notebooks/*_test.go"} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}
		tests = append(tests, files...)
	}
	for _, f := range tests {
		b, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		sources.Write(b)
	}
	named := regexp.MustCompile("`(Test\\w+|[a-z_]+\\.[a-z_.*0-9]+)`").FindAllStringSubmatch(string(text), -1)
	if len(named) < 20 {
		t.Errorf("%d tests and claims named, want at least 20", len(named))
	}
	for _, m := range named {
		want := "\n" + strings.TrimSuffix(m[1], "*") // a claim stands at the start of its line
		if strings.HasPrefix(m[1], "Test") {
			want = "func " + m[1] + "("
		}
		if !strings.Contains(sources.String(), want) {
			t.Errorf("testdata/systems.txt names %s, which is not there", m[1])
		}
	}
}
