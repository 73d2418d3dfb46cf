package document

import (
	"regexp"
	"strings"
	"testing"
)

// everyPart has a text of its own in each place that takes one, behind a start that may be hostile.
func everyPart(start string) (d *Document, places []string) {
	text := func(place string) string {
		places = append(places, place)
		return start + place
	}
	row := []string{text("first"), text("second")}
	return Of(Section(text("section")), Heading(text("heading")), Caption{text("caption"), "fence x"}, Paragraph(text("paragraph")),
		Lines{text("lines")}, Notes{text("notes")}, List{text("list"), []string{text("item")}},
		Fold{Title: text("fold"), Parts: []Part{Paragraph(text("folded"))}},
		Rows{Title: text("above"), More: text("below"), Head: []string{"a", "b"},
			All: func(yield func([]string, bool) bool) { yield(row, true) }},
		&Table{Answer: text("answer"), Caption: text("about"), Head: []string{text("name")}, Rows: [][]string{{text("cell")}},
			Labels: 1, Notes: []string{text("note")}, Legend: text("legend")}), places
}

func TestEveryFormHasEveryTextAndItStaysText(t *testing.T) {
	const hostile = "\x1b[2J<b>\\input{x}\u202e "
	active := map[string][]string{"txt": nil, "md": {"<b>"}, "html": {"<b>"}, "cell": {"<b>", "<style"}, "tex": {`\input{`}}
	for format, banned := range active {
		d, places := everyPart(hostile)
		var b strings.Builder
		if err := d.Write(&b, format, Screen{}); err != nil {
			t.Fatal(err)
		}
		for _, place := range places {
			if !regexp.MustCompile(`u202e[ \n}&\\]+` + place + `\b`).MatchString(b.String()) {
				t.Errorf("%s lacks the text of %s:\n%s", format, place, &b)
			}
		}
		read := b.String()
		if format == "tex" {
			read = regexp.MustCompile(`(?m)^%.*`).ReplaceAllString(read, "")
		}
		for _, sign := range append(banned, "\x1b", "\u202e") {
			if strings.Contains(read, sign) {
				t.Errorf("%s has %q:\n%s", format, sign, &b)
			}
		}
	}
}

func TestEmptyPartsLeaveNoTrace(t *testing.T) {
	d := Of(Section(""), Caption{}, Lines{""}, Paragraph("a"), List{Title: "t"}, Rows{Title: "t"}, Fold{Title: "t"}, Figure{},
		(*Table)(nil), Code(""), Notes{"b"})
	for format, want := range map[string]string{"txt": "a\n\nb\n", "md": "a\n\nb\n",
		"tex":  "\n{\\sloppy a\\par}\n\n{\\sloppy b\\par}\n",
		"cell": "<p>a</p>\n<p class=\"about\">b</p>\n"} {
		var b strings.Builder
		if err := d.Write(&b, format, Screen{}); err != nil || b.String() != want {
			t.Errorf("%s: got %q, %v, want %q", format, &b, err, want)
		}
	}
}
