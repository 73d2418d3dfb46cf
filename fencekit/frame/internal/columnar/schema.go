package columnar

import (
	"fmt"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// The metadata keys that describe a frame. When pyarrow converts a file, it keeps the keys of the source's format, so
// both readers know all of them.
const (
	SchemaKey  = "fence.frame"   // Parquet: a [frame.Schema] as JSON
	NotesKey   = "fence.notes"   // Arrow: likewise, if the frame has notes; 0.6.0 omitted its columns
	CaptionKey = "fence.caption" // Arrow
)

// Restore returns a frame with the caption and notes of the schema under a key. The schema also describes the columns
// that have no description yet, and still have their name and kind.
func Restore(cols []frame.Column, metadata map[string]string, key string) (frame.Frame, error) {
	var schema frame.Schema
	if value, ok := metadata[key]; ok {
		if err := schema.UnmarshalJSON([]byte(value)); err != nil {
			return frame.Frame{}, fmt.Errorf("the metadata %q: %w", key, err)
		}
	}
	if key == NotesKey {
		schema.Caption = metadata[CaptionKey]
	}
	stored := map[string]frame.ColumnSchema{}
	for _, c := range schema.Columns {
		stored[c.Name] = c
	}
	f, err := frame.New(sliceutil.Map(PandasIn(metadata).WithIndex(cols), func(c frame.Column) frame.Column {
		if s := stored[c.Name]; s.Kind == c.Kind() && c.Meta == (frame.Meta{}) && c.Role() == (frame.Role{}) {
			return c.WithMeta(s.Meta).WithRole(s.Role).WithLabel(s.Label)
		}
		return c
	})...)
	return f.WithNotesOf(schema), err
}
