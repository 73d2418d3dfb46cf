package nb

import (
	"encoding/base64"
	"fmt"
	"html"
	"slices"
	"sync"
	"sync/atomic"
)

// gathering takes the kernel's outputs while a drawing of Tweak is made.
var gathering atomic.Pointer[sheet]

// sheet is what a drawing has shown by itself.
type sheet struct {
	mu      sync.Mutex
	ids     []string
	bundles []any
}

// add takes an output. One with an id takes the place of the one before it with that id.
func (s *sheet) add(b bundle, id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := slices.Index(s.ids, id); i >= 0 && id != "" {
		s.bundles[i] = b
	} else {
		s.ids, s.bundles = append(s.ids, id), append(s.bundles, b)
	}
}

func (s *sheet) values() []any {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.bundles)
}

// html returns the form of an output that Jupyter would choose, for a page that our script fills.
func (b bundle) html() string {
	text, _ := b.data[plainText].(string)
	if page, ok := b.data[htmlText].(string); ok {
		return page
	}
	if image, ok := b.data[pngImage].([]byte); ok {
		size := b.meta[pngImage].(map[string]any)
		return fmt.Sprintf(`<img style="margin:0" width="%d" height="%d" alt="%s" src="data:image/png;base64,%s">`,
			size["width"], size["height"], html.EscapeString(text), base64.StdEncoding.EncodeToString(image))
	}
	return `<pre style="margin:0;white-space:pre-wrap">` + html.EscapeString(text) + "</pre>"
}
