package study

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/sweepspec"
	"fence/internal/input/infile"
	"fence/internal/sliceutil"
)

// filesOf returns the files that some tables were read from.
func filesOf(tables ...Table) (paths []string) {
	for _, t := range tables {
		paths = appendNew(paths, t.files)
	}
	return paths
}

// from records that the table was read from some files.
func (t Table) from(paths ...string) Table {
	t.files = sliceutil.Map(paths, func(path string) string { return must(filepath.Abs(path)) })
	return t
}

// checkSources refuses to replace a file that the table was made from, unless the table has all its data.
func (t Table) checkSources(paths []string) {
	for _, path := range paths {
		if t.isMadeFrom(path) && !t.hasDataOf(path) {
			fail("Save: the table was made from %s, and does not have all its rows and columns; choose another name",
				filepath.ToSlash(path))
		}
	}
}

// isMadeFrom reports whether Read has read a file for the table, or a sweep has drawn from the same contents.
func (t Table) isMadeFrom(path string) bool {
	target, err := os.Stat(path)
	if err != nil || target.Size() == 0 {
		return false
	}
	for _, file := range t.files {
		if source, err := os.Stat(file); err == nil && os.SameFile(source, target) {
			return true
		}
	}
	var inputs []sweepspec.Input
	for _, o := range t.origins() {
		inputs = append(inputs, o.inputs()...)
	}
	if inputs == nil {
		return false
	}
	digest, _ := infile.Sum(path)
	own := sweepspec.NewInput(path, digest)
	return slices.ContainsFunc(inputs, func(in sweepspec.Input) bool {
		return in.SHA256 == own.SHA256 && filepath.Base(in.Name) == filepath.Base(own.Name)
	})
}

// hasDataOf reports whether the table has every row and column of a data file. A column that Derive has made again may
// have other values.
func (t Table) hasDataOf(path string) bool {
	if !slices.Contains([]string{".csv", ".tsv", ".json", ".jsonl", ".ndjson"}, strings.ToLower(filepath.Ext(path))) {
		return false
	}
	if _, err := frame.ReadFile(path); err != nil && strings.EqualFold(filepath.Ext(path), ".json") {
		return false // it is no list of flat rows, so it may hold more than the table
	}
	stored, _, err := readFile(path)
	if err != nil || slices.ContainsFunc(stored.f.Columns(), func(name string) bool { return !t.f.Has(name) }) {
		return false
	}
	names := sliceutil.Where(stored.f.Columns(), func(name string) bool {
		stem, _ := cutLimit(name)
		return !t.isDerived(name) && !t.isDerived(stem)
	})
	if names == nil {
		return t.Len() >= stored.Len()
	}
	both, err := frame.Concat(must(stored.f.Select(names...)), must(t.f.Select(names...)))
	if err != nil {
		return false
	}
	groups := must(both.GroupBy(names...))
	for i := range groups.Len() {
		rows := groups.Rows(i)
		if old, _ := slices.BinarySearch(rows, stored.Len()); 2*old > len(rows) {
			return false
		}
	}
	return true
}
