package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"fence/plots"
)

// TableFormats lists the formats in which any table can be written.
var TableFormats = []string{"table", "csv", "json", "md", "html", "tex"}

// extensions are the forms that a file's name tells.
var extensions = map[string]string{".txt": "table", ".csv": "csv", ".json": "json", ".md": "md", ".markdown": "md",
	".html": "html", ".htm": "html", ".tex": "tex", ".log": "log", ".ndjson": "ndjson", ".edn": "edn", ".jsonl": "jsonl",
	".png": "png", ".svg": "svg", ".pdf": "pdf", ".eps": "eps", ".mmd": "mermaid", ".yaml": "yaml", ".trace.json": "chrome"}

// sameEnding are the forms whose extensions a form may have too: text as well, or JSON as well.
var sameEnding = map[string][]string{"heat": {"table"}, "shiviz": {"table", "log"}, "mermaid": {"table"}, "chrome": {"json"},
	"json": {"chrome"}}

// ending is the extension of a file that tells the form. One of two parts counts where a command writes its form.
func ending(name string, formats []string) string {
	name = strings.ToLower(filepath.Base(name))
	if long := ".trace.json"; strings.HasSuffix(name, long) && name != long && slices.Contains(formats, extensions[long]) {
		return long
	}
	return filepath.Ext(name)
}

// endings are the extensions that tell one of some forms.
func endings(formats []string) (out []string) {
	for ext, form := range extensions {
		if slices.Contains(formats, form) {
			out = append(out, ext)
		}
	}
	slices.Sort(out)
	return out
}

// IsPicture reports whether a format is an image format, such as png.
func IsPicture(format string) bool { return slices.Contains(plots.Formats(), format) }

// WithPictures returns the given formats followed by the image formats.
func WithPictures(forms []string) []string { return append(slices.Clone(forms), plots.Formats()...) }

// ResolveFormat chooses the format from -f and the extension of -o, which must agree. [Output.Open] calls it too.
func (o *Output) ResolveFormat() error {
	formats := o.forms
	if formats == nil { // the output comes from NewStdout
		return nil
	}
	if o.format == "latex" && slices.Contains(formats, "tex") {
		o.format = "tex"
	}
	if o.format != "" && !slices.Contains(formats, o.format) {
		return fmt.Errorf("format = %q: must be one of %s", o.format, strings.Join(formats, ", "))
	}
	if o.file == "" && o.cmd.Flags().Changed("output") {
		return errNoName
	}
	if !o.IsFile() {
		o.format = cmp.Or(o.format, formats[0])
		return nil
	}
	byName := extensions[ending(o.file, formats)]
	if slices.Contains([]string{"yaml", "edn", "jsonl"}, byName) && !slices.Contains(formats, byName) {
		byName = "" // to other commands it is a name like any other: JSON is YAML too
	}
	switch {
	case byName != "" && filepath.Ext(o.file) == filepath.Base(o.file):
		return fmt.Errorf("output = %q: the file name is only an extension; add a name before it", o.file)
	case byName != "" && !slices.Contains(formats, byName):
		return fmt.Errorf("output = %q: its extension means %s, which this command does not write; it writes %s",
			o.file, byName, strings.Join(formats, ", "))
	case o.format == "" && slices.Contains(formats, o.file):
		return fmt.Errorf("output = %q: -o takes a file name; to choose the format, use -f %[1]s", o.file)
	case o.format == "" && byName == "":
		return fmt.Errorf("output = %q: cannot infer the format from the file name; "+
			"end the name in %s, or choose a format with -f %s",
			o.file, strings.Join(endings(formats), ", "), strings.Join(formats, "|"))
	case o.format == "":
		o.format = byName
	case slices.Contains(sameEnding[o.format], byName):
	case byName != "" && byName != o.format:
		return fmt.Errorf("output = %q: its extension means %s, but the format is %s", o.file, byName, o.format)
	}
	return nil
}

// errNoName refuses a name such as that of a variable of a shell which is not set.
var errNoName = errors.New(`output = "": must be a file name, or - for standard output`)

// form is the format as the library calls it.
func (o *Output) form() string {
	if o.format == "table" || o.format == "heat" {
		return "txt"
	}
	return o.format
}

// IsTable reports whether the format is one of [TableFormats].
func (o *Output) IsTable() bool { return slices.Contains(TableFormats, o.format) }

// IsData reports whether the format is CSV or JSON.
func (o *Output) IsData() bool { return o.format == "csv" || o.format == "json" }

// FormatOf returns the format that the extension of a file implies, or "".
func FormatOf(name string) string { return extensions[ending(name, nil)] }

// Format returns the format of the result. Before [Output.ResolveFormat] or [Output.Open], that is the value of -f, or
// "".
func (o *Output) Format() string { return o.format }

// SetFormats replaces the allowed formats, for a command whose arguments decide what it writes.
func (o *Output) SetFormats(formats ...string) { o.forms = formats }
