package study

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/locks"
	"fence/internal/testenv"
)

func TestNoFileNamesTheAuthorsFolder(t *testing.T) {
	testenv.Slow(t)
	ownCache(t)
	// Both files have the same name, in folders that are named after this test.
	slow, _ := recording(t, "p (1).csv", "100s")
	fast, _ := recording(t, "p (1).csv", "10s")
	a, b := `file("`+slow+`",pause_ms)`, `file("`+fast+`",pause_ms)`
	sweep := func(more ...string) Table { return Sweep(append(more, "lease=3s,5s", "trials=5", "postures=check")...) }
	one, other, both := sweep("pause="+a), sweep("pause="+b), sweep("pause="+a+","+b, "versus=pause:"+a)
	joined := Concat("", one, other)
	family := SweepFamily(&locks.Family, "algorithm=plain", "n=2", "runs=1", "pause="+a+",1s")

	var stored bytes.Buffer // as between the cells of a notebook
	var later Table
	if err := errors.Join(gob.NewEncoder(&stored).Encode(both), gob.NewDecoder(&stored).Decode(&later)); err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	for i, table := range []Table{one, both, joined, family, both.Where("pause", a), joined.Parameters(),
		both.Select("abort_pct").Across("pause")} {
		for format := range strings.FieldsSeq("csv json tex md html txt") {
			table.Save(fmt.Sprintf("table%d.%s", i, format))
		}
	}
	curve := func(t Table) Figure { return t.Plot("lease", "abort_pct") }
	for i, figure := range []Figure{curve(one), curve(joined).By("pause"), curve(both).Facet("pause"),
		both.Bars("pause", "work_destroyed_diff"), both.Heatmap("lease", "pause", "abort_pct"),
		Row(curve(one), curve(other)), later.Where("lease", "3s").Where("pause", b).Lanes(1),
		family.Where("pause", a).Lanes(1)} {
		for format := range strings.FieldsSeq("svg pdf png eps") {
			figure.Save(fmt.Sprintf("figure%d.%s", i, format))
		}
	}
	for _, found := range testenv.FilesWith(t, ".", t.Name()) {
		t.Error(found)
	}
	if n := Read("table2.csv").combinations("pause"); n != 2 {
		t.Errorf("the two recordings have %d names", n)
	}
}

func TestAnAbsoluteAndARelativePathKeepDistinctNames(t *testing.T) {
	ownCache(t)
	far, _ := recording(t, "p.csv", "100s")
	near, _ := recording(t, "p.csv", "10s")
	t.Chdir(filepath.Dir(near))
	Sweep("pause=file(p.csv),file("+far+")", "trials=2").Save("t.csv")
	if n := Read("t.csv").combinations("pause"); n != 2 {
		t.Errorf("the two recordings have %d names", n)
	}
}
