package leasereport

import (
	"io/fs"
	"os"
	"slices"
	"testing"
	"testing/fstest"

	"fence/internal/outfile"
)

func TestOnlyTheListedFilesOfAnEarlierReportAreRemoved(t *testing.T) {
	dir := t.TempDir()
	earlier := fstest.MapFS{
		originsFile: {Data: []byte(`[{"table": "claims"}, {"figure": "race"}, {"table": "mine/notes"}]`)},
	}
	for _, name := range []string{"claims.md", "claims.csv", "claims.csv.meta.json", "claims.tex", "published.csv",
		"mine/notes.md", "figures/race.png", "figures/race.txt"} {
		earlier[name] = &fstest.MapFile{Data: []byte("text without a checksum")}
	}
	if err := os.CopyFS(dir, earlier); err != nil {
		t.Fatal(err)
	}
	folder, err := outfile.CreateFolder(dir)
	if err != nil {
		t.Fatal(err)
	}
	outdateEarlierReport(folder)
	if err := folder.Commit(); err != nil {
		t.Fatal(err)
	}
	var left []string
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			left = append(left, name)
		}
		return err
	})
	want := []string{"claims.tex", "figures/race.txt", "mine/notes.md", "published.csv", originsFile}
	if err != nil || !slices.Equal(left, want) {
		t.Errorf("got %q, %v; want %q", left, err, want)
	}
}
