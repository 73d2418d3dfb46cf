package frame

import (
	"iter"
	"slices"
	"sync"

	"fence/internal/input/timestamp"
	"fence/internal/notebook/cellhooks"
)

// texts holds the cells of a text column as numbers of words. Sorting, joining and grouping then move and compare
// small integers, and a word is parsed once however many cells have it.
type texts struct {
	*lexicon
	at []int32 // the word of each cell; 0 for a missing one
}

func init() { cellhooks.PrivateValues = append(cellhooks.PrivateValues, texts{}) }

// A lexicon is shared by a column and by all selections of its rows, so it may have words that no cell has.
type lexicon struct {
	words      []string // words[0] is ""
	isDistinct bool     // no word is listed twice
	wordCache
}

// A wordCache holds what follows from the words. The notebook kernel knows this type by its name, and does not store
// it.
type wordCache struct {
	idsOnce sync.Once
	ids     []int32 // the same number for equal words

	stampsOnce sync.Once
	stamps     timestamp.Column // the words as times
	stampsErr  error
}

// stored returns values in the form that a column keeps them in.
func stored[T Value](values []T) any {
	if cells, ok := any(values).([]string); ok {
		return intern(len(cells), func(i int) string { return cells[i] })
	}
	return values
}

// valuesIn returns the values of a column, which must not be written to, and reports whether they have type T.
func valuesIn[T Value](c Column) ([]T, bool) {
	if t, ok := c.data.(texts); ok && kindOf[T]() == String {
		return any(t.strings()).([]T), true
	}
	values, ok := c.data.([]T)
	return values, ok
}

func (t texts) text(i int) string { return t.words[t.at[i]] }

func (t texts) strings() []string { return picked(t.words, t.at) }

// compact returns the same cells with only their own words.
func (t texts) compact() texts { return intern(len(t.at), t.text) }

// used yields the words of the cells, except "". A word may come more than once.
func (t texts) used() iter.Seq[string] {
	return func(yield func(string) bool) {
		var seen []bool
		if t.lexicon != nil && 2*len(t.words) < len(t.at) {
			seen = make([]bool, len(t.words))
		}
		for _, k := range t.at {
			if k == 0 || seen != nil && seen[k] {
				continue
			}
			if seen != nil {
				seen[k] = true
			}
			if !yield(t.words[k]) {
				return
			}
		}
	}
}

// find returns the first word of a cell that matches. It does not try "".
func (t texts) find(matches func(string) bool) (word string, found bool) {
	for word := range t.used() {
		if matches(word) {
			return word, true
		}
	}
	return "", false
}

// mapTexts returns the result of f for each cell. It calls f once for a word that many cells have.
func mapTexts[T any](t texts, f func(string) T) []T {
	if len(t.words) > len(t.at) {
		return mapped(t.at, func(k int32) T { return f(t.words[k]) })
	}
	return picked(mapped(t.words, f), t.at)
}

// edited returns the cells with each word replaced by the result of edit, which must leave "" as it is.
func (t texts) edited(edit func(string) string) texts {
	if !slices.ContainsFunc(t.words, func(word string) bool { return edit(word) != word }) {
		return t
	}
	words := intern(len(t.words), func(k int) string { return edit(t.words[k]) })
	return texts{words.lexicon, picked(words.at, t.at)}
}

// numbers returns a number for each cell that is the same for equal texts. It must not be written to.
func (t texts) numbers() []int32 {
	if t.isDistinct {
		return t.at
	}
	t.idsOnce.Do(func() {
		t.ids = internCells(len(t.words), func(k int) string { return t.words[k] }, false).at
	})
	return picked(t.ids, t.at)
}

func (t texts) pick(rows []int) any   { return texts{t.lexicon, picked(t.at, rows)} }
func (t texts) slice(lo, hi int) any  { return texts{t.lexicon, t.at[lo:hi:hi]} }
func (t texts) blank(mask []bool) any { return texts{t.lexicon, blanked(t.at, mask, 0)} }
func (t texts) gather(rows []int) any { return texts{t.lexicon, gathered(t.at, rows, 0)} }

func (t texts) stack(all []Column) any {
	parts := mapped(all, func(c Column) texts { return c.data.(texts) })
	if !slices.ContainsFunc(parts, func(part texts) bool { return part.lexicon != t.lexicon }) {
		return texts{t.lexicon, slices.Concat(mapped(parts, func(part texts) []int32 { return part.at })...)}
	}
	var words []string
	starts, cells := make([]int, len(parts)+1), 0
	for i, part := range parts {
		if len(part.words) > len(part.at)+1 {
			parts[i] = part.compact()
		}
		words, cells = append(words, parts[i].words...), cells+len(part.at)
		starts[i+1] = len(words)
	}
	// Words that repeat are labels, which a join or a grouping will compare. Others are not worth merging.
	nearlyAllDiffer := cells-len(words) < cells/10
	merged := internCells(len(words), func(k int) string { return words[k] }, nearlyAllDiffer)
	at := make([]int32, 0, cells)
	for i, part := range parts {
		numbers := merged.at[starts[i]:starts[i+1]]
		for _, k := range part.at {
			at = append(at, numbers[k])
		}
	}
	return texts{merged.lexicon, at}
}

func (t texts) interleave(cols []Column) any {
	return intern(len(cols)*len(t.at), func(i int) string { return cols[i%len(cols)].Text(i / len(cols)) })
}

func (texts) unequal(c, d Column, from int) int {
	for i := from; i < min(c.Len(), d.Len()); i++ {
		if c.Missing(i) != d.Missing(i) || c.Text(i) != d.Text(i) {
			return i
		}
	}
	return -1
}
