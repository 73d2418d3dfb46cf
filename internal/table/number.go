package table

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode"

	"fence/internal/textfile"
)

// Number returns a number of a column as strconv reads it: 1.234,5 becomes 1234.5. Any other text comes back as it is.
//
// A column has one decimal mark. Where its other cells do not tell what 1,234 or 1.234 is, a point is a decimal point, and a comma
// is a decimal comma between semicolons and an error elsewhere. A remark shows each reading but that of plain CSV.
func (t *Reader) Number(column int, text string) (string, error) {
	c := &t.columns[column]
	point, comma := respell(text, '.'), respell(text, ',')
	if point == "" && comma == "" {
		return text, nil
	}
	guessed := c.mark == 0 && point != comma && point != "" && comma != ""
	switch {
	case !guessed:
		c.learn(text)
	case strings.Contains(text, "."):
		c.mark = '.'
	case t.in.Comma == ';':
		c.mark = ','
	default:
		return "", fmt.Errorf("%q may be %s or %s; write one of these", text, point, comma)
	}
	number, other := point, comma
	if c.mark == ',' {
		number, other = comma, point
	}
	switch {
	case number == "":
		return "", fmt.Errorf("%q does not have the decimal mark of the cells above it, %q; use one mark", textfile.Clip(text), c.mark)
	case guessed && t.in.Comma == ';':
		c.remark = fmt.Sprintf("%q is read as %s, not as %s", text, number, other)
	case number != text && c.remark == "":
		c.remark = fmt.Sprintf("%q is read as %s", textfile.Clip(text), textfile.Clip(number))
	}
	return number, nil
}

// learn takes the decimal mark from the first cell that can be read in one way only.
func (c *column) learn(text string) {
	if c.mark != 0 {
		return
	}
	text, _ = CutUnit(text)
	if point, comma := respell(text, '.'), respell(text, ','); point != "" && comma == "" {
		c.mark = '.'
	} else if point == "" && comma != "" {
		c.mark = ','
	}
}

// respell returns a number with the given decimal mark as strconv reads it, or "" if the text is none.
func respell(text string, mark byte) string {
	sign, rest := "", text
	if after, ok := strings.CutPrefix(text, "−"); ok {
		sign, rest = "-", after
	} else if text != "" && (text[0] == '-' || text[0] == '+') {
		sign, rest = text[:1], text[1:]
	}
	whole, rest := cutDigits(rest)
	if len(whole) > 0 && len(whole) <= 3 && whole[0] != '0' {
		for _, between := range []string{",", ".", " ", "'", "’", "\u00a0", "\u202f"} {
			for between[0] != mark && len(whole) < 30 && strings.HasPrefix(rest, between) {
				var group string
				if group, rest = cutDigits(rest[len(between):]); len(group) != 3 {
					return ""
				}
				whole += group
			}
			if len(whole) > 3 {
				break
			}
		}
	}
	point, fraction := "", ""
	if rest != "" && rest[0] == mark {
		point = "."
		fraction, rest = cutDigits(rest[1:])
	}
	if whole == "" && fraction == "" || rest != "" && rest[0] != 'e' && rest[0] != 'E' {
		return ""
	}
	if rest != "" {
		if _, err := strconv.Atoi(rest[1:]); err != nil {
			return ""
		}
	}
	if (mark == '.' || point == "") && len(sign)+len(whole)+len(point)+len(fraction)+len(rest) == len(text) {
		return text // nearly every number, which needs no copy
	}
	return sign + whole + point + fraction + rest
}

func cutDigits(text string) (digits, rest string) {
	n := 0
	for n < len(text) && '0' <= text[n] && text[n] <= '9' {
		n++
	}
	return text[:n], text[n:]
}

// IsNumber reports whether a text is a number in any spelling, with or without a unit of time.
func IsNumber(text string) bool {
	text, _ = CutUnit(text)
	return respell(text, '.') != "" || respell(text, ',') != ""
}

func (c Cell) numeric() bool { return IsNumber(c.Text) }

// figure reports whether the cell is a number, or begins and ends like a date or a time.
func (c Cell) figure() bool {
	n := len(c.Text)
	return n > 0 && c.Text[0]-'0' <= 9 && (c.Text[n-1]-'0' <= 9 || c.Text[n-1] == 'Z') || c.numeric()
}

// value returns the number in a cell, or NaN, and the worth of its last digit.
func (c *column) value(text string) (x, step float64) {
	text, unit := CutUnit(text)
	text = respell(text, cmp.Or(c.mark, '.'))
	x, err := strconv.ParseFloat(cmp.Or(text, "NaN"), 64)
	if err != nil {
		x = math.NaN()
	}
	_, fraction, _ := strings.Cut(text, ".")
	scale := float64(max(unit, 1))
	return float64(x * scale), float64(math.Pow10(-len(fraction)) * scale)
}

// CutUnit splits a cell such as "12,5 ms" before its unit of time. Without one it returns the cell and 0. Blanks are trimmed.
func CutUnit(cell string) (number string, unit time.Duration) {
	cell = strings.TrimSpace(cell)
	number = strings.TrimRightFunc(cell, unicode.IsLetter)
	if unit = unitCalled(cell[len(number):]); unit == 0 || number == "" || strings.ContainsAny(number, "hms") { // not 1m30s
		return cell, 0
	}
	return strings.TrimSpace(number), unit
}

// Unit returns the unit of time that ends the name of a column, or 0: pause_ms, Pause (ms), pause [ms], pauseMs, pause in seconds.
func Unit(name string) time.Duration {
	name = strings.TrimRight(name, ")]. ")
	before := strings.TrimRightFunc(name, unicode.IsLetter)
	word := name[len(before):]
	if unitCalled(word) == 0 { // in camel case
		head := strings.TrimRightFunc(strings.TrimRightFunc(word, unicode.IsLower), unicode.IsUpper)
		before, word = before+head, word[len(head):]
	}
	unit, rest := unitCalled(word), strings.TrimRight(before, " _-")
	switch last := strings.ToLower(strings.TrimPrefix(rest, strings.TrimRightFunc(rest, unicode.IsLetter))); {
	case last == "per" || strings.HasSuffix(rest, "Per") || strings.HasSuffix(before, "/") && unit >= time.Second: // a rate
		return 0
	case before == "" && (len(word) == 1 || unit > time.Second):
		return 0
	case unit > time.Second && len(word) <= 3 && !strings.HasSuffix(rest, "(") && !strings.HasSuffix(rest, "["): // pause_min is the least
		return 0
	}
	return unit
}

func unitCalled(word string) time.Duration {
	switch strings.ToLower(word) {
	case "ns", "nsec", "nsecs", "nanos", "nanosecond", "nanoseconds":
		return time.Nanosecond
	case "us", "µs", "μs", "usec", "usecs", "µsec", "micros", "microsecond", "microseconds":
		return time.Microsecond
	case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds":
		return time.Millisecond
	case "s", "sec", "secs", "second", "seconds":
		return time.Second
	case "min", "mins", "minutes":
		return time.Minute
	case "h", "hours":
		return time.Hour
	}
	return 0
}
