package applog

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"sort"
	"strconv"

	"fence/internal/input/timestamp"
)

// File is one file of a log.
type File struct {
	Name string
	Host string // the actor of rows for which neither a column nor an envelope names one; may be ""
	io.Reader
}

// source holds the state of a file while it is read.
type source struct {
	File
	before, lines int   // how many lines the files before it have, and how many it has
	reversed      bool  // its newest rows came first
	flaw          error // of the first row that was skipped for one; it is the message if no row is left
	defaulting
	order timestamp.Order // of its numeric dates
}

// readFiles reads the files in the order of their names, so that the order in which they are given changes nothing.
func (r *reader) readFiles(files []File) error {
	for _, f := range files {
		r.files = append(r.files, &source{File: f, before: math.MaxInt})
	}
	slices.SortStableFunc(r.files, func(a, b *source) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Host, b.Host))
	})
	r.file = &source{}
	for _, f := range r.files {
		f.before = r.file.before + r.file.lines
		r.file, r.anyHost = f, r.anyHost || f.Host != ""
		if err := r.readFile(); err != nil && len(files) > 1 {
			return fmt.Errorf("%s: %w", f.Name, err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) readFile() error {
	first := len(r.log.Events)
	if err := r.readRows(r.file.Reader); err != nil {
		return err
	}
	if err := r.decideDefaults(true); err != nil {
		return err
	}
	if len(r.log.Events) == first {
		r.remarkOnFile("no row has a time, an actor and an event")
		return r.file.flaw
	}
	r.putOldestFirst(r.log.Events[first:])
	return nil
}

// globalLine converts a line number of the current file to one that counts through all files.
func (r *reader) globalLine(line int) int {
	r.file.lines = max(r.file.lines, line)
	return r.file.before + line
}

// fileOf returns the file that contains a line from globalLine.
func (r *reader) fileOf(line int) *source {
	return r.files[sort.Search(len(r.files), func(i int) bool { return r.files[i].before >= line })-1]
}

func (r *reader) place(line int) string {
	if len(r.files) == 1 {
		return "line " + strconv.Itoa(line)
	}
	f := r.fileOf(line)
	return fmt.Sprintf("%s: line %d", f.Name, line-f.before)
}

func (r *reader) remarkOnFile(text string) {
	if len(r.files) > 1 {
		text = r.file.Name + ": " + text
	}
	r.remark("%s", text)
}

// nameFiles gives each event its own file and line.
func (r *reader) nameFiles() {
	for i := 0; len(r.files) > 1 && i < len(r.log.Events); i++ {
		e := &r.log.Events[i]
		f := r.fileOf(e.Line)
		e.File, e.Line = f.Name, e.Line-f.before
	}
}
