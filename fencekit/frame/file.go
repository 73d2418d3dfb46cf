package frame

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"fence/internal/input/infile"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/outfile"
	"fence/internal/usererr"
)

// sidecarEnding is what the name of the file beside a file adds to its name.
const sidecarEnding = ".meta.json"

// sidecar is the file beside a file of results. Other keys say what made the results.
type sidecar struct {
	Frame *Schema `json:"frame"`
}

// readEndings are the endings that readerOf knows.
var readEndings = []string{".csv", ".json", ".jsonl", ".ndjson", ".tsv"}

// fileReader reads a table from the content of a file. The schema is that of the sidecar, or nil.
type fileReader func(r io.Reader, schema *Schema) (Frame, error)

// readerOf returns what reads the files of an ending, nil for none. It is no map in a variable, since the linker keeps
// what such a map holds in every program, whether it reads files or not.
func readerOf(ending string, isSheet bool) fileReader {
	switch ending {
	case ".csv":
		return CSV{Sheet: isSheet}.read
	case ".tsv":
		return CSV{Comma: '\t', Sheet: isSheet}.read
	case ".json", ".jsonl", ".ndjson":
		return JSON{Sheet: isSheet}.read
	case ".txt", ".dat", ".tab", ".xlsx", ".xls", ".ods": // the reader says what to do with a workbook
		if isSheet {
			return CSV{Sheet: true}.read
		}
	}
	return nil
}

// writeEndings are the endings that WriteFile knows.
var writeEndings = []string{".csv", ".html", ".json", ".jsonl", ".md", ".ndjson", ".tex", ".tsv", ".txt"}

// unknownEnding says that a name does not tell a format, and who knows those that this package leaves to others.
func unknownEnding(what, path string, known []string) error {
	switch ending(path) {
	case ".parquet":
		return errors.New("to use Parquet files, import package frame/parquetio or run fence-parquet")
	case ".arrow", ".arrows", ".feather":
		return errors.New("to use Arrow files, import package frame/arrowio or run fence-parquet")
	}
	return fmt.Errorf("unknown file extension: files that can be %s end in %s", what,
		strings.Join(known, ", "))
}

// ReadFile reads a table from a file. The extension selects the format: .csv, .tsv (tab-separated), .json, .ndjson or
// .jsonl, each optionally followed by .gz.
//
// The caption, kinds and Meta are taken from the sidecar file, path + ".meta.json", if it exists and has a schema under
// the key "frame". [Frame.WriteFile] and the command line write such files. A schema line written by
// [Frame.WriteTypedCSV] takes precedence. A CSV file that no longer fits its sidecar file is read as a spreadsheet's
// export, with a remark. The columns that kept their names keep their kinds and Meta, except for units.
//
// ReadFile uses the default options; to set others, call [CSV.ReadFile] or [JSON.ReadFile]. Errors include the path,
// and wrap a [ParseError] if the content is malformed.
func ReadFile(path string) (Frame, error) { return readByEnding(path, false) }

// ReadSheet is like [ReadFile], but with the option Sheet of [CSV] and [JSON]. It also reads .txt, .dat and .tab files.
func ReadSheet(path string) (Frame, error) { return readByEnding(path, true) }

func readByEnding(path string, isSheet bool) (Frame, error) {
	read := readerOf(ending(textfile.Unpacked(path)), isSheet)
	if read == nil {
		return Frame{}, onFile("read", path).Errorf("%w", unknownEnding("read", path, readEndings))
	}
	return readFile(path, read)
}

// ReadFile is like [CSV.Read], but reads a file and uses its sidecar file as the function [ReadFile] does. The file may
// have any extension. For a .tsv file, Comma defaults to a tab.
func (o CSV) ReadFile(path string) (Frame, error) {
	if o.Comma == 0 && ending(textfile.Unpacked(path)) == ".tsv" {
		o.Comma = '\t'
	}
	return readFile(path, o.read)
}

// ReadFile is like [JSON.Read], but reads a file and uses its sidecar file as the function [ReadFile] does. The file
// may have any extension.
func (o JSON) ReadFile(path string) (Frame, error) { return readFile(path, o.read) }

func onFile(doing, path string) usererr.Op { return pkg.In(fmt.Sprintf("%s file %q", doing, path)) }

// readFile reads a file with the one beside it.
func readFile(path string, read fileReader) (Frame, error) {
	f, err := openFile(path, read)
	if err != nil {
		return Frame{}, onFile("read", path).Errorf("%w", cause(err))
	}
	return f, nil
}

func openFile(path string, read fileReader) (Frame, error) {
	file, err := infile.Open(path)
	if err != nil {
		return Frame{}, err
	}
	defer file.Close()
	beside := textfile.Beside(path, sidecarEnding)
	schema, isEmpty, err := readSidecar(beside)
	if err != nil {
		return Frame{}, fmt.Errorf("schema file %q: %w (%s)", beside, cause(err), withoutSidecar)
	}
	f, err := read(file, schema)
	if err != nil && schema != nil && readsAlone(file, read) {
		return Frame{}, fmt.Errorf("%w (the schema comes from %q; %s)", cause(err), beside, withoutSidecar)
	}
	if isEmpty {
		f.remarks = append(f.remarks, fmt.Sprintf("%s has no schema, so the units, parameters and warnings of the "+
			"table are not known", filepath.Base(beside)))
	}
	return f, err
}

const withoutSidecar = "without that file the kinds are inferred, but the warnings are lost"

// readsAlone reports whether a file can be read from its start without its sidecar file.
func readsAlone(file io.ReadSeeker, read fileReader) bool {
	_, err := file.Seek(0, io.SeekStart)
	if err == nil {
		_, err = read(file, nil)
	}
	return err == nil
}

// ending returns the extension of a name in lower case.
func ending(path string) string { return strings.ToLower(filepath.Ext(path)) }

// cause leaves out the path of an error of the file system, which the caller names.
func cause(err error) error {
	if p, ok := errors.AsType[*fs.PathError](err); ok {
		return p.Err
	}
	if o, ok := errors.AsType[*outfile.Error](err); ok {
		return o.Err
	}
	return err
}

// readSidecar returns the schema of a sidecar, or nil when there is no such file or no schema in it. isEmpty reports
// that it has no other member either.
func readSidecar(path string) (_ *Schema, isEmpty bool, err error) {
	file, err := infile.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	} else if err != nil {
		return nil, false, err
	}
	defer file.Close()
	text, err := textfile.ReadAll(file, DefaultMaxRow)
	if err != nil {
		return nil, false, err
	}
	var s sidecar
	if err := jsonio.Unmarshal(text, &s); err != nil {
		return nil, false, jsonio.WithLine(text, err)
	}
	return s.Frame, !bytes.Contains(text, []byte(":")), nil
}

// WriteFile writes the frame to a file. The extension selects the format: .csv, .tsv (tab-separated), .json, .ndjson or
// .jsonl (one object per line), .txt, .md, .tex, or .html (a complete page). For the formats that [ReadFile] supports,
// it also writes the schema to a sidecar file, path + ".meta.json", so that ReadFile returns an equal frame.
//
// The files are written under temporary names and then renamed. Either both are written or neither is, unless the
// machine crashes in between. Symbolic links are followed, and a replaced file keeps its permissions.
//
// WriteFile returns an error and writes nothing if the file could not be read back. That is the case for invalid UTF-8
// in a name, the caption or Meta; for invalid UTF-8 or a NUL byte in a string of a .csv or .tsv file; and for an
// infinity in JSON. Errors include the path.
func (f Frame) WriteFile(path string) error {
	if err := f.writeFile(path); err != nil {
		return onFile("write", path).Errorf("%w", cause(err))
	}
	return nil
}

func (f Frame) writeFile(path string) error {
	content, schema, err := f.fileContent(path)
	if err != nil {
		return err
	}
	var beside *outfile.File
	if schema != nil {
		if beside, err = begin(path+sidecarEnding, schema); err != nil {
			return err
		}
		defer beside.Abort()
	}
	file, err := begin(path, content)
	if err != nil {
		return err
	}
	return outfile.Commit(beside, file)
}

// begin begins a file with its content. What fails to be written is said by the commit.
func begin(path string, content []byte) (*outfile.File, error) {
	file, err := outfile.CreateRegular(path)
	var e *outfile.Error
	switch {
	case err == nil:
		file.Write(content)
	case errors.As(err, &e) && (errors.Is(err, outfile.ErrFolder) || errors.Is(err, outfile.ErrNotRegular)):
		return nil, fmt.Errorf("%q is not a regular file", cmp.Or(e.Path, path))
	}
	return file, err
}

// FileContent returns the bytes that [Frame.WriteFile] would write to path and to its sidecar file. beside is nil for a
// format that [ReadFile] does not support. Use FileContent to write the files yourself, or to add data to the sidecar
// file. Errors are the same as for WriteFile.
func (f Frame) FileContent(path string) (content, beside []byte, err error) {
	if content, beside, err = f.fileContent(path); err != nil {
		return nil, nil, onFile("write", path).Errorf("%w", err)
	}
	return content, beside, nil
}

func (f Frame) fileContent(path string) (content, beside []byte, err error) {
	if !slices.Contains(writeEndings, ending(path)) {
		return nil, nil, unknownEnding("written", path, writeEndings)
	}
	readable := slices.Contains(readEndings, ending(path))
	if readable {
		if err := f.checkLabels(); err != nil {
			return nil, nil, err
		}
	}
	var b bytes.Buffer
	if err := f.writeContent(&b, path); err != nil || !readable {
		return b.Bytes(), nil, err
	}
	schema := f.Schema()
	if schema.notes == nil && slices.ContainsFunc(f.cols, func(c Column) bool { return c.statedUnit() != "" }) {
		schema.notes = &storedNotes{Digest: f.digest(), Caption: f.caption} // a unit holds only for these cells
	}
	beside, err = jsonio.Encode(sidecar{Frame: &schema}, "  ")
	return b.Bytes(), append(beside, '\n'), err
}

// writeContent writes the frame in the format of a file.
func (f Frame) writeContent(w io.Writer, path string) error {
	switch format := ending(path); format {
	case ".csv":
		return f.writeFields(w, ',')
	case ".tsv":
		return f.writeFields(w, '\t')
	case ".ndjson", ".jsonl":
		return f.writeObjects(w, "", "\n", "\n")
	case ".html":
		return f.writePage(w, strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)))
	default:
		return f.WriteAs(w, strings.TrimPrefix(format, "."))
	}
}
