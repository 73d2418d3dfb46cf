package logcmd_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	. "fence/cmd/fence/internal/clitest"
	"fence/data"
	"fence/fencekit/frame"
	"fence/fencekit/logfile"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// The table of known programs is generated from the pattern files; -update writes it.
func TestKnownProgramsAreInTheManual(t *testing.T) {
	const page, begin, end = "../../../../docs/reference/audits.md", "-run KnownPrograms -update -->\n", "<!-- end -->"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(text), begin)
	_, after, found := strings.Cut(rest, end)
	if !found {
		t.Fatalf("%s lacks the marks around its table", page)
	}
	table := "\n| program | reads | never logs |\n|---|---|---|\n"
	names, _ := fs.Glob(data.Patterns, "patterns/*.yaml")
	for _, name := range names {
		table += programRow(t, name)
	}
	want := before + begin + table + "\n" + end + after
	if *golden.Update {
		if err := os.WriteFile(page, []byte(want), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if want != string(text) {
		t.Errorf("%s is out of date; run go test ./cmd/fence/internal/logcmd -run KnownPrograms -update", page)
	}
}

// programRow describes a program by the first comment and the keys of its pattern file.
func programRow(t *testing.T, name string) string {
	text, _ := data.Patterns.ReadFile(name)
	var p struct {
		Program   string
		Secondary bool
		NeverLogs string `yaml:"never logs"`
	}
	if err := yaml.Unmarshal(text, &p); err != nil {
		t.Fatal(err)
	}
	comment, _, _ := strings.Cut(string(text), "\nprogram: ")
	comment = strings.Join(strings.Fields(strings.ReplaceAll(comment, "# ", "")), " ")
	program := fmt.Sprintf("[%s](../../data/%s)", p.Program, name)
	if p.Secondary {
		program += ", secondary"
	}
	return fmt.Sprintf("| %s | %s | %s |\n", program, comment, p.NeverLogs)
}

func TestLossOfOneHostFitsOnAScreen(t *testing.T) {
	testenv.Slow(t)
	folders, _ := filepath.Glob("../../../../fencekit/leaders/testdata/losses/*")
	for _, folder := range append(folders, "../../../../data/losses/zookeeper-gc") {
		files, _ := filepath.Glob(folder + "/*")
		host, _, _ := strings.Cut(filepath.Base(files[0]), ".")
		files, _ = filepath.Glob(folder + "/" + host + ".*")
		out := MustRun(t, append([]string{"audit", "--strict=false"}, files...)...)
		n := strings.Count(out, "\n")
		if n > 30 || strings.Contains(out, "kubectl") || skipsFile(t, files) {
			t.Errorf("%s: %d lines; want at most 30, no kubectl and no skipped file:\n%s", folder, n, out)
		}
	}
}

// skipsFile reports whether a file was left out of an election's log.
func skipsFile(t *testing.T, files []string) bool {
	var extra struct{ Elections struct{ Skipped []string } }
	if err := json.Unmarshal(frame.Must(logfile.ReadAll(files...)).Header.Extra, &extra); err != nil {
		t.Fatal(err)
	}
	return extra.Elections.Skipped != nil
}
