package frame

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"fence/internal/colname"
	"fence/internal/textutil"
)

// TimeUnit returns the unit of a column of durations, and 0 for any other column.
func (c Column) TimeUnit() time.Duration {
	if c.Kind() == String || c.Kind() == Bool {
		return 0
	}
	return colname.Time(c.Unit())
}

// A Heading names a column in a figure, a table or a screen.
type Heading struct {
	Words, Unit string
	sum         string  // says that the values are sums, if they are
	Per         float64 // divides the values to give them in Unit
}

// Heading returns the heading of a column in the unit of its values.
func (c Column) Heading() Heading {
	h, text, own := Heading{Per: 1}, cmp.Or(c.Label(), colname.Derived(c.Name)), c.Unit()
	h.Words, h.Unit = colname.Split(text)
	if colname.IsKnown(own) {
		var per float64
		if h.Words, h.Unit, per = colname.CutLabel(text, own); per != 1 || c.TimeUnit() != 0 {
			h.Unit = ""
		}
	}
	counted, _, _ := strings.Cut(own, " per ")
	isRate := strings.Contains(h.Words, " per ") && strings.Contains(own, "per ") && colname.Symbol(counted) == ""
	isNamed := slices.Contains(strings.FieldsFunc(h.Words, isSeparator), own) && c.TimeUnit() == 0
	isCount := c.Label() != "" && slices.Contains(countUnits, counted)
	if !isRate && !isNamed && !isCount {
		h.Unit = cmp.Or(h.Unit, own)
	}
	if c.Role().Kind == RoleTotal && c.Label() != "" && c.Name != "trials_paired" {
		h.sum = "total"
	}
	return h
}

// countUnits are the units that a label implies, because it says what is counted.
var countUnits = []string{"writes", "moments", "releases", "trials", "a year", "times a year"}

func isSeparator(r rune) bool { return strings.ContainsRune(" ()[]", r) }

// ChosenHeading returns the heading of a column in the unit that its author has chosen: the one that the label names,
// or else the one in which the user's own durations are written. It reports false if there is none.
func (c Column) ChosenHeading() (Heading, bool) {
	h := c.Heading()
	if _, unit, per := colname.CutLabel(c.Label(), c.Unit()); per != 0 && c.Kind() != String {
		h.Unit, h.Per = unit, per
		return h, true
	}
	return h, c.Kind() != Duration && (c.Meta.Unit == "" || c.IsRenamedData())
}

// IsRenamedData reports whether a column holds the user's own numbers under a name without their unit, as after
// Summary.As or Melt.
func (c Column) IsRenamedData() bool {
	_, named := colname.CutUnit(c.Name)
	return named == "" && (c.Role().Kind == "" || c.Role().Kind == RoleObserved)
}

// ReadableHeading is like ChosenHeading. If no unit is chosen, a duration is in seconds if a value reaches one second,
// and a setting is in microseconds if none reaches one millisecond.
func (c Column) ReadableHeading() Heading {
	h, isChosen := c.ChosenHeading()
	own := c.TimeUnit()
	isLong := func(x float64) bool { return math.Abs(x)*float64(own) >= float64(time.Second) }
	switch {
	case isChosen || own == 0:
		return h
	case slices.ContainsFunc(c.Floats(), isLong):
		return h.In("s")
	case c.isSettingBelow(time.Millisecond):
		return h.In("µs")
	case own > time.Millisecond:
		return h.In("ms")
	}
	return h
}

// isSettingBelow reports whether a column holds a parameter or a found value that is always shorter than limit, but
// not always 0.
func (c Column) isSettingBelow(limit time.Duration) bool {
	if c.role.Kind != RoleParameter && c.role.Kind != RoleFound {
		return false
	}
	longest := 0.0
	for _, x := range c.Floats() {
		if math.Abs(x) > longest { // never for NaN
			longest = math.Abs(x)
		}
	}
	return longest > 0 && longest*float64(c.TimeUnit()) < float64(limit)
}

// In returns the heading of a duration in another unit.
func (h Heading) In(unit string) Heading {
	h.Per, h.Unit = h.Per*colname.Factor(unit, h.Unit), unit
	return h
}

// Over adds the number of trials to the heading of a sum, if all rows of f have the same.
func (h Heading) Over(f Frame) Heading {
	c, err := f.Column("trials")
	if h.sum == "" || err != nil || c.Kind() != Int && c.Kind() != Float {
		return h
	}
	trials := slices.Compact(c.Floats())
	if len(trials) == 1 && 0 < trials[0] && trials[0] < 1<<53 && trials[0] == math.Trunc(trials[0]) {
		h.sum += " of " + Counted(int(trials[0]), "trial")
	}
	return h
}

// String returns the heading, such as "takeover (s)".
func (h Heading) String() string {
	if h.Unit == "%" && colname.SaysPercent(h.Words) {
		h.Unit = ""
	}
	return colname.Join(h.Words, h.Unit, h.sum)
}

// Title is like String, but begins with a capital, unless the first word is a percentile such as p99, or
// the heading is a symbol such as k.
func (h Heading) Title() string {
	if len(h.Words) == 1 || len(h.Words) > 1 && h.Words[0] == 'p' && '0' <= h.Words[1] && h.Words[1] <= '9' {
		return h.String()
	}
	return textutil.Capitalize(h.String())
}
