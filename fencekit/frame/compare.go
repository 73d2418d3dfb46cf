package frame

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/colname"
	"fence/internal/input/duration"
	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
)

// This file decides which cells are equal, and what their order is. Dates and versions stay text, so that every file
// keeps their spelling. They get whole numbers as keys when they are compared.

// Parse reads a value that a user has typed, and returns it as a column of one cell for [Column.Compare]. A number is
// in the unit of c. A duration or a percentage is converted to that unit. A whole number stays exact.
func (c Column) Parse(text string) (Column, error) {
	switch c.Kind() {
	case String:
		return Strings(c.Name, []string{text}), nil
	case Bool:
		b, err := parseBool(text)
		return Bools(c.Name, []bool{b}), err
	}
	number := strings.ReplaceAll(text, " ", "")
	if c.Unit() == "%" {
		number = strings.TrimSuffix(number, "%")
	}
	if n, err := strconv.ParseInt(number, 10, 64); err == nil && c.Kind() == Int {
		return Ints(c.Name, []int64{n}), nil
	}
	if x, err := strconv.ParseFloat(number, 64); err == nil {
		return Floats(c.Name, []float64{x}), nil
	}
	d, err := duration.Parse(number)
	switch unit := colname.Time(c.Unit()); {
	case err != nil || unit == 0:
		return Column{}, fmt.Errorf("%s = %s: must be a number", c.Name, number)
	case c.Kind() == Duration:
		return Durations(c.Name, []time.Duration{d}), nil
	case c.Kind() == Int && d%unit == 0:
		return Ints(c.Name, []int64{int64(d / unit)}), nil
	default:
		return Floats(c.Name, []float64{float64(d) / float64(unit)}), nil
	}
}

// Compare returns -1, 0 or 1 for each cell that is below, equal to or above a result of [Column.Parse], and NaN for a
// missing cell. The order is that of [Frame.Sort], except that fractions which agree in 14 digits are equal, since they
// may come from a conversion of units. A column of Unix times can also be compared with a date, as text.
//
// It is an error if the cells are dates or versions and the value is not, or if the dates are ambiguous.
func (c Column) Compare(value Column) ([]float64, error) {
	signs := make([]float64, c.Len())
	switch {
	case value.Kind() == String:
		if err := c.compareText(value.Text(0), signs); err != nil {
			return nil, err
		}
	case c.Kind() == value.Kind() && c.Kind() != Float:
		keyOf, want := c.keyOf(), value.keyOf()(0)
		for i := range signs {
			signs[i] = float64(cmp.Compare(keyOf(i), want))
		}
	default:
		signs = c.Floats()
		want := value.Float(0)
		for i, x := range signs {
			signs[i] = compareFloats(x, want)
		}
	}
	for i, isMissing := range c.missing {
		if isMissing {
			signs[i] = math.NaN()
		}
	}
	return signs, nil
}

func compareFloats(x, y float64) float64 {
	difference := x - y
	switch {
	case x == y:
		return 0
	case math.Abs(difference) < 1e-14*math.Abs(y) && (x != math.Trunc(x) || y != math.Trunc(y)):
		return 0
	case math.IsNaN(difference):
		return math.NaN()
	}
	return math.Copysign(1, difference)
}

func (c Column) compareText(want string, signs []float64) error {
	texts, isText := c.data.([]string)
	if c.HasVersions() {
		if !isVersion(want) {
			return fmt.Errorf("%q: must be a version, such as 3.9", want)
		}
		for i, text := range texts {
			signs[i] = float64(compareVersions(text, want))
		}
		return nil
	}
	stamps, err := c.stamps()
	switch {
	case err == nil && stamps.Alike:
		at, err := stamps.Parse(want)
		for i, t := range stamps.Times {
			signs[i] = float64(t.Compare(at))
		}
		return err
	case !isText || isAmbiguous(err):
		return err
	case err == nil && len(texts) > 0:
		return errors.New("only some of the times have a date or a zone, so their order is not known")
	}
	for i, text := range texts {
		signs[i] = float64(strings.Compare(text, want))
	}
	return nil
}

// Times returns the cells of a column of dates, times or Unix times. One without a zone is in UTC, and a missing one is
// the zero time. It is an error if a cell is no time, or if the column does not show the order of day and month.
func (c Column) Times() ([]time.Time, error) {
	stamps, err := c.stamps()
	return stamps.Times, err
}

func (c Column) stamps() (timestamp.Column, error) {
	if texts, ok := c.data.([]string); ok {
		return c.dateOrders().ParseColumn(texts)
	}
	stamps := timestamp.Column{Times: make([]time.Time, c.Len()), Alike: true}
	own := colname.Time(c.Unit())
	for i := range stamps.Times {
		s, unit := timestamp.Unix(c.Text(i))
		if !c.Missing(i) && (unit == 0 || own != 0 && own != unit) {
			return timestamp.Column{}, fmt.Errorf("%q is not a date or time such as 2026-12-24", c.Text(i))
		}
		stamps.Times[i], stamps.First = s.Wall, cmp.Or(stamps.First, s)
	}
	return stamps, nil
}

// dateOrders returns the orders of day and month that the notes of a column record, or 0.
func (c Column) dateOrders() (orders timestamp.Order) {
	for _, n := range (Frame{cols: []Column{c}}).Notes() {
		orders |= timestamp.NotedOrder(n.Kind, n.Text)
	}
	return orders
}

func isAmbiguous(err error) bool {
	e, ok := errors.AsType[*timestamp.DateError](err)
	return ok && len(e.Readings) > 0
}

// comparable returns keys for a column of dates or versions, and any other column as it is. It accepts ambiguous dates
// if all their readings have the same order.
func (c Column) comparable() (Column, error) {
	texts, isText := c.data.([]string)
	if !isText {
		return c, nil
	}
	if c.HasVersions() {
		return c.versionKeys(), nil
	}
	stamps, err := c.stamps()
	if err == nil && stamps.Alike {
		return c.timeKeys(stamps.Times), nil
	} else if _, areDates := errors.AsType[*timestamp.DateError](err); !areDates {
		return c, nil
	} else if !isAmbiguous(err) {
		return c, fmt.Errorf("column %q: %w", c.Name, err)
	}
	keys, all := c, sliceutil.UpTo(len(texts))
	for _, order := range timestamp.Orders {
		stamps, err := order.ParseColumn(texts)
		if err != nil || !stamps.Alike {
			continue
		}
		own := c.timeKeys(stamps.Times)
		if keys.Kind() == Int && !slices.Equal(own.sorted(all, false), keys.sorted(all, false)) {
			return c, fmt.Errorf("column %q: the order of dates such as %q depends on which number is the month; "+
				"write them like 2026-12-24", c.Name, cmp.Or(texts...))
		}
		keys = own
	}
	return keys, nil
}

// timeKeys returns the column with nanoseconds in place of its times, or microseconds if a year is too far away.
func (c Column) timeKeys(times []time.Time) Column {
	keys := make([]int64, len(times))
	for i, t := range times {
		if seconds := t.Unix(); (seconds < -9e9 || seconds > 9e9) && !c.Missing(i) {
			keys = mapped(times, time.Time.UnixMicro)
			break
		}
		keys[i] = t.UnixNano()
	}
	c.data = keys
	return c
}

// joinKeyOf returns the cells by which a join matches. both has the cells of left above those of right.
func joinKeyOf(both, left, right Column) Column {
	if both.Kind() != String {
		return both
	}
	if both.HasVersions() {
		return both.versionKeys()
	}
	a, errA := left.stamps()
	b, errB := right.stamps()
	areAlike := a.Alike && b.Alike && a.First.Has == b.First.Has && a.First.Zoned == b.First.Zoned
	if errA != nil || errB != nil || !areAlike {
		return both
	}
	return both.timeKeys(append(a.Times, b.Times...))
}
