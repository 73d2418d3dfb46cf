package table

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Number returns a number of a column as strconv reads it: 1.234,5 becomes 1234.5. Any other text comes back as it is.
//
// A column has one decimal mark. Where its other cells do not tell what 1,234 or 1.234 is, the other columns may; if nothing
// does, 1,234 is an error except between semicolons. A remark shows each reading but that of plain CSV.
func (t *Reader) Number(column int, text string) (string, error) {
	c := &t.columns[column]
	if _, rest := CutDigits(text); rest == "" {
		return text, nil
	} else if _, _, plain := Decimal(text); plain && c.mark == '.' {
		return text, nil
	}
	point, comma := respell(text, '.'), respell(text, ',')
	if point == "" && comma == "" || c.mark == 0 && isAddress(text) {
		return text, nil
	}
	guessed := c.mark == 0 && point != comma && point != "" && comma != ""
	if !guessed {
		c.learn(text)
	} else if c.mark = t.guess(text); c.mark == 0 {
		return "", fmt.Errorf("%q is ambiguous: it could mean %s or %s; write one of these instead", text, point, comma)
	}
	number, other := point, comma
	if c.mark == ',' {
		number, other = comma, point
	}
	if guessed {
		c.unproven = c.mark == ',' && !t.commas || c.mark == '.' && !t.points && t.hasSemicolons()
	}
	switch {
	case number == "":
		return "", fmt.Errorf("%q uses a different decimal mark from the other cells, which use %q; "+
			"use the same mark throughout", textfile.Clip(text), c.mark)
	case guessed && (t.in.Comma == ';' || t.commas || number != text):
		c.remark = fmt.Sprintf("%q is read as %s, not as %s", text, number, other)
	case number != text && c.remark == "":
		c.remark = fmt.Sprintf("%q is read as %s", textfile.Clip(text), textfile.Clip(number))
	}
	return number, nil
}

// NumberRemarks returns one remark for all the columns with the same decimal mark, with an example from the first.
func (t *Reader) NumberRemarks() (all []string) {
	remarked := sliceutil.Where(sliceutil.UpTo(len(t.columns)), func(i int) bool { return t.columns[i].remark != "" })
	for _, mark := range sliceutil.Distinct(sliceutil.Map(remarked, func(i int) byte { return t.columns[i].mark })) {
		alike := sliceutil.Where(remarked, func(i int) bool { return t.columns[i].mark == mark })
		remark := fmt.Sprintf("column %q: %s", textfile.Clip(t.Names[alike[0]]), t.columns[alike[0]].remark)
		if len(alike) > 1 {
			remark += ", and likewise in " + textutil.Count(len(alike)-1, "more column")
		}
		all = append(all, remark)
	}
	return all
}

// IsDecimalMark reports whether Number takes mark for the decimal mark of a column.
func (t *Reader) IsDecimalMark(column int, mark byte) bool { return t.columns[column].mark == mark }

// HasPlainPoints reports whether Number takes a point in a column for its decimal mark, and has no remark on that.
func (t *Reader) HasPlainPoints(column int) bool {
	mark := t.columns[column].mark
	return mark == '.' || mark == 0 && !t.commas && t.in.Comma != ';'
}

// Respell returns a number in any spelling as strconv reads it, without regard to the other cells. It returns "" for
// 1,234, which could mean two things, and false if the text is no number.
func Respell(text string) (plain string, isNumber bool) {
	point := respell(text, '.')
	if point != "" && !strings.Contains(text, ",") {
		return point, true
	}
	comma := respell(text, ',')
	if point != "" && comma != "" && point != comma {
		return "", true
	}
	return cmp.Or(point, comma), (point != "" || comma != "") && !isAddress(text)
}

// IsUnproven reports whether the decimal mark of a column is a guess that no other column supports. A point in plain
// CSV is no guess.
func (t *Reader) IsUnproven(column int) bool { return t.columns[column].unproven }

// Decimal reads a number such as 12.5 as digits/scale, where scale is a power of ten. It takes only up to 15 digits and a point,
// which is nearly every number, and is several times as fast as strconv.
func Decimal(text string) (digits, scale int64, ok bool) {
	if text == "" || len(text) > 15 || text == "." {
		return 0, 0, false
	}
	for _, b := range []byte(text) {
		if b-'0' <= 9 {
			digits, scale = 10*digits+int64(b-'0'), 10*scale
		} else if b != '.' || scale > 0 {
			return 0, 0, false
		} else {
			scale = 1
		}
	}
	return digits, max(scale, 1), true
}

// hasSemicolons reports whether semicolons separate the columns. A single column has no separator to go by.
func (t *Reader) hasSemicolons() bool { return t.in.Comma == ';' && len(t.in.Header) > 1 }

// guess returns the likelier decimal mark of a number such as 1,234 or 1.234, or 0.
func (t *Reader) guess(text string) byte {
	semicolons, hasPoint := t.hasSemicolons(), strings.Contains(text, ".")
	switch {
	case t.commas && !t.points && (semicolons || !hasPoint):
		return ','
	case hasPoint || t.points && !t.commas && !semicolons:
		return '.'
	case semicolons:
		return ','
	}
	return 0
}

// learn takes the decimal mark from the first cell that can be read in one way only.
func (c *column) learn(text string) {
	if c.mark != 0 || isAddress(text) {
		return
	}
	text, _ = CutUnit(text)
	if point, comma := respell(text, '.'), respell(text, ','); point != "" && comma == "" {
		c.mark = '.'
	} else if point == "" && comma != "" {
		c.mark = ','
	}
}

// isAddress reports whether a text such as 10.100.200.123 may be an IP address, whose points do not group thousands.
func isAddress(text string) bool {
	tooLarge := func(part string) bool { return len(part) > 3 || len(part) == 3 && part > "255" }
	return strings.Count(text, ".") == 3 && !slices.ContainsFunc(strings.Split(text, "."), tooLarge)
}

// respell returns a number with the given decimal mark as strconv reads it, or "" if the text is none.
func respell(text string, mark byte) string {
	sign, rest := "", text
	if after, ok := strings.CutPrefix(text, "−"); ok {
		sign, rest = "-", after
	} else if text != "" && (text[0] == '-' || text[0] == '+') {
		sign, rest = text[:1], text[1:]
	}
	whole, rest := CutDigits(rest)
	if len(rest) > 3 && rest[0] != mark && len(whole) > 0 && len(whole) <= 3 && whole[0] != '0' {
		for _, between := range []string{",", ".", " ", "'", "’", "\u00a0", "\u202f"} {
			for between[0] != mark && len(whole) < 30 && strings.HasPrefix(rest, between) {
				var group string
				if group, rest = CutDigits(rest[len(between):]); len(group) != 3 {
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
		fraction, rest = CutDigits(rest[1:])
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

// CutDigits splits a text behind the digits with which it begins.
func CutDigits(text string) (digits, rest string) {
	n := 0
	for n < len(text) && '0' <= text[n] && text[n] <= '9' {
		n++
	}
	return text[:n], text[n:]
}

// IsNumber reports whether a text is a number in any spelling, with or without a unit of time.
func IsNumber(text string) bool {
	if text == "" || 'A' <= text[0] && text[0] <= 'z' {
		return false
	}
	text, _ = CutUnit(text)
	return respell(text, '.') != "" || respell(text, ',') != ""
}

func (c Cell) numeric() bool { return IsNumber(c.Text) }

// figure reports whether the cell is a number, or begins and ends like a date or a time.
func (c Cell) figure() bool {
	n := len(c.Text)
	return n > 0 && c.Text[0]-'0' <= 9 && (c.Text[n-1]-'0' <= 9 || c.Text[n-1] == 'Z') || c.numeric()
}
