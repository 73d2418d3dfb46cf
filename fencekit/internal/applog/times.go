package applog

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/internal/durationtable"
	"fence/fencekit/trace"
	"fence/internal/input/duration"
	"fence/internal/input/table"
	"fence/internal/input/textfile"
	"fence/internal/input/timestamp"
)

// timeCells holds the cells of a row that contain times or durations.
type timeCells struct{ time, until, ttl, clock cell }

func (t *timeCells) of(field string) *cell {
	switch field {
	case "time":
		return &t.time
	case "until":
		return &t.until
	case "ttl":
		return &t.ttl
	case "clock":
		return &t.clock
	}
	return nil
}

// moment is a time or, if that is zero, a count from a start that the file does not name.
type moment struct {
	trace.Time
	count    time.Duration
	step     time.Duration // of its last digit
	yearless bool
}

// axis holds the time of the previous row.
type axis struct {
	last  moment
	at    time.Duration // of last
	dated time.Time     // the last time without a year, with the one that it was given
}

var errMixed = errors.New("must be the same kind of time as those before it: " +
	"a date with a time, a time of day, or a number counted from the start")

// setTimes places an event, at first relative to the first row. The end of a lease waits in ttl until the rows are sorted.
func (r *reader) setTimes(e *trace.Event, cells timeCells) error {
	now, err := r.rowTime(e, cells.time)
	if err == nil {
		err = r.step(now)
	}
	if err != nil {
		return cells.time.wrap(err)
	}
	e.At, e.Clock = r.at, r.at
	r.stamps.note(e.Actor, now.step)
	after := func(c cell) (time.Duration, error) {
		switch m, err := r.parseMoment(e.Line, c, cells.time.unit); {
		case err != nil:
			return 0, err
		case m.IsZero() != now.IsZero():
			return 0, fmt.Errorf("%w; if this is the length of a lease, put it in the field ttl", errMixed)
		case m.IsZero():
			return m.count - now.count, nil
		case c == cells.until:
			return now.Until(m.Time)
		default:
			return m.Sub(now.Time)
		}
	}
	if cells.clock.text != "" {
		ahead, err := after(cells.clock)
		if e.Clock += ahead; err != nil {
			return cells.clock.wrap(err)
		}
	}
	end, left := cells.until, after
	if end.text == "" {
		end, left = cells.ttl, parseLength
	}
	if end.text == "" || !givesLease(e.Kind) {
		return nil
	}
	ttl, err := left(end)
	switch {
	case errors.Is(err, errNoUnit) && !end.mapped:
		maps := "ttl=ttl:s or ttl=ttl:ms"
		if looksLikeNanoseconds(end) {
			maps = "ttl=ttl:ns"
		}
		r.assume(e.Line, "ttl has no unit and is not used; --map "+maps+" gives it one")
		return nil
	case err != nil:
		return end.wrap(err)
	case end == cells.ttl && ttl <= 0:
		r.assume(e.Line, "a ttl of 0 or less is ignored")
		return nil
	case end == cells.ttl:
		r.assume(e.Line, audit.LastsForTTL)
		if ttl > 10*day && looksLikeNanoseconds(end) {
			r.assume(e.Line, "the ttl is more than 10 days; if it counts nanoseconds, as slog does, say ttl=COLUMN:ns")
		}
	}
	e.Fields = append(e.Fields, trace.D("ttl", ttl))
	return nil
}

// looksLikeNanoseconds reports whether the length of a lease is too large a number for another unit.
func looksLikeNanoseconds(c cell) bool {
	x, _ := strconv.ParseFloat(c.number(), 64) // 0 if it is no number
	return x >= 1e8
}

func (c cell) wrap(err error) error {
	if _, quotesCell := errors.AsType[*timestamp.DateError](err); quotesCell {
		return fmt.Errorf("column %q: %w", textfile.Clip(c.name), err)
	}
	return fmt.Errorf("column %q is %q: %w", textfile.Clip(c.name), textfile.Clip(c.text), err)
}

// step moves the axis to the next row.
func (r *reader) step(now moment) (err error) {
	if len(r.log.Events) == 0 {
		r.log.Header.Origin, r.last, r.at = now.Time, now, now.count
	}
	at := now.count
	switch origin := r.log.Header.Origin; {
	case now.IsZero() != origin.IsZero() || now.HasDate() != origin.HasDate():
		return errMixed
	case now.yearless != r.last.yearless:
		return errors.New("some times have a year and others do not; either all or none must have one")
	case now.HasDate():
		at, err = now.Sub(origin)
	case !now.IsZero():
		var d time.Duration
		d, err = now.Sub(r.last.Time)
		at = r.at + d
	}
	r.last, r.at = now, at
	return err
}

// rowTime reads the time of a row. A time of day takes its date from the column date, if there is one.
func (r *reader) rowTime(e *trace.Event, c cell) (moment, error) {
	if date := e.First("date"); date != "" {
		if s, _ := timestamp.Parse(c.text); s.Has == timestamp.ClockOnly {
			if _, err := timestamp.Parse(date + " " + c.text); err == timestamp.ErrNone {
				r.assume(e.Line, "the date is not used, since it is not written like 2026-12-24")
			} else {
				c.text = date + " " + c.text
			}
		}
	}
	now, err := r.parseMoment(e.Line, c, 0)
	if err == errNoYear {
		return r.withYear(e.Line, c.text), nil
	}
	return now, err
}

var (
	errNoYear = errors.New("must have a year")

	epochRemarks = map[time.Duration]string{
		time.Second:      "a number is taken as Unix time in seconds",
		time.Millisecond: "a number is taken as Unix time in milliseconds",
		time.Microsecond: "a number is taken as Unix time in microseconds",
		time.Nanosecond:  "a number is taken as Unix time in nanoseconds",
	}
)

// parseMoment reads an instant. A count whose column has no unit has the usual one.
func (r *reader) parseMoment(line int, c cell, usual time.Duration) (moment, error) {
	if isSmallWholeNumber(c.text) { // a shortcut for speed
		return r.parseSinceStart(line, c.number(), c.unit, usual)
	}
	if mayBeNumericDate(c.text) {
		r.file.order.Learn(c.text)
	} else if t, ok := trace.ParseTime(c.text); ok {
		return moment{Time: t, step: t.Resolution()}, nil
	}
	switch s, err := r.file.order.Parse(c.text); {
	case err == timestamp.ErrNone:
		return r.parseCount(line, c, usual)
	case err != nil:
		return moment{}, err
	case s.Has == timestamp.MonthAndDay:
		return moment{}, errNoYear
	default:
		return momentOf(s), nil
	}
}

// momentOf converts a stamp with a full date. It is printed with a blank before the time, as such logs write it.
func momentOf(s timestamp.Stamp) moment {
	t, _ := trace.ParseTime(strings.Replace(s.String(), "T", " ", 1))
	return moment{Time: t, step: s.Step}
}

// mayBeNumericDate reports whether a time starts like 3/4/2026, whose meaning depends on the other dates of its file.
func mayBeNumericDate(text string) bool {
	i := strings.IndexAny(text[:min(len(text), 3)], "/-.")
	return i > 0 && strings.Contains(text, ":")
}

// parseCount reads an instant that is a number: Unix time, or a count from a start that the file does not name.
func (r *reader) parseCount(line int, c cell, usual time.Duration) (moment, error) {
	number, unit := c.amount()
	if _, err := strconv.ParseFloat(number, 64); err != nil {
		if d, err := duration.ParseCell(c.text); err == nil && d.Abs() < longest {
			return moment{count: d, step: lastPlace(d)}, nil
		}
		return moment{}, errors.New("must be a time such as 2026-12-24T12:03:04.100+01:00 or 12:03:04.100, or a number")
	}
	counts := usual != 0 && r.last.IsZero()
	if s, epoch := timestamp.Unix(number); epoch != 0 && cmp.Or(unit, epoch) == epoch && !counts {
		if i := strings.IndexByte(number, 'E'); 0 < i && i < 10 {
			return moment{}, errors.New("a spreadsheet has rounded this timestamp; must have all its digits")
		}
		r.assume(line, epochRemarks[epoch])
		return moment{Time: trace.TimeOf(s.Wall), step: s.Step}, nil
	}
	return r.parseSinceStart(line, number, unit, usual)
}

// isSmallWholeNumber reports whether a text is a whole number below 10⁹, which is neither a date nor Unix time.
func isSmallWholeNumber(text string) bool {
	return text != "" && len(text) <= 9 && !strings.ContainsFunc(text, func(c rune) bool { return c < '0' || c > '9' })
}

// parseSinceStart reads a number as the time since a start that the file does not name. The unit is 0 if none is given.
func (r *reader) parseSinceStart(line int, number string, unit, usual time.Duration) (moment, error) {
	if unit == 0 && usual == 0 {
		r.assume(line, "a time without a unit is taken as milliseconds; for seconds, use --map time=COLUMN:s")
	}
	unit = cmp.Or(unit, usual, time.Millisecond)
	d, err := scale(number, unit)
	return moment{count: d, step: durationtable.Resolution(plainNumber(number), unit)}, err
}

// lastPlace returns the largest power of ten that divides d, up to a second.
func lastPlace(d time.Duration) time.Duration {
	place := time.Nanosecond
	for place < time.Second && d%(10*place) == 0 {
		place *= 10
	}
	return place
}

// withYear reads "Mar  2 10:00:00", as syslog and klog have it, into the year that brings it nearest to the row before.
func (r *reader) withYear(line int, text string) moment {
	s, _ := r.file.order.Parse(text) // moment has checked it
	if len(r.log.Events) > 0 {
		s.Wall = s.Near(r.dated)
	}
	r.dated = s.Wall
	r.assume(line, "the time has no year: the year 2000 is assumed")
	s.Has = timestamp.FullDate
	m := momentOf(s)
	m.yearless = true
	return m
}

// amount returns the number in a cell, and its unit or that of its column.
func (c cell) amount() (number string, unit time.Duration) {
	c.text, unit = table.CutUnit(c.text)
	return c.number(), cmp.Or(unit, c.unit)
}

var errNoUnit = errors.New("must be a duration with a unit, such as 30s; " +
	"or give the unit in the map, as in ttl=COLUMN:s")

func parseLength(c cell) (time.Duration, error) {
	if d, err := duration.ParseCell(c.text); err == nil {
		return d, nil
	}
	number, unit := c.amount()
	if unit == 0 {
		return 0, errNoUnit
	}
	return scale(number, unit)
}

// longest bounds the counts of a file, so that the difference of two is still a duration.
const longest = 4e9 * time.Second

// scale multiplies exactly; a float64 has too few digits for Unix time in nanoseconds.
func scale(number string, unit time.Duration) (time.Duration, error) {
	x, err := strconv.ParseFloat(number, 64)
	if err != nil || !(math.Abs(x*unit.Seconds()) < longest.Seconds()) {
		return 0, errors.New("must be a number that amounts to less than 126 years")
	}
	whole, decimals, _ := strings.Cut(plainNumber(number), ".")
	n, _ := strconv.ParseInt(whole, 10, 64) // both are parts of a number, or empty
	if decimals == "" {
		return time.Duration(n) * unit, nil
	}
	part, _ := strconv.ParseFloat("."+decimals+"0", 64)
	return time.Duration(n)*unit + time.Duration(math.Round(math.Copysign(part, x)*float64(unit))), nil
}

// plainNumber writes a number without an exponent.
func plainNumber(number string) string {
	if !strings.ContainsFunc(number, func(c rune) bool { return c > '9' }) {
		return number
	}
	x, _ := strconv.ParseFloat(number, 64) // the callers have checked it
	return strconv.FormatFloat(x, 'f', -1, 64)
}
