package frame

import (
	"math"
	"slices"
	"strings"
	"time"

	"fence/internal/input/timestamp"
	"fence/internal/lazyregexp"
)

// A TimeAxis holds a column of timestamps as positions on an axis.
type TimeAxis struct {
	// Seconds has the Unix time of each row, plus the offset of the first row's zone. So it reads as that zone's clock.
	Seconds []float64
	timestamp.Column
}

// TimeAxis reads a text column in which every cell is a timestamp. It reports false for any other column, and for
// timestamps whose order would be a guess: those with and without a zone or a date, and times of day that seem to pass
// midnight.
func (c Column) TimeAxis() (t TimeAxis, ok bool) {
	t, ok = c.timeAxisWithGaps()
	return t, ok && !slices.ContainsFunc(t.Seconds, math.IsNaN)
}

// timeAxisWithGaps is like [Column.TimeAxis], but accepts missing cells, whose Seconds are NaN.
func (c Column) timeAxisWithGaps() (t TimeAxis, ok bool) {
	var err error
	if t.Column, err = c.parseStamps(); err != nil || !t.Alike {
		return t, false
	}
	t.Seconds = make([]float64, len(t.Times))
	previous := math.NaN()
	for row, at := range t.Times {
		if c.Missing(row) {
			t.Seconds[row] = math.NaN()
			continue
		}
		t.Seconds[row] = t.seconds(at)
		if at.IsZero() && c.Text(row) == "" || t.First.Has != timestamp.FullDate && t.Seconds[row] < previous-12*3600 {
			return t, false
		}
		previous = t.Seconds[row]
	}
	return t, true
}

// OrderNotes returns the note that records how the cells of a column are ordered, for an order that a subset of the
// cells may not show: that they are versions, or the order of their day and month. It returns an error for an ambiguous
// date.
func (c Column) OrderNotes() ([]Note, error) {
	if c.HasVersions() {
		return []Note{VersionsNote()}, nil
	}
	isISO := func(text string) bool { return text == "" || len(text) >= len("2026-12-24") && text[4] == '-' }
	areISO := true
	for text := range c.Strings() {
		if areISO = isISO(text); !areISO {
			break
		}
	}
	if areISO { // they show their order themselves
		return nil, nil
	}
	stamps, err := c.parseStamps()
	if isAmbiguous(err) {
		return nil, err
	}
	if err != nil || !stamps.Alike || !slices.Contains(timestamp.Orders[:], stamps.Order) {
		return nil, nil
	}
	for row := range c.Len() {
		if _, err := timestamp.Parse(timestamp.Complete(c.Text(row))); isAmbiguous(err) {
			return []Note{{Kind: timestamp.OrderNote, Text: stamps.Order.Fields()}}, nil
		}
	}
	return nil, nil
}

// unixName matches the names of columns that may hold Unix times. Size alone cannot tell them from other numbers.
var unixName = lazyregexp.New(`(?i)timestamp|unix|epoch|_at$|^(t|ts|time|date|datetime)(_[mun]?s)?$|^modified$|` +
	`(start|begin|end|finish|event|arrival|creation|create|update)_?time$`)

// millisName matches further names under which pandas writes dates, always as milliseconds. A smaller number may be a
// duration in nanoseconds.
var millisName = lazyregexp.New(`(?i)_time$|^_*index$`)

// FormatUnixTimes converts a numeric column of Unix times to timestamps. It reports false for any other column.
func (c Column) FormatUnixTimes() (stamps Column, ok bool) {
	isNamed := unixName.MatchString(c.Name)
	if c.Kind() != Int && c.Kind() != Float || !isNamed && !millisName.MatchString(c.Name) {
		return c, false
	}
	texts, missing := make([]string, c.Len()), make([]bool, c.Len())
	for row := range texts {
		s, unit := timestamp.Unix(c.Text(row))
		missing[row] = c.Missing(row)
		isOther := c.TimeUnit() != 0 && c.TimeUnit() != unit
		if !missing[row] && (unit == 0 || isOther || !isNamed && unit != time.Millisecond) {
			return c, false
		}
		texts[row] = s.Wall.Format(time.RFC3339Nano)
	}
	return Strings(c.Name, texts).WithMissing(missing).WithRole(c.Role()).WithLabel("time"), true
}

// HasTimes reports whether a column starts with a timestamp or holds Unix times.
func (c Column) HasTimes() bool {
	c, _ = c.FormatUnixTimes()
	return c.startsWithTime()
}

// startsWithTime reports whether the first value of a column is a timestamp, perhaps an ambiguous one.
func (c Column) startsWithTime() bool {
	for row := 0; c.Kind() == String && row < c.Len(); row++ {
		if !c.Missing(row) {
			_, err := timestamp.Parse(timestamp.Complete(c.Text(row)))
			return err == nil || isAmbiguous(err)
		}
	}
	return false
}

// parseStamps reads a column of timestamps in the orders of day and month that its cells and their notes allow.
func (c Column) parseStamps() (timestamp.Column, error) {
	if !c.startsWithTime() {
		return timestamp.Column{}, timestamp.ErrNone
	}
	return c.dateOrders().ParseColumn(Must(Values[string](c)))
}

// CheckDateOrder returns an error about the first date in a column whose day and month no other cell tells apart.
func (c Column) CheckDateOrder() error {
	if _, err := c.parseStamps(); isAmbiguous(err) {
		return err
	}
	return nil
}

func (t TimeAxis) seconds(at time.Time) float64 {
	return float64(at.Unix()+int64(t.First.Offset/time.Second)) + float64(at.Nanosecond())/1e9
}

// Position returns the position of a timestamp or a Unix time. One without a zone or a date takes those of the first
// row.
func (t TimeAxis) Position(text string) (float64, error) {
	s, err := t.ParseValue(text)
	if err != nil {
		return math.NaN(), err
	}
	s.Wall = s.Near(t.First.Wall.Truncate(24 * time.Hour).Add(12 * time.Hour))
	if !s.Zoned {
		s.Offset = t.First.Offset
	}
	return t.seconds(s.UTC()), nil
}

// Unit returns the text that an axis label adds to the times at its ticks: the first day and the zone, if known.
func (t TimeAxis) Unit() string {
	var layout string
	if t.First.Has == timestamp.FullDate {
		layout = "from 2006-01-02"
	}
	switch {
	case !t.First.Zoned:
	case layout == "":
		layout = "UTCZ07:00"
	default:
		layout += ", UTCZ07:00"
	}
	return strings.TrimSuffix(t.earliest().Format(layout), "Z")
}

func (t TimeAxis) earliest() time.Time {
	offset := int64(t.First.Offset / time.Second)
	return time.Unix(int64(slices.Min(t.Seconds))-offset, 0).In(time.FixedZone("", int(offset)))
}
