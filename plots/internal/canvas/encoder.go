package canvas

import (
	"io"

	"gonum.org/v1/plot/vg"

	"fence/internal/usererr"
)

// errOp starts error messages. They name the public package, because users see them.
var errOp = usererr.Op("plots").In("figure")

// An Encoder writes a drawing in one file format.
type Encoder interface {
	// Open returns an empty canvas, and configures the renderer for the format. A figure may be drawn more than once;
	// each call discards the previous canvas.
	Open(p *Renderer, width, height vg.Length) (vg.Canvas, error)
	// Encode writes the contents of the last canvas, with the metadata. It may be called once after each Open.
	Encode(w io.Writer, m Metadata) error
}

// Metadata lists the texts that a file records. The keys are PNG keywords where PNG defines one.
type Metadata []Entry

// Entry is one text of the metadata.
type Entry struct{ Key, Text string }

// Add appends an entry unless the text is empty.
func (m *Metadata) Add(key, text string) {
	if text := Clean(text); text != "" {
		*m = append(*m, Entry{key, text})
	}
}

// get returns the text with the given key, or "".
func (m Metadata) get(key string) string {
	for _, e := range m {
		if e.Key == key {
			return e.Text
		}
	}
	return ""
}
