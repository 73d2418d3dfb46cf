package player

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"html"
	"strings"
)

// Bytes returns the story as txt, and as html the whole page in a frame, which is what a notebook shows. A picture
// follows the frame, and is seen only where the frame has been removed.
func (p *Page) Bytes(format string) ([]byte, error) {
	switch format {
	case "txt":
		return []byte(p.String()), nil
	case "html":
		var b strings.Builder
		if err := p.Write(&b); err != nil {
			return nil, err
		}
		return fmt.Appendf(nil, `<iframe class="fence-player" title="%s" width="100%%" height="1000" style="border:0" srcdoc="%s"></iframe>%s`,
			escaped(p.heading), html.EscapeString(b.String()), p.still()), nil
	}
	return nil, pkg.Errorf("format = %q: must be txt or html", format)
}

// still is the picture for an untrusted notebook and for sites that remove frames. It is part of the HTML because they
// prefer the HTML of an output to its PNG, even when nothing is left of it. It is not inside the frame because some
// remove a frame with its content. A page whose picture cannot be drawn, such as a log of very many lanes, has none.
func (p *Page) still() string {
	figure, err := p.picture()
	var image bytes.Buffer
	if err != nil || figure.EncodeScreen(&image, 2) != nil {
		return ""
	}
	title, _, _ := figure.Words()
	return fmt.Sprintf(`<div><img width="672" alt="%s" src="data:image/png;base64,%s">
<p>This is a still picture. Run the cell, or trust the notebook, to see the whole page.</p></div>
<style>iframe.fence-player + div { display: none }</style>`,
		escaped(cmp.Or(title, p.heading)), base64.StdEncoding.EncodeToString(image.Bytes()))
}
