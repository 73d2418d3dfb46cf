package teachcmd

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/cmd/fence/internal/worksheet"
	"fence/fencekit/frame"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

// wantsClass reports whether the arguments or the format ask for a table of marks.
func (x *explainer) wantsClass(args []string) bool {
	if x.Given("variant") {
		return false
	}
	family, _ := runinput.FamilyNamed(args[0])
	format := cmp.Or(x.o.Format(), cli.FormatOf(x.o.Flags().File))
	return len(args) > 1 || family == nil && (isFolder(args[0]) || format == "csv" || format == "json")
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// markClass marks the sheets in some files and folders, and writes a row for each.
func (x *explainer) markClass(args []string) error {
	if given := cmdline.Given(x.cmd.Flags(), "print", "question", "stamps"); given != nil {
		return fmt.Errorf("--%s applies to one algorithm or file, not to a table of marks", given[0])
	}
	files, err := x.submissions(args)
	if err != nil {
		return err
	}
	var class worksheet.Class
	for _, file := range files {
		marks, err := x.markFile(file)
		if x.a.Ctx.Err() != nil {
			return x.a.Ctx.Err()
		}
		class = append(class, worksheet.Submission{File: file, Marks: marks, Err: err})
	}
	if sliceutil.Count(class, func(s worksheet.Submission) bool { return s.Marks != nil }) == 0 {
		return fmt.Errorf("%s: %w; none of these files is a sheet; to explain a lesson, "+
			"give one file and an output format other than CSV or JSON", class[0].File, class[0].Err)
	}
	f, err := class.Frame()
	if err != nil {
		return err
	}
	if err := x.o.WriteRows(views.Origin{}, f, func(frame.Frame) *document.Table { return class.Table() }); err != nil {
		return err
	}
	if !render.ShowsNotes(x.o) {
		x.a.RemarkEach(append([]string{class.Summary()}, class.Notes()...))
	}
	return render.Found(x.o, true, len(class)-class.AllRight(), nil)
}

// submissions returns the named files, and those in and below the named folders.
func (x *explainer) submissions(args []string) (files []string, err error) {
	for _, name := range args {
		if _, err := os.Stat(name); os.IsNotExist(err) && name != "-" {
			return nil, fmt.Errorf("%s: there is no such file; explain takes one algorithm or lesson file, "+
				"or several answer sheets to mark", name)
		}
		if !isFolder(name) {
			if len(args) == 1 || !worksheet.IsMarks(textOfFile(name)) {
				files = append(files, name)
			}
			continue
		}
		// The final separator makes WalkDir follow a link to a folder.
		root := filepath.Clean(name) + string(filepath.Separator)
		err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
			isHidden := err == nil && path != root && (entry.Name()[0] == '.' || entry.Name() == "__MACOSX")
			switch {
			case isHidden && entry.IsDir():
				return filepath.SkipDir
			case err == nil && !isHidden && x.isSubmission(path):
				files = append(files, path)
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	if files == nil {
		return nil, fmt.Errorf("%s: the folder has no sheets to mark", args[0])
	}
	return sliceutil.Distinct(files), nil
}

// isSubmission reports whether a file in a folder may be a student's. A table of marks from an earlier run is not.
func (x *explainer) isSubmission(path string) bool {
	info, err := os.Stat(path)
	if err != nil {
		return true // its row says why it cannot be read
	}
	output, err := os.Stat(x.o.Flags().File)
	isOutput := err == nil && os.SameFile(info, output)
	return info.Mode().IsRegular() && !isOutput &&
		!cli.IsMetaFile(strings.TrimSuffix(path, views.MetaSuffix)+views.MetaSuffix) &&
		!worksheet.IsMarks(textOfFile(path))
}

// textOfFile returns the text of a regular file, or nil if it cannot be read. It does not record the file as an input.
func textOfFile(name string) []byte {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	file, err := infile.Inspect(name)
	if err != nil {
		return nil
	}
	defer file.Close()
	text, _ := textfile.ReadAll(file, runinput.MaxDocument)
	return text
}

func (x *explainer) markFile(name string) (*worksheet.Marks, error) {
	file, err := x.a.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := textfile.ReadAll(file, runinput.MaxDocument)
	if _, ok := errors.AsType[textfile.NotText](err); ok {
		return nil, errors.New("it is not plain text; a sheet must be saved as text in UTF-8, not as a document or PDF")
	}
	if err != nil {
		return nil, err
	}
	if !worksheet.IsFile(text) {
		return nil, errors.New(`it is not a sheet; a sheet must have the lines "variant:" and "answers:"`)
	}
	return worksheet.Mark(x.a.Ctx, text)
}
