package nb

import (
	"bytes"
	"fmt"
	"io"
	"reflect"
	"strings"
)

// isGonum says whether a value is a *plot.Plot. This package knows that type by reflection only: to import it would add
// megabytes of typefaces to every cell.
func isGonum(v any) bool {
	t := reflect.TypeOf(v)
	return t != nil && t.Kind() == reflect.Pointer && t.Elem().PkgPath() == "gonum.org/v1/plot" && t.Elem().Name() == "Plot"
}

// sharpPNG is the format of twice the resolution that package plots adds to gonum's, whose own PNG has 96 pixels an inch.
const sharpPNG = "png@2x"

// gonumBundle makes the output of a *plot.Plot, 6 by 4 inches.
func gonumBundle(v any, scale int) (b bundle, err error) {
	p := reflect.New(reflect.TypeOf(v).Elem())
	p.Elem().Set(reflect.ValueOf(v).Elem()) // drawing changes the ranges of the axes
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("nb: show: %s cannot be drawn: %v", gonumWords(p.Elem()), r)
		}
	}()
	writerTo := p.MethodByName("WriterTo") // a constant, or the linker would keep every method of every type
	length := func(inches float64) reflect.Value { return reflect.ValueOf(72 * inches).Convert(writerTo.Type().In(0)) }
	draw := func(format string) io.WriterTo { // nil for a format that is not there
		w, _ := writerTo.Call([]reflect.Value{length(6), length(4), reflect.ValueOf(format)})[0].Interface().(io.WriterTo)
		return w
	}
	var drawn io.WriterTo
	if scale == resting {
		drawn = draw(sharpPNG)
	}
	if drawn == nil {
		drawn, scale = draw("png"), 1
	}
	var image bytes.Buffer
	if _, err := drawn.WriteTo(&image); err != nil {
		return bundle{}, fmt.Errorf("nb: show: %w", err)
	}
	b = bundle{data: map[string]any{plainText: gonumWords(p.Elem())}}
	return b, b.addPNG(image.Bytes(), scale)
}

// gonumWords describes a plot.Plot by its title and its axes.
func gonumWords(p reflect.Value) string {
	axis := func(name string) string {
		a := p.FieldByName(name)
		if label := a.FieldByName("Label").FieldByName("Text").String(); label != "" {
			name = label
		}
		return fmt.Sprintf("%s from %.4g to %.4g", name, a.FieldByName("Min").Float(), a.FieldByName("Max").Float())
	}
	title := p.FieldByName("Title").FieldByName("Text").String()
	if strings.TrimSpace(title) != "" {
		title = fmt.Sprintf(" %q", title)
	}
	return fmt.Sprintf("gonum plot%s (%s over %s)", title, axis("Y"), axis("X"))
}
