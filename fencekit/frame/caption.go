package frame

import (
	"slices"
	"strings"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Caption returns the caption, or "" if there is none. It is the text given to [Frame.WithCaption], followed by the
// sentences in the notes of the cells; see [Note]. A sentence that applies only to some rows says to which.
func (f Frame) Caption() string {
	const mostOfAKind = 8
	text, ofKind, omitted := f.caption, map[string]int{}, 0
	sentences := f.sentences()
	for _, note := range sentences {
		ofKind[note.Kind]++
		if ofKind[note.Kind] > mostOfAKind {
			omitted++
			continue
		}
		hasOther := slices.ContainsFunc(sentences, func(n Note) bool { return n.Kind == note.Kind && n != note })
		text = textutil.Sentences(text, note.Text+f.scope(note, hasOther))
	}
	if omitted > 0 {
		text = textutil.Sentences(text, Counted(omitted, "more remark")+" omitted")
	}
	return text
}

// WithCaption returns a copy of the frame with the given caption, which replaces the sentences from notes too. The
// text, HTML, Markdown and LaTeX formats show the caption above the table.
func (f Frame) WithCaption(text string) Frame {
	f.caption = text
	return f.editingNotes(func(n Note) (Note, bool) {
		keep := !n.InCaption || n.Effect != ""
		n.InCaption = false
		return n, keep
	})
}

// sentences returns the notes that the caption shows, with the doubts last.
func (f Frame) sentences() (shown []Note) {
	largest := map[string]int{} // by kind, the position of the note that has a Value
	for _, note := range f.NotesWhere(func(n Note) bool { return n.InCaption && n.Text != "" }) {
		i, known := largest[note.Kind]
		switch {
		case note.Value == 0:
			shown = append(shown, note)
		case !known:
			largest[note.Kind] = len(shown)
			shown = append(shown, note)
		case note.Value > shown[i].Value:
			shown[i] = note
		}
	}
	doubts := sliceutil.Where(shown, Note.isDoubt)
	return append(slices.DeleteFunc(shown, Note.isDoubt), doubts...)
}

// scope says in parentheses which rows a sentence applies to, or returns "" if it applies to all. It then names the
// columns if they distinguish the sentence from another of the same kind, as after a join.
func (f Frame) scope(note Note, hasOther bool) string {
	says := func(n Note) bool { return n == note || n.Kind == note.Kind && n.Value != 0 && note.Value != 0 }
	isEverywhere := func(n *cellNotes) bool { return !slices.Contains(n.sets.having(says), false) }
	if !hasOther && slices.ContainsFunc(f.distinctNotes(), isEverywhere) { // the usual case needs no look at the rows
		return ""
	}
	marked, has := make([]bool, f.Rows()), map[*cellNotes]bool{}
	for _, n := range f.distinctNotes() {
		inSet := n.sets.having(says)
		for row := range marked {
			if inSet[n.index(row)] {
				marked[row] = true
				has[n] = true
			}
		}
	}
	if slices.Contains(marked, false) {
		return " (" + f.describeRows(marked) + ")"
	}
	results := sliceutil.Where(f.cols, func(c Column) bool { return c.role.isStatistic() && !c.role.Limit })
	own := Frame{cols: sliceutil.Where(results, func(c Column) bool { return has[c.notes] })}.Columns()
	if hasOther && len(own) > 0 && len(own) < len(results) {
		return " (for " + textutil.Few(own, 3, "") + ")"
	}
	return ""
}

// describeRows names some rows by a few values of a parameter that no other row has, or else counts them.
// Its wording is frozen: a stored caption that differs from the computed one counts as edited.
func (f Frame) describeRows(marked []bool) string {
	const mostValues = 3
	for _, c := range f.cols {
		if c.role.Kind != RoleParameter {
			continue
		}
		valueOf, first := c.Codes()
		separates := true
		for row, value := range valueOf {
			separates = separates && marked[row] == marked[first[value]]
		}
		own := sliceutil.Where(first, func(row int) bool { return marked[row] })
		if separates && len(own) <= mostValues && !slices.ContainsFunc(own, c.Missing) {
			return strings.Join(mapped(own, func(row int) string { return c.describeCell(c.Text(row)) }), ", ")
		}
	}
	count := sliceutil.Count(marked, func(is bool) bool { return is })
	return Grouped(int64(count)) + " of " + Counted(len(marked), "row")
}

// captionsAsNotes prepares frames for being combined. If they have notes and differ in the captions that were given to
// them, each such caption becomes a note of the cells that it describes.
func captionsAsNotes(frames ...Frame) []Frame {
	differs := func(f Frame) bool { return f.caption != frames[0].caption }
	if !slices.ContainsFunc(frames, Frame.hasNotes) || !slices.ContainsFunc(frames, differs) {
		return frames
	}
	return mapped(frames, func(f Frame) Frame {
		note := []Note{{Text: f.caption, InCaption: true}}
		if f.caption == "" {
			return f
		}
		f.caption = ""
		return f.WithNotes(func(int) []Note { return note })
	})
}
