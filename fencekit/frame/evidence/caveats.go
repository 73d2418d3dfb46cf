package evidence

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A Caveat changes what a reader may conclude from a result: a bias, an assumed tail, a missed precision, a setting
// that defeats the experiment or is unsafe, or a violated guarantee. A result stores it in the notes of the cells that
// it concerns, and every output format prints its fact.
type Caveat struct {
	Fact   string // one sentence, without its full stop
	Remedy string // only screens and standard error show it; may be empty
	// Of the caveats that have the same Kind and a Size, only the largest is printed. Kind defaults to Warning.
	Kind string
	Size float64
}

// AsCaveats returns a caveat for each text. The first line of a text is the fact, and the rest is the remedy.
func AsCaveats(texts ...string) []Caveat {
	return sliceutil.Map(texts, func(text string) Caveat {
		fact, remedy, _ := strings.Cut(text, "\n")
		return Caveat{Fact: strings.TrimSuffix(fact, "."), Remedy: remedy}
	})
}

// String returns the fact and the remedy.
func (c Caveat) String() string {
	if c.Remedy == "" {
		return c.Fact
	}
	return c.Fact + "; " + c.Remedy
}

// Facts returns the fact of each caveat as a sentence.
func Facts(caveats []Caveat) []string {
	return sliceutil.Map(caveats, func(c Caveat) string { return textutil.Capitalize(c.Fact) + "." })
}

// remedyFor begins the kind of a note that holds a remedy. The text of the caveat's own note follows.
const remedyFor = "remedy for "

// CaveatNotes returns the notes that store some caveats. [frame.Frame.Caption] ends with their facts.
func CaveatNotes(caveats ...Caveat) (notes []frame.Note) {
	for _, c := range caveats {
		fact := Doubt(cmp.Or(c.Kind, Warning), c.Fact, c.Size)
		// A frame's caption does not depend on the columns that are shown.
		fact.InCaption = c.Kind != Horizon && c.Kind != ShortRecording
		notes = append(notes, fact)
		if c.Remedy != "" {
			notes = append(notes, frame.Note{Kind: remedyFor + fact.Text, Text: c.Remedy})
		}
	}
	return notes
}

// CaveatOf returns the first caveat of a kind among the notes of a cell. It is zero if there is none.
func CaveatOf(notes []frame.Note, kind string) Caveat {
	facts := OfKind(notes, kind)
	if facts == nil {
		return Caveat{}
	}
	c := Caveat{Fact: facts[0].Text, Kind: kind, Size: facts[0].Value}
	if remedies := OfKind(notes, remedyFor+c.Fact); remedies != nil {
		c.Remedy = remedies[0].Text
	}
	return c
}

// AssumptionNotes returns the notes for what a model assumes. The first line of a text goes into captions, and the rest
// only onto screens. Either may be empty.
func AssumptionNotes(texts ...string) (notes []frame.Note) {
	for _, c := range AsCaveats(texts...) {
		kindOfRest := Assumption
		if c.Fact != "" {
			notes = append(notes, CaptionDoubt(Assumption, c.Fact, 0))
			kindOfRest = Hint
		}
		if c.Remedy != "" {
			notes = append(notes, Doubt(kindOfRest, strings.TrimSuffix(c.Remedy, "."), 0))
		}
	}
	return notes
}

// Assumptions returns what the cells of a frame assume, for a screen.
func Assumptions(f frame.Frame) []string {
	return sliceutil.Distinct(sliceutil.Map(FindNotes(f, Assumption, Hint), func(n frame.Note) string {
		if n.InCaption {
			return WithScope(f, n)
		}
		return n.Text
	}))
}

// IsCaveat reports whether a note states a caveat. Every doubt does, unless its text is only a part of a sentence or
// describes the model.
func IsCaveat(n frame.Note) bool {
	return n.Effect == frame.NoteDoubts && n.Text != "" &&
		!slices.Contains([]string{Assumption, Hint, Rule, Low, High}, n.Kind)
}

// IsOfCaveat reports whether a note states a caveat or its remedy.
func IsOfCaveat(n frame.Note) bool { return IsCaveat(n) || strings.HasPrefix(n.Kind, remedyFor) }

// WithoutCaveats returns the frame without the notes that state a caveat, or from which one is computed.
func WithoutCaveats(f frame.Frame) frame.Frame {
	stripped := Without(f.WithoutNotes(IsCaveat), ScaledWork, Violated, Low, High)
	return keepingRareMarks(stripped, f)
}

// Caveats returns the caveats that the cells of a frame state, each once. A fact that concerns only some rows names
// them. Select the columns that are shown first.
func Caveats(f frame.Frame) (caveats []Caveat) {
	const mostOfAKind, mostRemedies = 8, 3
	notes := f.NotesWhere(func(n frame.Note) bool { return IsCaveat(n) || strings.HasPrefix(n.Kind, remedyFor) })
	ofKind, omitted := map[string]int{}, 0
	for _, n := range keepLargest(sliceutil.Where(notes, IsCaveat)) {
		ofKind[n.Kind]++
		if ofKind[n.Kind] > mostOfAKind {
			omitted++
			continue
		}
		c := Caveat{Fact: WithScope(f, n), Kind: n.Kind, Size: n.Value}
		if remedies := OfKind(notes, remedyFor+n.Text); len(remedies) > 1 {
			scoped := func(remedy frame.Note) string { return WithScope(f, remedy) }
			c.Remedy = strings.Join(sliceutil.Map(remedies[:min(len(remedies), mostRemedies)], scoped), "; ")
		} else if remedies != nil {
			c.Remedy = remedies[0].Text
		}
		caveats = append(caveats, c)
	}
	if omitted > 0 {
		caveats = append(caveats, Caveat{Fact: "other rows have " + textutil.Count(omitted, "more warning")})
	}
	return caveats
}

// keepLargest keeps one note of each kind that has a value, and one for each text otherwise.
func keepLargest(notes []frame.Note) (kept []frame.Note) {
	position := map[frame.Note]int{}
	for _, n := range notes {
		i, known := position[identity(n)]
		if !known {
			position[identity(n)] = len(kept)
			kept = append(kept, n)
		} else if n.Value > kept[i].Value {
			kept[i] = n
		}
	}
	return kept
}

// identity returns equal values for notes that state the same caveat. The texts of those differ if they include its
// size. The value of a [Source] is no size, but its position in a list.
func identity(n frame.Note) frame.Note {
	if n.Value != 0 && n.Kind != Source {
		return frame.Note{Kind: n.Kind}
	}
	return frame.Note{Kind: n.Kind, Text: n.Text}
}

// WithScope returns the text of a note, followed by its rows unless every row has it.
func WithScope(f frame.Frame, note frame.Note) string {
	if note.Kind == Horizon { // it concerns a whole experiment
		return note.Text
	}
	return InRows(f, note.Text, hasNote(f, note))
}

// hasNote returns a function that reports whether a row has a note, or another that states the same caveat.
func hasNote(f frame.Frame, note frame.Note) func(row int) bool {
	// These name a recording or the numbers of one cell, which are not true of other rows.
	isSpecific := note.Kind == ShortRecording || note.Kind == Fitted && note.Value > 1
	f = f.WithoutNotes(func(n frame.Note) bool {
		return identity(n) != identity(note) || isSpecific && n.Text != note.Text
	})
	columns := sliceutil.Where(Columns(f), func(c frame.Column) bool { return frame.Must(frame.New(c)).Notes() != nil })
	return func(row int) bool {
		return slices.ContainsFunc(columns, func(c frame.Column) bool { return len(c.Notes(row)) > 0 })
	}
}

// InAllRows returns the texts of the notes of a kind that every row has.
func InAllRows(f frame.Frame, kind string) []string {
	isInAll := func(n frame.Note) bool { return sliceutil.Count(sliceutil.UpTo(f.Rows()), hasNote(f, n)) == f.Rows() }
	return Texts(sliceutil.Where(FindNotes(f, kind), isInAll), kind)
}

// HasShortRecording reports whether a cell has the caveat [ShortRecording].
func HasShortRecording(f frame.Frame, column string, row int) bool {
	c, err := f.Column(column)
	return err == nil && cellNotes(c, row, ShortRecording) != nil
}
