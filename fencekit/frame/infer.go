package frame

import (
	"errors"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strconv"
	"strings"
	"time"
	"unsafe"

	"fence/internal/arith"
	"fence/internal/input/duration"
	"fence/internal/input/table"
)

// gatherer collects the cells of one column while a text is read.
type gatherer interface {
	add(text string, quoted bool) error // a cell; the error says what it is not
	gap()                               // a missing cell
	expect(factor float64)              // makes room for so many times the cells so far
	Len() int
	column() Column
}

// typedCells collects the cells of a column whose kind is known.
type typedCells[T Value] struct {
	Cells[T]
	parse func(text string) (T, error)
}

func (t *typedCells[T]) add(text string, _ bool) error {
	v, err := t.parse(text)
	if err != nil {
		return err
	}
	t.Cells.add(v, false)
	return nil
}

func (t *typedCells[T]) gap() { t.AppendMissing() }

func (t *typedCells[T]) expect(factor float64) { t.values = grown(t.values, factor) }

// column returns the cells as a column without a name. Its values are empty, and not nil, in a table without rows.
func (t *typedCells[T]) column() Column {
	if t.values == nil {
		t.values = []T{}
	}
	return t.Cells.column()
}

// textCells collects cells as they are written: those of string columns, and those of columns whose kind will be known
// when the last row has been read. All texts stand in one buffer, so that a cell costs its bytes and nine more.
type textCells struct {
	text  []byte
	whole string // text, once all cells are there
	ends  []int  // of each cell in the text
	flags []uint8
}

const (
	flagQuoted = 1 << iota // the cell stood in quotes
	flagGap                // there was no cell
)

func (c *textCells) add(text string, quoted bool) error {
	c.append(text, quoted)
	return nil
}

func (c *textCells) append(text string, quoted bool) { copy(c.next(len(text), quoted), text) }

// next adds a cell, and returns the place for its text.
func (c *textCells) next(size int, quoted bool) []byte {
	from := len(c.text)
	if from+size > cap(c.text) {
		c.text = slices.Grow(c.text, from+size) // doubles, where append adds a quarter
	}
	if len(c.ends) == cap(c.ends) {
		c.ends, c.flags = slices.Grow(c.ends, len(c.ends)+16), slices.Grow(c.flags, len(c.ends)+16)
	}
	c.text = c.text[:from+size]
	c.ends = append(c.ends, from+size)
	c.flags = append(c.flags, uint8(arith.One[int](quoted)*flagQuoted))
	return c.text[from:]
}

func (c *textCells) expect(factor float64) {
	c.text, c.ends, c.flags = grown(c.text, factor), grown(c.ends, factor), grown(c.flags, factor)
}

// grown returns a slice with room for factor times its length.
func grown[T any](s []T, factor float64) []T {
	return slices.Grow(s, max(0, int(float64(len(s))*(factor-1))))
}

func (c *textCells) gap() {
	c.ends = append(c.ends, len(c.text))
	c.flags = append(c.flags, flagGap)
}

func (c *textCells) Len() int { return len(c.ends) }

// bounds returns where a cell begins and ends in the text.
func (c *textCells) bounds(i int) (from, to int) {
	if i > 0 {
		from = c.ends[i-1]
	}
	return from, c.ends[i]
}

// cell returns the text of a cell. After it, no cell may be added.
func (c *textCells) cell(i int) string {
	from, to := c.bounds(i)
	return c.all()[from:to]
}

func (c *textCells) all() string {
	if c.text != nil {
		c.whole = unsafe.String(unsafe.SliceData(c.text), len(c.text))
		c.text = nil // so nothing can change the string
	}
	return c.whole
}

// column returns the cells as strings.
func (c *textCells) column() Column {
	col := Column{data: intern(c.Len(), c.cell)}
	isGap := func(flags uint8) bool { return flags&flagGap != 0 }
	if slices.ContainsFunc(c.flags, isGap) {
		return col.WithMissing(mapped(c.flags, isGap))
	}
	return col
}

// areGaps reports whether there are cells, and none has a value or quotes.
func (c *textCells) areGaps() bool {
	for i, flags := range c.flags {
		if flags == flagQuoted || !table.IsGap(trimBlanks(c.cell(i))) {
			return false
		}
	}
	return c.Len() > 0
}

// gathererOf returns what collects the cells of a kind, or of a kind that is to be inferred when it is 0.
func gathererOf(kind Kind) gatherer {
	switch kind {
	case Float:
		return &typedCells[float64]{parse: parseFloat}
	case Int:
		return &typedCells[int64]{parse: parseInt}
	case Bool:
		return &typedCells[bool]{parse: parseBool}
	case Duration:
		return &typedCells[time.Duration]{parse: newDurationParser()}
	}
	return &textCells{}
}

// as returns the cells as a column of a kind if every cell that is not missing is written as one of that kind, and
// would lose nothing by it.
func (c *textCells) as(kind Kind) (Column, bool) {
	switch kind {
	case Bool:
		return converted(c, parseBool)
	case Int:
		return converted(c, plainInt)
	case Float:
		return converted(c, plainFloat)
	}
	return converted(c, plainDuration)
}

func converted[T Value](c *textCells, parse func(string) (T, error)) (Column, bool) {
	var values []T
	var missing []bool
	whole, from := c.all(), 0
	for i, end := range c.ends {
		text := whole[from:end]
		from = end
		if c.flags[i] == 0 {
			text = trimBlanks(text)
		}
		var v T
		err := errLoses
		if text != "" {
			v, err = parse(text)
		}
		switch {
		case err == nil && values == nil: // not before a cell is of the kind: most columns are not
			values = make([]T, c.Len())
			fallthrough
		case err == nil:
			values[i] = v
		case !table.IsGap(text):
			return Column{}, false
		case missing == nil:
			missing = make([]bool, c.Len())
			fallthrough
		default:
			missing[i] = true
		}
	}
	if values == nil {
		return owned(make([]T, c.Len()), missing), false
	}
	return owned(values, missing), true
}

// infer returns the cells as the first of the kinds that all of them are written as, and false when there is none.
func (c *textCells) infer(kinds ...Kind) (Column, bool) {
	for _, k := range kinds {
		if col, ok := c.as(k); ok {
			return col, true
		}
	}
	return Column{}, false
}

// trimBlanks returns a field without the blanks and tabs around it.
func trimBlanks(text string) string {
	if text != "" && text[0] > ' ' && text[len(text)-1] > ' ' {
		return text
	}
	return strings.Trim(text, " \t")
}

var errLoses = errors.New("conversion would lose the original formatting")

// The parsers of cells whose kind is known take what Go takes, save for hexadecimal numbers and digits grouped by
// underscores, which no other program writes. A NaN is a missing cell and does not come here.

func parseFloat(text string) (float64, error) {
	if x, ok := parseDecimal(cutSign(text)); ok && text[0] == '-' {
		return -x, nil
	} else if ok {
		return x, nil
	}
	v, err := strconv.ParseFloat(text, 64)
	switch {
	case errors.Is(err, strconv.ErrRange):
		return 0, fmt.Errorf("%s is outside the range of a float64", quoted(text))
	case err != nil || math.IsNaN(v) || isGoSyntax(text):
		return 0, fmt.Errorf("%s is not a float64", quoted(text))
	}
	return v, nil
}

// parseDecimal is the fast path of parseFloat, for at most 19 digits with or without a point. It is exact too.
func parseDecimal(text string) (x float64, ok bool) {
	point := strings.IndexByte(text, '.')
	decimals := (len(text) - 1 - point) * arith.One[int](point >= 0)
	digits := len(text) - arith.One[int](point >= 0) - arith.One[int](point == 1 && text[0] == '0')
	if digits < 1 || digits > 19 {
		return 0, false
	}
	var n uint64
	for i := range len(text) {
		if digit := text[i] - '0'; digit <= 9 {
			n = 10*n + uint64(digit)
		} else if i != point {
			return 0, false
		}
	}
	scale := math.Pow10(decimals)
	if n <= 1<<53 { // both are exact, so their quotient is rounded correctly
		return float64(n) / scale, true
	}
	// Divide to 63 or 64 bits. A remainder sets the last one, so that the conversion does not see a tie.
	a, b := bits.LeadingZeros64(n), bits.LeadingZeros64(uint64(scale))
	quotient, remainder := bits.Div64(n<<a>>1, n<<a<<63, uint64(scale)<<b)
	power := math.Float64frombits(uint64(1023+b-a-63) << 52)
	return float64(quotient|arith.One[uint64](remainder != 0)) * power, true
}

// parseShortInt is the fast path of parseInt.
func parseShortInt(text string) (n int64, ok bool) {
	n, scale, ok := table.Decimal(text)
	return n, ok && scale == 1 && text[len(text)-1] != '.'
}

func parseInt(text string) (int64, error) {
	if n, ok := parseShortInt(text); ok {
		return n, nil
	}
	v, err := strconv.ParseInt(text, 10, 64)
	switch {
	case errors.Is(err, strconv.ErrRange):
		return 0, fmt.Errorf("%s is outside the range of an int64", quoted(text))
	case err != nil:
		return 0, fmt.Errorf("%s is not an int64", quoted(text))
	}
	return v, nil
}

func parseBool(text string) (bool, error) {
	switch text {
	case "true", "True", "TRUE":
		return true, nil
	case "false", "False", "FALSE":
		return false, nil
	}
	return false, fmt.Errorf("%s is not a bool: it is neither true nor false", quoted(text))
}

func parseDuration(text string) (time.Duration, error) {
	v, err := duration.ParseCell(text)
	if err != nil {
		return 0, fmt.Errorf("%s is not a duration such as 1.5s or 250ms", quoted(text))
	}
	return v, nil
}

// newDurationParser returns a parseDuration that remembers its latest results, since a column often has few durations.
func newDurationParser() func(text string) (time.Duration, error) {
	const latestBits = 5
	var latest [1 << latestBits]struct {
		text  string
		value time.Duration
	}
	return func(text string) (time.Duration, error) {
		slot := &latest[place(glance(text), latestBits)]
		if slot.text == text && text != "" {
			return slot.value, nil
		}
		value, err := parseDuration(text)
		if err == nil {
			slot.text = text
			slot.value = value
		}
		return value, err
	}
}

// The parsers of cells whose kind is inferred refuse what would not be the same when it is written again.

// plainInt refuses leading zeros, which an identifier has and a number has not, and -0.
func plainInt(text string) (int64, error) {
	digits := cutSign(text)
	if strings.HasPrefix(digits, "0") && len(digits) > 1 || text == "-0" {
		return 0, errLoses
	}
	if n, ok := parseShortInt(text); ok {
		return n, nil
	}
	return strconv.ParseInt(text, 10, 64)
}

// plainFloat refuses leading zeros, infinities that were finite, and whole numbers with more digits than a float64 has.
func plainFloat(text string) (float64, error) {
	digits := cutSign(text)
	if len(digits) > 1 && digits[0] == '0' && digits[1] >= '0' && digits[1] <= '9' {
		return 0, errLoses
	}
	v, err := parseFloat(text)
	if err != nil {
		return 0, errLoses
	}
	const exact = 15 // digits that every float64 keeps
	if len(digits) > exact && strings.IndexByte(digits, '.') < 0 && strings.Trim(digits, "0123456789") == "" &&
		strconv.FormatFloat(math.Abs(v), 'f', -1, 64) != digits {
		return 0, errLoses
	}
	return v, nil
}

// plainDuration refuses the 0 without a unit that Go takes for a duration. It accepts only Go's spelling: a column
// of "30 days" stays text unless its kind is given.
func plainDuration(text string) (time.Duration, error) {
	if !strings.HasSuffix(text, "s") && !strings.HasSuffix(text, "m") && !strings.HasSuffix(text, "h") {
		return 0, errLoses
	}
	return time.ParseDuration(text)
}

func cutSign(text string) string {
	if text != "" && (text[0] == '-' || text[0] == '+') {
		return text[1:]
	}
	return text
}

// isGoSyntax reports whether a valid float is hexadecimal or has underscores.
func isGoSyntax(number string) bool {
	digits := cutSign(number)
	return len(digits) > 1 && digits[1]|0x20 == 'x' || strings.IndexByte(digits, '_') >= 0
}
