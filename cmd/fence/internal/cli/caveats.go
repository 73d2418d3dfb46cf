package cli

import (
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/evidence"
	"fence/internal/experiment/caveats"
	"fence/internal/present/document"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// This file keeps the one list of a result's caveats. Every writer of an Output adds it, whatever --quiet says.

// Warn adds caveats that no cell of the result holds. See [evidence.AsCaveats] for the texts.
func (a *App) Warn(texts ...string) {
	a.caveats = sliceutil.Distinct(append(a.caveats, evidence.AsCaveats(texts...)...))
}

// remarkCaveats prints the caveats that no screen has shown, with their remedies, and empties the list.
func (a *App) remarkCaveats() {
	for _, c := range a.caveats {
		a.Remark("warning: %s", c)
	}
	a.caveats = nil
}

// TakeCaveats makes the writers add the caveats of a frame. It returns the frame without them, so that no caption
// repeats one; a data file keeps them in its notes. A screen or picture shows the named columns, or else those that the
// frame shows by default.
func (o *Output) TakeCaveats(f frame.Frame, shown ...string) frame.Frame {
	o.result, o.shown = f, shown
	if o.IsData() {
		return f
	}
	return evidence.WithoutCaveats(f)
}

// caveats returns the sentences for an output that shows some columns of the result, or nil for the usual ones. Only
// text on standard output includes the remedies, so other outputs leave the list to standard error too.
func (o *Output) caveats(columns []string) []string {
	a := o.App
	if columns == nil {
		columns = o.shown
	}
	if columns == nil {
		columns = o.result.Shown()
	}
	a.caveats = sliceutil.Distinct(append(a.caveats, caveats.Of(o.result, columns)...))
	all := a.caveats
	if o.IsData() || IsPicture(o.format) {
		return evidence.Facts(all)
	}
	isScreen := o.form() == "txt" && !o.IsFile()
	if isScreen {
		a.caveats = nil
	}
	// A label comes first, so a fact that begins with the name of a parameter keeps its spelling.
	return sliceutil.Map(all, func(c evidence.Caveat) string {
		if isScreen {
			return textutil.Sentences(c.Fact, c.Remedy) + "."
		}
		return c.Fact + "."
	})
}

// withCaveats adds the caveats to the end of a text for people. It leaves logs and other input formats unchanged.
func (o *Output) withCaveats(text string) (string, error) {
	form, end := o.form(), len(text)
	if !slices.Contains([]string{"txt", "md", "tex", "html"}, form) {
		return text, nil
	}
	warnings := document.Warnings(o.caveats(nil))
	if len(warnings) == 0 {
		return text, nil
	}
	if form == "html" {
		form = "cell"
		if at := strings.LastIndex(text, "</main>"); at >= 0 {
			end = at
		}
	}
	var lines strings.Builder
	err := document.Of(warnings).Write(&lines, form, o.Screen())
	return text[:end] + "\n" + lines.String() + text[end:], err
}
