package knobcheck

import (
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

const notePrefix = "note: "

// IsNote reports whether a line states an assumption, and is no warning.
func IsNote(line string) bool { return strings.HasPrefix(line, notePrefix) }

// assumptions is written only during initialization.
var assumptions = map[string]func(protocol.Setting) []string{}

// RegisterAssumptions is like [Register], for a function that says what the results of a setting assume.
func RegisterAssumptions(family string, assumed func(protocol.Setting) []string) {
	assumptions[family] = assumed
}

// assumedInRun returns a note for each assumption of the run that a log header describes.
func assumedInRun(f *protocol.Family, h trace.Header) []string {
	_, s, err := f.Logged(h)
	if err != nil || assumptions[f.Name] == nil {
		return nil
	}
	return sliceutil.Map(assumptions[f.Name](s), func(text string) string { return notePrefix + text })
}

func assumedInSweep(f *protocol.Family, algorithms []string, settings []protocol.Setting) (notes []string) {
	for _, algorithm := range algorithms {
		for _, setting := range settings {
			if config, err := f.Config(algorithm, setting); err == nil {
				notes = append(notes, assumedInRun(f, config.Header)...)
			}
		}
	}
	return sliceutil.Distinct(notes)
}
