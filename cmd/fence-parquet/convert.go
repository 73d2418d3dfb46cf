package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/arrowio"
	"fence/fencekit/frame/parquetio"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
)

// conversion is one run of the program.
type conversion struct {
	a        *app
	from, to string
	sheet    bool
	quiet    bool
}

// endings are the forms that the end of a name tells.
var endings = map[string]string{".csv": "csv", ".tsv": "tsv", ".json": "json", ".ndjson": "json", ".jsonl": "json",
	".parquet": "parquet", ".arrow": "arrow", ".feather": "arrow"}

// The forms that are read and written.
var (
	readable = []string{"csv", "tsv", "json", "parquet", "arrow"}
	writable = []string{"csv", "json", "parquet", "arrow"}
)

// run reads IN and writes OUT, or shows the columns of IN.
func (c *conversion) run(args []string) error {
	from, err := form("IN", args[0], "from", c.from, readable)
	to := ""
	if len(args) == 2 {
		var bad error
		to, bad = form("OUT", args[1], "to", c.to, writable)
		err = errors.Join(err, bad)
	} else if c.to != "" {
		err = errors.Join(err, errors.New("to = "+c.to+": needs an output file OUT"))
	}
	if err != nil {
		return err
	}
	if to != "" && args[1] != "-" {
		// Beginning the output first makes the reader refuse it, before a large file is read in vain.
		early, _ := c.a.unfinished.CreateRegular(args[1]) // write reports any error
		defer early.Abort()
	}
	t, err := c.read(args[0], from)
	if err != nil {
		return fmt.Errorf("IN = %q: %w", args[0], err)
	}
	if err := c.a.ctx.Err(); err != nil {
		return err
	}
	for _, remark := range t.Remarks() {
		fmt.Fprintf(c.a.stderr, "fence-parquet: %s: %s\n", frame.Printable(args[0], false), remark)
	}
	if to == "" {
		return c.show(args[0], t)
	}
	return c.write(args[1], to, t)
}

// table is a frame and what is known of how it was made.
type table struct {
	frame.Frame
	origin origin
}

// form returns the form that a flag or else the end of a name tells.
func form(what, name, flag, value string, known []string) (string, error) {
	by := endings[strings.ToLower(filepath.Ext(name))]
	if flag == "from" {
		by = cmp.Or(by, textForm(name))
	}
	if value != "" {
		if !slices.Contains(known, value) {
			return "", fmt.Errorf("%s = %q: must be one of %s", flag, value, strings.Join(known, ", "))
		}
		if by != "" && by != value && name != "-" && flag == "to" {
			return "", fmt.Errorf("%s = %q: its extension means %s, but the format is %s", what, name, by, value)
		}
		return value, nil
	}
	if name == "-" || by == "" {
		return "", fmt.Errorf("%s = %q: cannot infer the format from the file name; end the name in %s, or choose a "+
			"format with --%s %s", what, name, endingsOf(known), flag, strings.Join(known, "|"))
	}
	if !slices.Contains(known, by) {
		return "", fmt.Errorf("%s = %q: its extension means %s, which cannot be written; the output formats are %s",
			what, name, by,
			strings.Join(known, ", "))
	}
	return by, nil
}

// textForm returns the form of a text file by its name, which may end in .gz, and "" for other files.
func textForm(name string) string {
	if by := endings[strings.ToLower(filepath.Ext(textfile.Unpacked(name)))]; by != "parquet" && by != "arrow" {
		return by
	}
	return ""
}

func endingsOf(forms []string) string {
	var list []string
	for ending, by := range endings {
		if slices.Contains(forms, by) && (by != "json" || ending == ".json" || slices.Contains(forms, "tsv")) {
			list = append(list, ending)
		}
	}
	slices.Sort(list)
	return strings.Join(list, ", ")
}

// read reads a table. The file beside one gives its types where its name tells that it is CSV or JSON.
func (c *conversion) read(name, form string) (table, error) {
	csv := frame.CSV{Sheet: c.sheet}
	if textForm(name) == form {
		readFile := csv.ReadFile
		if form == "json" {
			readFile = frame.ReadFile
		}
		f, err := readFile(name)
		if err != nil {
			return table{}, unread(err)
		}
		o, err := originBeside(name)
		return table{f, o}, err
	}
	in := c.a.stdin
	if name != "-" {
		file, err := infile.Open(name)
		if err != nil {
			return table{}, unread(err)
		}
		defer file.Close()
		in = file
	}
	var f frame.Frame
	var metadata map[string]string
	var err error
	switch form {
	case "csv":
		f, err = csv.Read(in)
	case "tsv":
		f, err = frame.CSV{Comma: '\t', Sheet: c.sheet}.Read(in)
	case "json":
		f, err = frame.ReadJSON(in)
	case "arrow":
		f, metadata, err = arrowio.ReadWith(in)
	default:
		f, metadata, err = readParquet(in)
	}
	if err != nil {
		return table{}, unread(err)
	}
	o, err := originIn(metadata)
	return table{f, o}, err
}

// readParquet reads a file in place, and anything that cannot be read at will as a whole.
func readParquet(in io.Reader) (frame.Frame, map[string]string, error) {
	if file, ok := in.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			return parquetio.ReadWith(file, info.Size())
		}
	}
	b, err := textfile.ReadAtMost(in, parquetio.MaxBytes, 0)
	if errors.Is(err, textfile.TooLong(parquetio.MaxBytes)) {
		err = fmt.Errorf("the input exceeds the limit of %d bytes", parquetio.MaxBytes)
	}
	if err != nil {
		return frame.Frame{}, nil, err
	}
	return parquetio.ReadWith(bytes.NewReader(b), int64(len(b)))
}

// unread leaves out the path of an error of the file system, which the caller names.
func unread(err error) error {
	if p, ok := errors.AsType[*fs.PathError](err); ok {
		return fmt.Errorf("cannot be read: %w", p.Err)
	}
	return err
}

// sizeOf says how large a table is.
func sizeOf(f frame.Frame) string {
	return frame.Counted(f.Rows(), "row") + " × " + frame.Counted(len(f.Columns()), "column")
}

// bytesOf says how large a file is, to two digits above 1,000 bytes.
func bytesOf(n int64) string {
	if n < 1000 {
		return frame.Counted(n, "byte")
	}
	x, units := float64(n)/1000, []string{"kB", "MB", "GB"}
	for len(units) > 1 && x >= 999.5 {
		x, units = x/1000, units[1:]
	}
	if x < 9.95 {
		return fmt.Sprintf("%.1f %s", x, units[0])
	}
	return frame.Grouped(int64(math.Round(x))) + " " + units[0]
}
