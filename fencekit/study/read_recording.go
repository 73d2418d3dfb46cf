package study

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/internal/durationtable"
	"fence/fencekit/recordings"
	"fence/internal/input/filename"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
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
	r, header, err := recordings.LoadWithHeader(path, recordings.Open)
	checkArguments(err)
	if r.Remark != "" {
		say(unsaid([]string{r.Remark}))
	}
	pauses := fencekit.PauseTable(r)
	header.HostColumn, header.StartColumn = "", ""
	for _, name := range pauses.Columns() {
		switch name {
		case "host":
			header.HostColumn = name
		case "time", "time_s":
			header.StartColumn = name
		}
	}
	t := From(withFileOrigin(pauses, r.Name, parameters), parameters...)
	return t.from(filename.Expand(r.Name)...).ofRecording(header)
}

// withStatedLength records the length of a table whose file states one in its comments.
func (t Table) withStatedLength(path string) Table {
	if !isRegularFile(path, ".csv", ".tsv", ".txt") || !durationtable.HasHeader(beginningOf(path)) {
		return t
	}
	_, header, err := recordings.LoadWithHeader(durationtable.FileText(path, ""), recordings.Open)
	if err != nil { // it is still a table, and a sweep of the file reports the error
		return t
	}
	return t.ofRecording(header)
}

// beginningOf returns the first text of a file, or "" if it cannot be read.
func beginningOf(path string) string {
	file, err := infile.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()
	text, err := textfile.Decode(file)
	if err != nil {
		return ""
	}
	beginning, _ := io.ReadAll(io.LimitReader(text, 64<<10)) // the caller reads the file again
	return string(beginning)
}

// logName matches names such as gc.log, gc.log.0, gc-log and stderr.
var logName = lazyregexp.New(`(?i)^[^.]+$|\.(?:h?log|out|err)(?:[._-]\d[\w.-]*)?$`)

// checkIsNoLog ends the cell with the reason why a file that is no recording cannot be read, if that is not its
// extension.
func checkIsNoLog(path string) {
	_, err := os.Stat(path)
	isLog := logName.MatchString(filepath.Base(textfile.Unpacked(path)))
	switch {
	case errors.Is(err, fs.ErrNotExist) && strings.HasPrefix(path, "~"):
		fail("read file %q: %w; only a shell expands ~, so write the whole path", path, errors.Unwrap(err))
	case err != nil:
		fail("read file %q: %w", path, errors.Unwrap(err))
	case !isLog || !isRegularFile(path):
		return
	}
	file, err := infile.Open(path)
	checkArguments(err)
	file.Close()
	if strings.TrimSpace(beginningOf(path)) == "" {
		fail("read file %q: the file is empty", path)
	}
	fail("read file %q: no line shows a pause in a known log format; record a JVM with -Xlog:gc*,safepoint, "+
		"or Go with GODEBUG=gctrace=1. If it is a table, end its name in .csv", path)
}

// isRegularFile reports whether a file can be read again, and has one of the endings if any are given.
func isRegularFile(path string, endings ...string) bool {
	ending := strings.ToLower(filepath.Ext(textfile.Unpacked(path)))
	info, err := os.Stat(path)
	return (endings == nil || slices.Contains(endings, ending)) && err == nil && info.Mode().IsRegular()
}
