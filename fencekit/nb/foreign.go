package nb

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"reflect"
	"strings"
	"text/tabwriter"
)

// This file shows values of other libraries, whose fields would say little.

// matrix is implemented by gonum's matrices and vectors.
type matrix interface {
	Dims() (rows, columns int)
	At(row, column int) float64
}

// Of a larger matrix, only so many rows and columns are shown.
const mostRows, mostColumns = 20, 10

// matrixText returns the size of a matrix, and its elements in aligned columns.
func matrixText(m matrix) string {
	rows, columns := m.Dims()
	var text strings.Builder
	fmt.Fprintf(&text, "%d × %d matrix\n", rows, columns)
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', tabwriter.AlignRight)
	for i := range min(rows, mostRows) {
		for j := range min(columns, mostColumns) {
			fmt.Fprintf(table, "%.6g\t", m.At(i, j))
		}
		if columns > mostColumns {
			fmt.Fprint(table, "…\t")
		}
		fmt.Fprintln(table)
	}
	table.Flush()
	if rows > mostRows {
		fmt.Fprintf(&text, "… %d more rows", rows-mostRows)
	}
	return strings.TrimSuffix(text.String(), "\n")
}

// mostPixels limits the images that are drawn. An image.Uniform has no bounds.
const mostPixels = 50e6

// imageBundle makes the output of an image.
func imageBundle(picture image.Image) (bundle, error) {
	size := picture.Bounds().Size()
	text := fmt.Sprintf("an image of %d × %d pixels", size.X, size.Y)
	if picture.Bounds().Empty() || float64(size.X)*float64(size.Y) > mostPixels {
		return textBundle(text), nil
	}
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, picture); err != nil {
		return bundle{}, fmt.Errorf("nb: show: %w", err)
	}
	b := bundle{data: map[string]any{plainText: text}}
	return b, b.addPNG(encoded.Bytes(), 1)
}

// ownText returns the text that a value's methods give it, even those that need a pointer, as for a big.Int.
func ownText(v reflect.Value) (text string, ok bool) {
	if !v.IsValid() || !v.CanInterface() {
		return "", false
	}
	if !hasText(v.Type()) && hasText(reflect.PointerTo(v.Type())) {
		pointer := reflect.New(v.Type())
		pointer.Elem().Set(v)
		v = pointer
	}
	if !hasText(v.Type()) {
		return "", false
	}
	return fmt.Sprint(v.Interface()), true
}

func hasText(t reflect.Type) bool {
	return t.Implements(reflect.TypeFor[error]()) || t.Implements(reflect.TypeFor[fmt.Stringer]()) ||
		t.Implements(reflect.TypeFor[fmt.Formatter]())
}

// isOurs reports whether the type of a value belongs to this module.
func isOurs(v any) bool {
	module := strings.TrimSuffix(reflect.TypeFor[bundle]().PkgPath(), "fencekit/nb")
	return strings.HasPrefix(reflect.Indirect(reflect.ValueOf(v)).Type().PkgPath(), module)
}
