package frame

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"fence/internal/colname"
	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
)

// Times returns the cells of a column of dates, times or Unix times. One without a zone is in UTC, and a missing one is
// the zero time. Unix times count in the column's unit. Without one, they must be from the years 2001 to 2096, in which
// their size shows it. It is an error if a cell is no time, or if the column does not show the order of day and month.
func (c Column) Times() ([]time.Time, error) {
	line, err := c.timeline()
	return line.times(), err
}

// UnixSeconds is like [Column.Times], but returns Unix times in seconds, and NaN for a missing cell.
func (c Column) UnixSeconds() ([]float64, error) {
	line, err := c.timeline()
	if err != nil {
		return nil, err
	}
	seconds := make([]float64, len(line.at))
	hasGaps := c.HasMissing()
	for row, i := range line.at {
		at := &line.Times[i]
		seconds[row] = float64(at.Unix()) + float64(at.Nanosecond())/1e9
		if hasGaps && c.Missing(row) {
			seconds[row] = math.NaN()
		}
	}
	return seconds, nil
}

// A timeline holds the times of a column.
type timeline struct {
	timestamp.Column
	at []int32 // the time of each cell; 0 for a missing one
}

var errUnlikeTimes = errors.New("only some of the times have a date or a zone, so their order is not known")

func (c Column) timeline() (timeline, error) {
	t, isText := c.data.(texts)
	if !isText {
		return c.unixTimeline()
	}
	if word, ok := t.find(func(string) bool { return true }); ok {
		if err := timestamp.CheckCell(word); err != nil {
			return timeline{}, err
		}
	}
	t.stampsOnce.Do(func() { t.stamps, t.stampsErr = timestamp.Order(0).ParseColumn(t.words) })
	noted := c.dateOrders()
	if t.stampsErr == nil && t.stamps.Alike && (noted == 0 || t.stamps.Order&^noted == 0) {
		return timeline{t.stamps, t.at}, nil
	}
	t = t.compact() // the word at fault may belong to no cell
	stamps, err := noted.ParseColumn(t.words)
	if err != nil {
		return timeline{}, err
	}
	return timeline{stamps, t.at}, nil
}

func (c Column) unixTimeline() (timeline, error) {
	line := timeline{timestamp.Column{Times: make([]time.Time, c.Len()+1), Alike: true}, make([]int32, c.Len())}
	unit := colname.Time(c.Unit())
	ints, _ := c.data.([]int64)
	for i := range line.at {
		if c.Missing(i) {
			continue
		}
		var s timestamp.Stamp
		var ok bool
		if ints != nil {
			s, ok = timestamp.UnixIn(unit, ints[i])
		} else if c.Kind() == Float {
			s, ok = timestamp.ParseUnixIn(unit, c.Text(i))
		}
		if !ok {
			return timeline{}, fmt.Errorf("%q is not a date or time such as 2026-12-24; if it is a Unix time, "+
				"state the column's unit", c.Text(i))
		}
		line.Times[i+1], line.at[i] = s.Wall, int32(i+1)
		if line.First.IsZero() {
			line.First = s
		}
	}
	return line, nil
}

// dateOrders returns the orders of day and month that the notes of a column record, or 0.
func (c Column) dateOrders() (orders timestamp.Order) {
	for _, n := range (Frame{cols: []Column{c}}).Notes() {
		orders |= timestamp.NotedOrder(n.Kind, n.Text)
	}
	return orders
}

func isTime(text string) bool { return timestamp.CheckCell(text) == nil }

func isAmbiguous(err error) bool {
	e, ok := errors.AsType[*timestamp.DateError](err)
	return ok && len(e.Readings) > 0
}

func (l timeline) times() []time.Time { return picked(l.Times, l.at) }

func (l timeline) keys() []int64 {
	if len(l.Times) > len(l.at)+1 {
		return timeKeys(l.times())
	}
	return picked(timeKeys(l.Times), l.at)
}

// timeKeys returns times as nanoseconds, or as microseconds if a year is too far away.
func timeKeys(times []time.Time) []int64 {
	keys := make([]int64, len(times))
	for i, t := range times {
		if seconds := t.Unix(); -9e9 < seconds && seconds < 9e9 {
			keys[i] = t.UnixNano()
		} else if !t.IsZero() {
			return mapped(times, time.Time.UnixMicro)
		}
	}
	return keys
}

// keysInAnyOrder returns keys for ambiguous dates, if all their readings have the same order.
func (c Column) keysInAnyOrder() (Column, error) {
	t := c.data.(texts).compact()
	keys, all := c, sliceutil.UpTo(c.Len())
	for _, order := range timestamp.Orders {
		stamps, err := order.ParseColumn(t.words)
		if err != nil || !stamps.Alike {
			continue
		}
		own := c
		own.data = timeline{stamps, t.at}.keys()
		if keys.Kind() == Int && !slices.Equal(own.sorted(all, false), keys.sorted(all, false)) {
			return c, fmt.Errorf("column %q: the order of dates such as %q depends on which number is the month; "+
				"write them like 2026-12-24", c.Name, t.words[1])
		}
		keys = own
	}
	if keys.Kind() == String {
		return c, fmt.Errorf("column %q: %w", c.Name, errUnlikeTimes)
	}
	return keys, nil
}

func (l timeline) meets(wanted signs, text string) ([]bool, error) {
	if !l.Alike {
		return nil, errUnlikeTimes
	}
	value, err := l.ParseValue(text)
	if err != nil {
		return nil, err
	}
	if value.Has != timestamp.FullDate && value.Has != l.First.Has {
		first, last := l.days()
		if value.Has == timestamp.ClockOnly && !first.Equal(last) {
			return nil, fmt.Errorf("%q: needs a date, since the times are from several days", text)
		}
		value.Wall = value.Near(first.Add(12 * time.Hour))
	}
	at, isLocal := value.UTC(), l.First.Zoned && !value.Zoned
	keep := mapped(l.Times, func(t time.Time) bool {
		if isLocal {
			t = wallOf(t)
		}
		return wanted[t.Compare(at)+1]
	})
	return picked(keep, l.at), nil
}

// days returns the earliest and the latest midnight before a cell, by the cells' own clocks.
func (l timeline) days() (first, last time.Time) {
	for _, k := range l.at {
		day := wallOf(l.Times[k]).Truncate(24 * time.Hour)
		if k > 0 && (first.IsZero() || day.Before(first)) {
			first = day
		}
		if day.After(last) {
			last = day
		}
	}
	return first, last
}

// wallOf returns what the clock of a time's zone shows, as a time in UTC.
func wallOf(t time.Time) time.Time {
	_, offset := t.Zone()
	return t.Add(time.Duration(offset) * time.Second).UTC()
}
