// Package report builds the reports that the fence command prints.
//
// [Audit] reports on a log, [Leaders] on the logs of a leader election, [Advice] on the choice of a lease, and
// [Experiment] on the published experiment. A [Report] can be written as text, Markdown, HTML or LaTeX, or shown in a
// notebook with nb.Show. The usual path from a file to a report is:
//
//	file → package logfile → package audit → package report
//
// Reports are for people, and their wording and layout may change. Programs should read the JSON of an audit, or the
// frames of packages audit, renewal and fencekit.
package report

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"io"
	"log"
	"path/filepath"
	"strings"

	"fence/fencekit"
	"fence/fencekit/claims"
	_ "fence/fencekit/families" // so that a program which reports an audit has every rule, as the command has
	"fence/internal/outfile"
	"fence/internal/usererr"
	"fence/report/document"
	"fence/report/leasereport"
)

// Report is a result in words, tables and figures.
type Report struct {
	Title   string // of its page
	Command string // makes it again; it is shown if it is there
	Width   int    // of text, in characters; 0 is 120, which is also the most
	All     bool   // text has everything, and not only the answer with what shows it
	Case    int    // of an audit, the number of the case that HTML draws and opens; 0 is the worst

	compose func(r *Report, format string) (*document.Document, error)
	json    func(*bufio.Writer) error // nil where there is none
	files   *leasereport.Report       // nil for a report that is one file
}

// Experiment runs the published experiment, or the same on other parameters: those of e, with its seed, workers and
// progress. Each table has its own trials and postures, and the model is always the built-in one: e.Parts is ignored.
// Saved, the report is a folder with two pages, every table and every figure.
func Experiment(ctx context.Context, e fencekit.Experiment) (*Report, error) {
	if err := fencekit.CheckFaults(&e); err != nil {
		return nil, err
	}
	options := claims.Options{Seed: e.FirstSeed(), SeedIsFirst: true, Workers: e.Workers, Progress: e.Progress}
	made, err := leasereport.Run(ctx, e, leasereport.Options{Options: options})
	if err != nil {
		return nil, err
	}
	return &Report{Title: made.Page.Title, files: made, compose: func(r *Report, format string) (*document.Document, error) {
		if format == "txt" && !r.All {
			return made.Brief, nil
		}
		return &document.Document{Title: r.Title, Command: r.Command, Parts: made.Page.Parts}, nil
	}}, nil
}

// Write writes the report as txt, md, html or tex, and an audit also as json. HTML is one file with its pictures within.
// Markdown and LaTeX have no pictures.
func (r *Report) Write(w io.Writer, format string) error {
	if format == "json" && r.json != nil {
		b := bufio.NewWriterSize(w, 1<<16)
		return cmp.Or(r.json(b), b.Flush())
	}
	d, err := r.compose(r, format)
	if err != nil {
		return err
	}
	return d.Write(w, format, document.Screen{Width: r.Width, Terminal: true})
}

// Bytes returns what Write writes, but as html only the part of a page that a notebook shows.
func (r *Report) Bytes(format string) ([]byte, error) {
	var b bytes.Buffer
	if format != "html" {
		err := r.Write(&b, format)
		return b.Bytes(), err
	}
	d, err := r.compose(r, format)
	if err == nil {
		err = d.Write(&b, "cell", document.Screen{})
	}
	return b.Bytes(), err
}

// String returns the report as text.
func (r *Report) String() string {
	text, _ := r.Bytes("txt") // only pictures and tables of LaTeX can fail
	return string(text)
}

// Save writes a file, whole or not at all, in the format that its name ends in. Of [Experiment], a name without an ending
// is that of a folder for all its files.
func (r *Report) Save(name string) error {
	format := strings.TrimPrefix(strings.ToLower(filepath.Ext(name)), ".")
	if format == "" && r.files != nil {
		folder, err := outfile.CreateFolder(name)
		if err != nil {
			return err
		}
		defer folder.Abort()
		r.files.Page.Title, r.files.Page.Command = r.Title, r.Command
		if err := r.files.Save(context.Background(), folder); err != nil {
			return err
		}
		for _, remark := range r.files.Remarks {
			log.Printf("report: %s", remark)
		}
		return nil
	}
	file, err := outfile.Create(name)
	if err != nil {
		return err
	}
	defer file.Abort()
	if err := r.Write(file, format); err != nil {
		return usererr.Op("report").Errorf("%s: %w", name, err)
	}
	return file.Commit()
}
