package protocol

import (
	"maps"
	"slices"

	"fence/fencekit/recordings"
	"fence/internal/expr"
)

// A FileReader reads the recordings that the knobs of settings name, and reads each file once. The settings keep what
// was read, so all their runs see one content, even if a file grows or is a pipe.
//
// [Family.Costs] and [Family.Run] read any setting's files themselves. Use a FileReader to share one reading between
// several calls.
type FileReader struct {
	open  recordings.Opener
	files *recordings.Set
}

// NewFileReader returns a reader that opens files with open.
func NewFileReader(open recordings.Opener) *FileReader {
	return &FileReader{open: open, files: recordings.NewSet()}
}

// Read reads the recordings of the settings, and stores them in the settings. It returns the names of the files, and
// what was assumed in reading them. An error in a file is reported by the first call that needs its values.
func (r *FileReader) Read(settings []Setting) (names, remarks []string) {
	var values []recordings.Value
	seen := map[recordings.Value]bool{}
	for i, s := range settings {
		if s.files != nil && s.files != r.files { // another reader has read them
			continue
		}
		settings[i].files = r.files
		for _, key := range slices.Sorted(maps.Keys(s.Knobs)) {
			if value := valueOf(key, s.Knobs[key]); !seen[value] {
				seen[value] = true
				values = append(values, value)
			}
		}
	}
	return r.files.Read(values, r.open)
}

// valueOf returns the value of a knob without the knob's process, since all processes read a file in the same way.
func valueOf(key, text string) recordings.Value {
	_, knob := splitKey(key)
	return recordings.Value{Parameter: knob, Text: text}
}

// withFiles returns a copy of the settings in which each has its recordings.
func withFiles(settings []Setting) []Setting {
	settings = slices.Clone(settings)
	NewFileReader(recordings.Open).Read(settings)
	return settings
}

// NamesFile reports whether the value of a knob draws from a recording.
func NamesFile(value string) bool { return expr.Files(value) != nil }
