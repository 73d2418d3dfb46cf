package arrowio

import (
	"fence/fencekit/frame"
	"fence/fencekit/frame/internal/columnar"
)

const notesKey = columnar.NotesKey

// encodeNotes returns the value for notesKey, which is empty if the frame has no notes. more is the user's metadata.
// The value repeats what the fields say of the columns, because Parquet's schema has no metadata for a column.
func encodeNotes(f frame.Frame, more map[string]string) (string, error) {
	if err := columnar.CheckMetadata(more, notesKey, "notes"); err != nil || f.Notes() == nil {
		return "", err
	}
	data, err := f.Schema().MarshalJSON()
	return string(data), err
}
