package study

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/recordings"
	"fence/internal/input/filename"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
)

// isRecording reports whether the argument of [Read] has the form file(…), or names a log of pauses.
func isRecording(path string) bool {
	if filename.AsDist(path) == path {
		return true
	}
	first := filename.Expand(path)[0]
	if isRegularFile(first, ".csv", ".tsv", ".json", ".jsonl", ".ndjson") || !isRegularFile(first) {
		return false
	}
	file, err := infile.Open(first)
	if err != nil {
		return false
	}
	defer file.Close()
	kind, _ := recordings.Identify(file)
	return kind != ""
}

func readRecording(path string, parameters []string) Table {
	r, err := recordings.Load(path, recordings.Open, 0)
	checkArguments(err)
	if r.Remark != "" {
		say(unsaid([]string{r.Remark}))
	}
	t := From(withFileOrigin(fencekit.PauseTable(r), r.Name, parameters), parameters...)
	return t.from(filename.Expand(r.Name)...)
}

// isRegularFile reports whether a file can be read again, and has one of the endings if any are given.
func isRegularFile(path string, endings ...string) bool {
	ending := strings.ToLower(filepath.Ext(textfile.Unpacked(path)))
	info, err := os.Stat(path)
	return (endings == nil || slices.Contains(endings, ending)) && err == nil && info.Mode().IsRegular()
}
