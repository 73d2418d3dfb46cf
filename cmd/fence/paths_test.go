package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

func TestNoResultNamesTheAuthorsFolder(t *testing.T) {
	testenv.Slow(t)
	home, results := t.TempDir(), t.TempDir() // both are named after this test
	chrony := string(frame.Must(os.ReadFile("../../data/clocks/drawn-tracking.log")))
	t.Chdir(home)
	WriteFile(t, "tracking.log", chrony+"a line that causes a remark\n")
	WriteFile(t, "p.csv", "# recorded: 600s\npause_ms\n4000\n9000\n")
	WriteFile(t, "doubtful.csv", "# recorded: 600s\npause_ms,other_ms\n4000,99000\n9000,1\n")
	MustRun(t, "lanes", "--seed", "7", "--pauses", filepath.Join(home, "p.csv"), "-o", "run.log")
	MustRun(t, "run", "checkout", "-o", "checkout.log")
	const some = "svg tex md csv"
	for i, c := range [][2]string{
		{"margin --trials 5 --pauses ~/p.csv", some + " png pdf eps json html txt"},
		{"grid --trials 5 --vary pause=file(~/p.csv),1s" + EssayPauseP, some},
		{"compare --sampling rare --trials 200 --pause=file(~/p.csv)", some},
		{"trials --trials 5 --pauses ~/p.csv", some},
		{"lanes --seed 7 --pauses ~/p.csv", "svg md"},
		{"costs locks --algorithms plain -n 2,3 --runs 2 --set pause=file(~/p.csv)", some},
		{"run locks/plain --set pause=file(~/p.csv)", some},
		{"advise --pauses ~/p.csv", some + " html"},
		{"advise --pauses ~/doubtful.csv", some + " html"},
		{"compare --trials 5 --pauses ~/doubtful.csv", some},
		{"advise --preset shedlock --section file(~/p.csv)", "tex md csv"},
		{"report --pauses ~/p.csv --wire file(~/p.csv) --work file(~/p.csv) --step file(~/p.csv)", "folder"},
		{"player --trials 5 --pauses ~/p.csv", "html"},
		{"player ~/run.log", "html"},
		{"lanes --story --pauses ~/p.csv", "svg"},
		{"explain --seed 7 --pauses ~/p.csv", "svg md"},
		{"drift --trials 5 --pauses ~/p.csv", some},
		{"audit ~/run.log", "svg tex md html"},
		{"causality ~/checkout.log", some},
		{"clock ~/checkout.log", some},
		{"clock ~/tracking.log", some},
	} {
		for format := range strings.FieldsSeq(c[1]) {
			line := fmt.Sprintf("%s -o '%s/%d.%s'", strings.ReplaceAll(c[0], "~", "'"+home+"'"), results, i, format)
			if r := Fence(Words(line)...); r.Code > cli.ExitFound {
				t.Errorf("%s: %s", line, r.Errors)
			}
		}
	}
	for _, found := range testenv.FilesWith(t, results, t.Name()) {
		t.Error(found)
	}
}
