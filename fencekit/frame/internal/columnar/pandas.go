package columnar

import (
	"encoding/json"
	"slices"

	"fence/fencekit/frame"
)

// Pandas is what pandas says of a table in the metadata of a file.
type Pandas struct {
	Index []struct {
		Kind, Name        string
		Start, Stop, Step int64
	} `json:"index_columns"`
	Columns []struct {
		Name string
		Type string `json:"numpy_type"`
	}
}

// PandasIn returns as much as the metadata has.
func PandasIn(metadata map[string]string) (p Pandas) {
	// Unmarshal skips and reports values of other forms. They are usual here: an index that is a stored column is a bare name.
	_ = json.Unmarshal([]byte(metadata["pandas"]), &p)
	return p
}

// WithIndex appends a named index of evenly spaced integers, such as seeds, of which pandas stores only the range. A range of
// another length is ignored, as pyarrow does: the table was changed after pandas described it.
func (p Pandas) WithIndex(cols []frame.Column) []frame.Column {
	if len(p.Index) != 1 || len(cols) == 0 {
		return cols
	}
	index, rows := p.Index[0], cols[0].Len()
	if index.Kind != "range" || index.Name == "" || slices.ContainsFunc(cols, func(c frame.Column) bool { return c.Name == index.Name }) {
		return cols
	}
	var values []int64
	for n := index.Start; len(values) <= rows && (index.Step > 0 && n < index.Stop || index.Step < 0 && n > index.Stop); n += index.Step {
		values = append(values, n)
	}
	if len(values) != rows {
		return cols
	}
	return append(cols, frame.Ints(index.Name, values))
}
