package study

import (
	"fmt"
	"log"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/colname"
	"fence/internal/experiment/rowinfo"
	"fence/internal/experiment/sweepspec"
	"fence/internal/sliceutil"
)

// inOtherUnit returns the column of durations that a word such as takeover_ms names in another unit.
func (t Table) inOtherUnit(word string) (frame.Column, bool) {
	bare, unit := colname.CutUnit(strings.ReplaceAll(word, "-", "_"))
	for _, c := range t.columns() {
		own, _ := colname.CutUnit(strings.ReplaceAll(c.Name, "-", "_"))
		if own == bare && rowinfo.UnitOfTime(unit) != 0 && rowinfo.TimeIn(c) != 0 {
			return c, true
		}
	}
	return frame.Column{}, false
}

// converting converts each duration that is requested in another unit, such as takeover_ms for takeover_s. The result
// replaces the stored column, unless both are requested.
func (t Table) converting(words ...string) Table {
	for _, word := range words {
		if _, err := sweepspec.Column(t.f, word); err == nil {
			continue
		}
		word = strings.TrimSuffix(strings.TrimSuffix(word, "_low"), "_high")
		c, ok := t.inOtherUnit(word)
		if !ok {
			continue
		}
		_, unit := colname.CutUnit(strings.ReplaceAll(word, "-", "_"))
		before := t
		t = t.converted(c, word, unit)
		if slices.Contains(words, c.Name) || slices.Contains(words, sweepspec.Bare(c.Name)) {
			for _, name := range sliceutil.Where([]string{c.Name, c.Name + "_low", c.Name + "_high"}, before.has) {
				t.f = nb.Must(t.f.With(before.column(name)))
			}
		}
	}
	return t
}

// converted converts a duration column and its limits to a unit, and renames them. Related columns such as NAME_count
// are renamed too.
func (t Table) converted(c frame.Column, name, unit string) Table {
	from, to := float64(rowinfo.TimeIn(c)), float64(rowinfo.UnitOfTime(unit))
	for _, suffix := range []string{"", "_low", "_high", "_trials", "_count", "_missing", "_basis"} {
		old, err := t.f.Column(c.Name + suffix)
		if err != nil {
			continue
		}
		t.f = nb.Must(t.f.Rename(old.Name, name+suffix))
		if suffix == "" || suffix == "_low" || suffix == "_high" {
			values := sliceutil.Map(rowinfo.Numbers(old), func(x float64) float64 { return x * from / to })
			label := colname.Join(rowinfo.LabelOf(old).Words, unit)
			old.Name, old.Meta.Unit = name+suffix, unit
			t = t.replacing(old, frame.Floats(old.Name, values).WithMeta(old.Meta).WithLabel(label))
		}
	}
	if i := slices.Index(t.parameters, c.Name); i >= 0 {
		t.parameters = slices.Replace(slices.Clone(t.parameters), i, i+1, name)
	}
	return t
}

// warnOfUnit says once that a name without a unit gives a duration that is not in milliseconds.
func warnOfUnit(word string, c frame.Column) {
	_, given := colname.CutUnit(strings.ReplaceAll(word, "-", "_"))
	if own := rowinfo.TimeIn(c); given != "" || own == 0 || own == time.Millisecond {
		return
	}
	text := fmt.Sprintf("%s is in %s, not in ms; to choose the unit, write %[1]s_ms or %[1]s_s", word,
		rowinfo.LabelOf(c).Unit)
	if _, repeated := printed.LoadOrStore(text, true); !repeated {
		log.Printf("study: %s", text)
	}
}
