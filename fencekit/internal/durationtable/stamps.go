package durationtable

import (
	"cmp"
	"fmt"
	"time"

	"fence/internal/input/table"
	"fence/internal/input/textfile"
	"fence/internal/input/timestamp"
)

// Stamps say when the durations were.
type Stamps struct {
	At         []time.Duration // from any origin; nil if they are not known
	Side       Side
	Resolution time.Duration // the unit of their last digit
	Uptimes    bool          // they begin again with the process
	Column     string
	Unread     string // why a column that looks like stamps gave none
}

// A Side is the end of a duration at which its stamp was taken.
type Side int

// The sides, in the order in which columns are preferred.
const (
	Start Side = iota
	End
	Either
)

const (
	startWords = "start started begin began enter from"
	endWords   = "end ended stop exit finish finished until resume resumed continued resolved recovered completed"
	stampWords = "timestamp stamp ts t date datetime time epoch at when uptime elapsed " + startWords + " " + endWords
)

func (c *column) mayBeStamps(first string) bool {
	return startsWithDate(first) || c.called(stampWords) && c.holds() > others && c.holds() < either
}

func (c *column) side() Side {
	switch start, end := c.called(startWords), c.called(endWords); {
	case start && !end:
		return Start
	case end && !start:
		return End
	}
	return Either
}

// stamps returns those of the best column that has them in every row.
func (t *sheet) stamps(used *column) (best Stamps) {
	if c := t.columnNamed(t.header.StartColumn); c != nil && c.cells != nil {
		return t.exactStarts(c)
	}
	for i := range t.columns {
		c := &t.columns[i]
		if c == used || c.cells == nil || !c.mayBeStamps(c.cells[0]) || best.At != nil && c.side() >= best.Side {
			continue
		}
		if s, err := t.stampsIn(c, t.order); err != nil && best.At == nil {
			best.Unread = cmp.Or(best.Unread, t.unreadStamps(c, err))
		} else if s.At != nil {
			best = s
		}
	}
	return best
}

// exactStarts returns the stamps of the column that the header names.
func (t *sheet) exactStarts(c *column) Stamps {
	s, err := t.stampsIn(c, t.order)
	if err != nil {
		return Stamps{Unread: t.unreadStamps(c, err)}
	}
	return Stamps{At: s.At, Side: Start, Resolution: time.Nanosecond, Column: s.Column}
}

func (t *sheet) unreadStamps(c *column, err error) string {
	return fmt.Sprintf("%s: column %s is not used for the times: %v", t.name, listed(c), err)
}

// stampsIn reads a column of dates or numbers. It returns none for a column such as wait_time_ms, which holds durations.
func (t *sheet) stampsIn(c *column, order timestamp.Order) (Stamps, error) {
	s := Stamps{At: make([]time.Duration, len(c.cells)), Side: c.side(), Resolution: time.Hour, Uptimes: c.called("uptime"),
		Column: listed(c)}
	dated := startsWithDate(c.cells[0])
	unit, known := cmp.Or(c.unit, t.epochUnit(c)), len(c.durations) == len(c.cells)
	for i, cell := range c.cells {
		var resolution time.Duration
		if dated {
			var err error
			if s.At[i], resolution, err = readDate(cell, order); err != nil {
				return Stamps{}, fmt.Errorf("line %d: %w", t.lines[i], err)
			}
		} else if known && cell[len(cell)-1] <= '9' && unit > 0 {
			s.At[i], resolution = c.durations[i], Resolution(cell, unit)
		} else {
			s.At[i], resolution = t.number(c, cell, unit)
		}
		if resolution == 0 {
			return Stamps{}, fmt.Errorf("line %d has %q; want a date such as 2026-03-02 10:00:12.5, or a number with a unit, as in start_s",
				t.lines[i], textfile.Clip(cell))
		}
		s.Resolution = min(s.Resolution, resolution)
	}
	values := &column{name: c.name, durations: s.At}
	if !dated && c.name != t.header.StartColumn && values.holds() != times && values.rises() == 0 {
		return Stamps{}, nil
	}
	return s, nil
}

// number reads a stamp that is a number. Its resolution is 0 if it is none.
func (t *sheet) number(c *column, cell string, unit time.Duration) (at, resolution time.Duration) {
	number, own := table.CutUnit(cell)
	number, err := t.rows.Number(c.at, number)
	if unit = cmp.Or(own, unit); err != nil || unit == 0 {
		return 0, 0
	}
	if at, err = parseCount(number, unit); err != nil || at < 0 {
		return 0, 0
	}
	return at, Resolution(number, unit)
}

// epochUnit returns the unit in which the first cell is a Unix time, or 0.
func (t *sheet) epochUnit(c *column) time.Duration {
	number, _ := table.CutUnit(c.cells[0])
	number, err := t.rows.Number(c.at, number)
	if err != nil {
		return 0
	}
	_, unit := timestamp.Unix(number)
	return unit
}
