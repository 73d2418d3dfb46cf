package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/trace"
)

// People cite the version that their files name, and look it up in the changelog.
func TestCitationAndChangelogHaveTheVersion(t *testing.T) {
	t.Chdir("../..")
	version := strings.TrimPrefix(trace.Program, "fence ")
	for name, want := range map[string]string{
		"CITATION.cff": "\nversion: " + version + "\n",
		"CHANGELOG.md": "\n## " + version + ", ",
	} {
		if !strings.Contains(ReadFile(t, name), want) {
			t.Errorf("%s has no line %q", name, strings.TrimSpace(want))
		}
	}
}

// Every test that is cited for a row of testdata/systems.md exists, and every cited pattern matches a claim.
func TestSystemsAreHeldByWhatIsNamed(t *testing.T) {
	t.Chdir("../..")
	text, err := os.ReadFile("cmd/fence/testdata/systems.txt")
	if err != nil {
		t.Fatal(err)
	}
	var sources strings.Builder
	tests := []string{"data/claims.csv"}
	for _, pattern := range []string{"fencekit/*_test.go", "fencekit/*/*_test.go", "fencekit/*/*/*_test.go", "cmd/fence/*_test.go",
		"cmd/fence/internal/*/*_test.go", "scripts/notebooks/*_test.go"} {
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
