package leasereport

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"path/filepath"
	"runtime"
	"slices"
	"sync"

	"fence/internal/description"
	"fence/internal/input/filename"
	"fence/internal/jsonio"
	"fence/internal/outfile"
	"fence/report/document"
	"fence/report/views"
)

// figureFolder is where a report has its pictures.
const figureFolder = "figures/"

// originsFile lists the tables and figures of a report.
const originsFile = "report" + views.MetaSuffix

// The formats of a table's data, and of a figure.
var (
	dataFormats   = []string{"csv", "json"}
	figureFormats = []string{"png", "svg", "txt"}
)

// Save writes every table in three formats, every figure in two with its text, the two pages, and the origins of all of
// them. It then commits the folder, and removes the tables and figures that only an earlier report in it had.
func (r *Report) Save(ctx context.Context, folder *outfile.Folder) error {
	page := *r.Page
	page.Folder = figureFolder
	for i, made := range r.origins {
		r.origins[i].Origin = made.WithCommand(page.Command, r.opt.Inputs)
	}
	files := map[string]func() ([]byte, error){
		"report.md": renderAs(&page, "md"), "index.html": func() ([]byte, error) { return r.index(ctx, &page) },
		originsFile: func() ([]byte, error) {
			b, err := jsonio.MarshalIndent(r.origins, "", "  ")
			return []byte(filename.RecordedIn(string(b)) + "\n"), err
		},
	}
	for _, t := range r.tables {
		t.shown.Command = page.Command
		files[t.name+".md"] = renderAs(document.Of(&t.shown), "md")
		for _, format := range dataFormats {
			files[t.name+"."+format] = func() ([]byte, error) { return t.rows.Bytes(format) }
			files[t.name+"."+format+views.MetaSuffix] = func() ([]byte, error) {
				return t.from.WithCommand(page.Command, r.opt.Inputs).File(t.rows.Schema())
			}
		}
	}
	for _, part := range page.Parts {
		if f, ok := part.(document.Figure); ok {
			f.Origin.Command = page.Command
			for _, format := range figureFormats {
				files[figureFolder+f.Name+"."+format] = func() ([]byte, error) { return f.Bytes(format) }
			}
		}
	}
	names := slices.Sorted(maps.Keys(files))
	contents := make([][]byte, len(names))
	err := inParallel(ctx, len(names), func(i int) (err error) { // drawing takes most of the time
		contents[i], err = files[names[i]]()
		return err
	})
	if err != nil {
		return err
	}
	r.Remarks, err = writeFiles(folder, names, contents)
	if err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	outdateEarlierReport(folder)
	return folder.Commit()
}

// outdateEarlierReport marks the files of the report that the folder has now. Only its own list shows that a file is
// not the user's, so without a readable list nothing is marked.
func outdateEarlierReport(folder *outfile.Folder) {
	list, err := folder.ReadFile(originsFile)
	var parts []struct {
		Table  string `json:"table"`
		Figure string `json:"figure"`
	}
	if err != nil || jsonio.Unmarshal(list, &parts) != nil {
		return
	}
	for _, part := range parts {
		if isPlainName(part.Table) {
			folder.Outdate(part.Table + ".md")
			for _, format := range dataFormats {
				folder.Outdate(part.Table + "." + format)
				folder.Outdate(part.Table + "." + format + views.MetaSuffix)
			}
		}
		if isPlainName(part.Figure) {
			outdateFigure(folder, part.Figure)
		}
	}
}

// outdateFigure marks the files of a figure, except a description that the user may have edited.
func outdateFigure(folder *outfile.Folder, figure string) {
	for _, format := range figureFormats {
		name := figureFolder + figure + "." + format
		if format == "txt" {
			stored, err := folder.ReadFile(name)
			if err != nil || description.IsEdited(stored) {
				continue
			}
		}
		folder.Outdate(name)
	}
}

// isPlainName reports whether a name is not empty, and has no folder in it.
func isPlainName(name string) bool { return filepath.Base(name) == name }

// inParallel calls a function with each index below n, on all cores, and returns the first error.
func inParallel(ctx context.Context, n int, do func(i int) error) error {
	errs := make([]error, n)
	var group sync.WaitGroup
	free := make(chan bool, runtime.GOMAXPROCS(0))
	for i := range n {
		free <- true
		group.Go(func() {
			errs[i] = ctx.Err()
			if errs[i] == nil {
				errs[i] = do(i)
			}
			<-free
		})
	}
	group.Wait()
	return cmp.Or(errs...)
}

func renderAs(d *document.Document, format string) func() ([]byte, error) {
	return func() ([]byte, error) {
		var b bytes.Buffer
		err := d.Write(&b, format, document.Screen{})
		return b.Bytes(), err
	}
}
