package nb

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"fence/internal/description"
	"fence/internal/lazyregexp"
	"fence/internal/notebook/slider"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// exportFolder is where the Export button writes, relative to the notebook.
const exportFolder = "figures"

// exportFormats are the choices beside the Export button. The first is the default.
var exportFormats = []string{"png", "pdf", "svg", "eps"}

// figuresOf returns the figures among the values of a drawing, including those that it has shown by itself.
func figuresOf(values []any) (figures []any) {
	for _, v := range values {
		if b, ok := v.(bundle); ok {
			v = b.source
		}
		if _, ok := v.(screener); ok {
			figures = append(figures, v)
		}
	}
	return figures
}

// describe returns the names and values of the controls, as in "margin=1.5s, clients=3".
func (v Values) describe() string {
	pairs := make([]string, len(v.controls))
	for i, c := range v.controls {
		text := v.texts[i]
		if c.kind == duration {
			text = v.Duration(c.name).String()
		}
		pairs[i] = c.name + "=" + text
	}
	return strings.Join(pairs, ", ")
}

// exportFigures writes the figures of a drawing at paper size, and returns a text that names the files and any flaws.
func exportFigures(drawn []any, v Values, format string) (string, error) {
	if !slices.Contains(exportFormats, format) {
		return "", fmt.Errorf("nb: export: format = %q: must be %s", format, textutil.Join(exportFormats, "or"))
	}
	figures := figuresOf(drawn)
	if figures == nil || slider.ForPaper == nil {
		return "", errors.New("nb: export: these values of the controls give no figure of package plots or study")
	}
	var paths, flaws []string
	warn := func(flaw string) { flaws = append(flaws, "Warning: "+flaw) }
	for _, figure := range figures {
		printed, err := slider.ForPaper(figure, v.describe(), warn)
		if err != nil {
			return "", fmt.Errorf("nb: export: %w", err)
		}
		content, err := printed.Bytes(format)
		if err != nil {
			return "", err
		}
		path := freePath(exportName(printed, v), format, content)
		if err := printed.SaveForPaper(path); err != nil {
			return "", err
		}
		paths = append(paths, path)
	}
	wrote := "Wrote " + textutil.Join(sliceutil.Map(paths, filepath.ToSlash), "and")
	return strings.Join(append([]string{wrote}, sliceutil.Distinct(flaws)...), ". "), nil
}

var notInValues = lazyregexp.New(`[^\pL\pN.]+`)

// exportName returns a file name, without its extension, from the title of a figure and the values of the controls.
func exportName(figure any, v Values) string {
	title := cmp.Or(slugOf(figure), "figure")
	values := strings.Trim(notInValues.ReplaceAllString(v.describe(), "-"), "-.")
	name := values
	if repeatsValues := values != "" && strings.Contains(title, slugify(values)); !repeatsValues {
		name = strings.TrimRight(title[:min(len(title), 60)], "-") + "-" + values
	}
	return strings.ToValidUTF8(name[:min(len(name), 180)], "") // a file's name has at most 255 bytes
}

// freePath returns the first path for a name that has the same figure, or neither a figure nor an edited description.
func freePath(name, format string, content []byte) string {
	isFree := func(path string) bool {
		if stored, err := description.ReadFile(path); err == nil {
			return bytes.Equal(stored, content)
		}
		text, _ := description.ReadFile(path + ".txt") // if it cannot be read, saving reports the reason
		return !description.IsEdited(text)
	}
	for n := 1; ; n++ {
		path := filepath.Join(exportFolder, name+"."+format)
		if n > 1 {
			path = filepath.Join(exportFolder, name+"-"+strconv.Itoa(n)+"."+format)
		}
		if isFree(path) {
			return path
		}
	}
}
