package study

import (
	"strconv"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
)

// withNumericKnobs converts the columns of knobs that have no type, such as P2.holds, from text to numbers if all their
// values are numbers, so that they can be an axis or the parameter of [Table.Least].
func withNumericKnobs(f frame.Frame, knobs []string) frame.Frame {
	for _, name := range knobs {
		texts, err := frame.Col[string](f, name)
		if err != nil {
			continue
		}
		numbers := make([]float64, len(texts))
		for i := 0; i < len(texts) && err == nil; i++ {
			numbers[i], err = strconv.ParseFloat(texts[i], 64)
		}
		if err == nil {
			c := nb.Must(f.Column(name))
			f = Table{f: f}.replacing(c, frame.Floats(name, numbers).WithMeta(c.Meta).WithLabel(c.Label())).f
		}
	}
	return f
}
