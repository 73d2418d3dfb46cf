// Package sliderhtml builds HTML in which sliders switch between states that were drawn beforehand. The page needs no
// server, kernel or network: the states are packed into it, and one small script shows the one that the sliders select.
//
// A state has any number of pictures and HTML fragments. The caller lays out the page from [Set.Controls],
// [Set.Picture] and [Set.HTML], and passes the result to [Set.Wrap]. Each of these slots already holds the start state,
// so the page is complete where scripts do not run.
//
// A Content-Security-Policy must allow [ScriptHash] in script-src, data: in img-src and 'unsafe-inline' in style-src.
package sliderhtml

import (
	"bytes"
	"crypto/sha256"
	_ "embed" // the script
	"encoding/base64"
	"fmt"
	"html"
	"strings"

	"fence/internal/display"
	"fence/internal/sliceutil"
)

//go:embed swap.js
var source string

// script is the content of the script element. The block keeps its names apart from those of another copy on the page.
func script() string { return "{\n" + source + "}" }

// ScriptHash returns the source expression, with its quotes, that allows the script in a Content-Security-Policy.
func ScriptHash() string {
	sum := sha256.Sum256([]byte(script()))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// Slider is one control. Its name and values are plain text.
type Slider struct {
	Name   string   `json:"name"`
	Values []string `json:"values"`
	Start  int      `json:"start"` // the index of the value that is selected at first
}

func (s Slider) valid() bool { return s.Start >= 0 && s.Start < len(s.Values) }

// State is what the page shows for one combination of values. All states have the same number of pictures and
// fragments.
type State struct {
	Pictures []Picture
	HTML     []string // inserted as it is, so the caller must escape users' text
}

// Picture is a figure in one state.
type Picture struct {
	SVG   []byte // as package plots writes it: one tag per line, and all marks inside one group
	Alt   string
	Tips  []Tip
	Width int // in CSS pixels, if the picture is not to be shown at its own size
}

// Tip is plain text that appears when the reader points at a mark. The rectangle is in points from the lower left
// corner of the picture. For a point, its width and height are 0.
type Tip struct {
	X, Y, Width, Height float64
	Text                string
}

// Set is a group of sliders with all their states.
type Set struct {
	Sliders []Slider
	// States has one element for each combination of values. The last slider varies fastest.
	States []State
	// Pin adds a button that keeps the marks of the current state in grey. All states must have the same axes.
	Pin bool
	// Download, unless empty, adds buttons that save the first picture of the current state as SVG or PNG. The file's
	// name is this text followed by the values of the sliders.
	Download string
}

// start returns the state that is shown at first. If there is none, it returns an empty state, and Wrap will fail.
func (s *Set) start() State {
	i := 0
	for _, slider := range s.Sliders {
		i = i*len(slider.Values) + slider.Start
	}
	if i >= 0 && i < len(s.States) {
		return s.States[i]
	}
	return State{}
}

// Controls returns the slot for the sliders and buttons. The script creates them, because they are useless without it.
// Until then the slot names the values of the start state.
func (s *Set) Controls() string { return s.controls("") }

// controls is like Controls, with more HTML for a reader without scripts.
func (s *Set) controls(note string) string {
	var values []string
	for _, slider := range s.Sliders {
		if slider.valid() {
			values = append(values, slider.Name+" "+slider.Values[slider.Start])
		}
	}
	return `<div class="swap-controls">` + html.EscapeString(strings.Join(values, ", ")) + note + "</div>"
}

// Picture returns the slot for picture i of each state. The start state is an img element, because Jupyter reduces
// inline SVG in an untrusted notebook to its text.
func (s *Set) Picture(i int) string {
	var p Picture
	if pictures := s.start().Pictures; i < len(pictures) {
		p = pictures[i]
	}
	width := ""
	if p.Width > 0 {
		width = fmt.Sprintf(` width="%d"`, p.Width)
	}
	return fmt.Sprintf(`<div class="swap-picture" data-swap-picture="%d">`+
		`<img alt="%s"%s style="max-width:100%%" src="data:image/svg+xml;base64,%s"></div>`,
		i, html.EscapeString(p.Alt), width, base64.StdEncoding.EncodeToString(p.SVG))
}

// HTML returns the slot for fragment i of each state.
func (s *Set) HTML(i int) string {
	fragment := ""
	if fragments := s.start().HTML; i < len(fragments) {
		fragment = fragments[i]
	}
	return fmt.Sprintf(`<span data-swap-html="%d">%s</span>`, i, fragment)
}

// Wrap returns the body, which is HTML that contains the slots, together with the packed states and the script.
func (s *Set) Wrap(body string) (string, error) {
	if err := s.check(); err != nil {
		return "", err
	}
	p := newPacker()
	for _, state := range s.States {
		p.addState(state.lists())
	}
	packed := p.encode(s)
	return fmt.Sprintf("%s data-swap-states=\"%s\">%s</div><script>%s</script>\n",
		opening, base64.StdEncoding.EncodeToString(packed), body, script()), nil
}

// opening begins the result of Wrap. Its classes keep MathJax, which Jupyter runs on every output, from reading dollar
// signs in labels as formulas.
const opening = `<div class="swap ` + display.NoMathJax + `"`

// IsWrapped reports whether some HTML is the result of [Set.Wrap].
func IsWrapped(page []byte) bool { return bytes.HasPrefix(page, []byte(opening)) }

func (s *Set) check() error {
	combinations := 1
	for _, slider := range s.Sliders {
		if !slider.valid() {
			return fmt.Errorf("slider %q starts at index %d, but has %d values",
				slider.Name, slider.Start, len(slider.Values))
		}
		combinations *= len(slider.Values)
	}
	if len(s.States) != combinations {
		return fmt.Errorf("there are %d states for %d combinations of slider values", len(s.States), combinations)
	}
	for i, state := range s.States {
		if len(state.Pictures) != len(s.States[0].Pictures) || len(state.HTML) != len(s.States[0].HTML) {
			return fmt.Errorf("state %d differs from the first in its number of pictures or fragments", i)
		}
		for _, p := range state.Pictures {
			if !bytes.Contains(p.SVG, []byte(">\n<g ")) || !bytes.HasSuffix(p.SVG, []byte("</g>\n</svg>\n")) {
				return fmt.Errorf("state %d has a picture that is not SVG from package plots", i)
			}
		}
	}
	return nil
}

// lists returns the state as the script reads it: the fragments, and then three lists for each picture.
func (s State) lists() [][]string {
	lists := [][]string{s.HTML}
	for _, p := range s.Pictures {
		tips := sliceutil.Map(p.Tips, func(t Tip) string {
			return fmt.Sprintf("%s %s %s %s\t%s", tenths(t.X), tenths(t.Y), tenths(t.Width), tenths(t.Height), t.Text)
		})
		lists = append(lists, strings.SplitAfter(string(p.SVG), ">\n"), []string{p.Alt}, tips)
	}
	return lists
}

// tenths formats a length to a tenth of a point.
func tenths(x float64) string { return strings.TrimSuffix(fmt.Sprintf("%.1f", x), ".0") }
