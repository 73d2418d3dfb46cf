package leasereport

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"runtime"
	"slices"
	"sync"

	"fence/internal/input/filename"
	"fence/internal/jsonio"
	"fence/internal/outfile"
	"fence/report/document"
	"fence/report/views"
)

// figureFolder is where a report has its pictures.
const figureFolder = "figures/"

// Save writes every table in three formats, every figure in two with its text, the two pages, and the origins of all of
// them. It then commits the folder.
func (r *Report) Save(ctx context.Context, folder *outfile.Folder) error {
	page := *r.Page
	page.Folder = figureFolder
	for i, made := range r.origins {
		r.origins[i].Origin = made.WithCommand(page.Command, r.opt.Inputs)
	}
	files := map[string]func() ([]byte, error){
		"report.md": renderAs(&page, "md"), "index.html": func() ([]byte, error) { return r.index(ctx, &page) },
		"report" + views.MetaSuffix: func() ([]byte, error) {
			b, err := jsonio.MarshalIndent(r.origins, "", "  ")
			return []byte(filename.RecordedIn(string(b)) + "\n"), err
		},
	}
	for _, t := range r.tables {
		t.shown.Command = page.Command
		files[t.name+".md"] = renderAs(document.Of(&t.shown), "md")
		for _, format := range []string{"csv", "json"} {
			files[t.name+"."+format] = func() ([]byte, error) { return t.rows.Bytes(format) }
			files[t.name+"."+format+views.MetaSuffix] = func() ([]byte, error) {
				return t.from.WithCommand(page.Command, r.opt.Inputs).File(t.rows.Schema())
			}
		}
	}
	for _, part := range page.Parts {
		if f, ok := part.(document.Figure); ok {
			f.Origin.Command = page.Command
			for _, format := range []string{"png", "svg", "txt"} {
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
	return folder.Commit()
}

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
