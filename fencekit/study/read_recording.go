package study

import (
	"fence/fencekit"
	"fence/fencekit/recordings"
	"fence/internal/input/filename"
	"fence/internal/input/infile"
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
	return From(withFileOrigin(fencekit.PauseTable(r), r.Name, parameters), parameters...)
}
