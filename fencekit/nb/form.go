package nb

import (
	"fmt"
	"html"
	"strings"
)

// formOf returns the controls as HTML, each with its name.
func formOf(controls []Control) string {
	var b strings.Builder
	for _, c := range controls {
		fmt.Fprintf(&b, `<label style="display:inline-flex;gap:0.5em;align-items:center;margin:0"><span>%s</span>%s</label>`,
			html.EscapeString(c.name), c.html())
	}
	return b.String()
}

// html is one control. Its value is read and sent by the script.
func (c Control) html() string {
	// With autocomplete, a browser that returns to the page may restore a value without sending an event.
	initial := fmt.Sprintf(`autocomplete="off" data-initial="%s"`, html.EscapeString(c.initial))
	switch c.kind {
	case choice:
		var b strings.Builder
		fmt.Fprintf(&b, `<select data-fence="choice" %s>`, initial)
		for _, o := range c.options {
			fmt.Fprintf(&b, `<option value="%s">%[1]s</option>`, html.EscapeString(o)) // its text would lose blanks
		}
		return b.String() + `</select>`
	case flag:
		checked := ""
		if c.initial == "true" {
			checked = " checked"
		}
		return fmt.Sprintf(`<input type="checkbox" data-fence="flag" %s%s>`, initial, checked)
	}
	name := "number"
	if c.kind == duration {
		name = "duration"
	}
	return fmt.Sprintf(`<input type="range" data-fence="%s" min="%s" max="%s" step="%s" value="%s" %s style="width:16em"><output></output>`,
		name, plain(c.lo), plain(c.hi), plain(c.step), html.EscapeString(c.initial), initial)
}
