package families_test

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// judge is a program that audits the logs that are its arguments, a line for each.
const judge = `package main

import (
	"fmt"
	"os"
	"strings"

	"ROOT/audit"
	_ "ROOT/ROOM"
	"ROOT/trace"
)

func main() {
	for _, text := range os.Args[1:] {
		l, _ := trace.Read(strings.NewReader(text))
		fmt.Println(audit.Of(l))
	}
}
`

// A program judges the logs of the manual as one with all families does, or names the import that it lacks.
func TestOneJudgeWhateverIsLinked(t *testing.T) {
	testenv.Slow(t)
	const fence = "```"
	var logs []string
	page := frame.Must(os.ReadFile("../../docs/reference/file-formats.md"))
	page = append(page, frame.Must(os.ReadFile("../../data/timelines.md"))...)
	for _, m := range regexp.MustCompile("(?ms)^"+fence+"timeline[^\n]*(\n.*?)^"+fence).FindAllSubmatch(page, -1) {
		logs = append(logs, string(m[0]), fence+"timeline"+string(m[1])+fence) // with its family, and without
	}
	root := strings.TrimSuffix(reflect.TypeFor[audit.Report]().PkgPath(), "/audit")
	for room, findsPhantom := range map[string]bool{"trace": false, "deadlock": true, "families": true} {
		file := filepath.Join(t.TempDir(), "main.go")
		if err := os.WriteFile(file, []byte(strings.NewReplacer("ROOT", root, "ROOM", room).Replace(judge)), 0o644); err != nil {
			t.Fatal(err)
		}
		out, err := testenv.Go(append([]string{"run", file}, logs...)...).CombinedOutput()
		lines := slices.Collect(strings.Lines(string(out)))
		if err != nil || len(lines) != len(logs) {
			t.Fatalf("%s: %v\n%s", room, err, out)
		}
		for i, text := range logs {
			want := fmt.Sprintln(audit.Of(frame.Must(trace.Read(strings.NewReader(text)))))
			lacks := strings.Contains(lines[i], `import _ "`+root+"/")
			if lines[i] != want && (!lacks || room == "families") {
				t.Errorf("%s:\n%s\ngot  %swant %s", room, text, lines[i], want)
			}
		}
		found, named := strings.Count(string(out), "phantom_deadlock=1 "), strings.Count(string(out), root+`/deadlock"`)
		if findsPhantom && (found != 2 || named != 0) || !findsPhantom && (found != 0 || named != 2) {
			t.Errorf("%s: the phantom deadlock is found %d times, and its package named %d times", room, found, named)
		}
	}
}

func TestEveryFamilyIsRegisteredOnce(t *testing.T) {
	before := audit.Families()
	for _, f := range families.All {
		if !slices.Contains(before, f.LogName()) {
			t.Errorf("%s does not register itself", f.Name)
		}
		f.Register()
	}
	if after := audit.Families(); !slices.Equal(after, before) || audit.About("lease") == "" {
		t.Errorf("after registering again: got %v, want %v, and the audit's own rules of leases", after, before)
	}
}
