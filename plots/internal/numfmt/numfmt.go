// Package numfmt formats numbers for figures. Results may contain the markup of package canvas, such as 10^{−3}.
package numfmt

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"fence/internal/arith"
	"fence/plots/internal/canvas"
)

// Compact formats a number for a label, with up to three significant digits, or more if it would gain a nine.
// It avoids exponents where it can.
func Compact(x float64) string { return Significant(x, 3) }

// Significant is like Compact, with a chosen number of digits. It never rounds the whole part of a number.
func Significant(x float64, digits int) string {
	size := math.Abs(x)
	switch {
	case x == 0:
		return "0"
	case size >= 1e6 || size < 1e-3:
		text := Scientific(x, int(math.Floor(math.Log10(size)+1e-9))+1-shownDigits(x, digits))
		return strings.Replace(text, ".0·", "·", 1)
	case x == math.Trunc(x):
		return Fixed(x, 0)
	}
	digits = max(digits, arith.NinesDigits(x))
	_, exact, _ := strings.Cut(strconv.FormatFloat(size, 'f', -1, 64), ".")
	rounded := arith.Round(size, digits) // 9.996 has the digits of 10
	return Fixed(x, min(len(exact), max(0, digits-1-int(math.Floor(math.Log10(rounded)+1e-9)))))
}

// SignificantUp is like Significant, but never shows less than x, so that an upper limit stays one.
func SignificantUp(x float64, digits int) string {
	return Significant(arith.RoundUp(x, shownDigits(x, digits)), digits)
}

// Tick formats a value of the data for a tick label: in full, unless that is long and has a fraction or an exponent.
func Tick(x float64) string {
	if s := Full(x); !strings.Contains(s, "^") && (len(s) <= 11 || x == math.Trunc(x)) {
		return s
	}
	return Compact(x)
}

// Prose formats a number for a sentence, without markup. A fraction gets three significant digits, or more if it
// would gain a nine.
func Prose(x float64) string {
	if x == math.Trunc(x) && math.Abs(x) < 1e9 {
		return Fixed(x, 0)
	}
	switch size := math.Abs(x); {
	case math.IsNaN(x) || math.IsInf(x, 0):
		return fmt.Sprint(x)
	case size >= 1e9 || size < 1e-4:
		return canvas.PlainText(Scientific(x, int(math.Floor(math.Log10(size)+1e-9))-2))
	case arith.NinesDigits(x) > 3:
		return Compact(x)
	case size >= 999.5: // %.3g would round it to 1e+03
		return Fixed(x, 0)
	}
	return strings.Replace(fmt.Sprintf("%.3g", x), "-", Minus, 1)
}

// Apart formats two numbers for a sentence. If Prose would make them look the same, it adds digits until they differ.
func Apart(x, y float64) (string, string) {
	if Prose(x) != Prose(y) {
		return Prose(x), Prose(y)
	}
	// Start with one digit more than Prose has, and never round the whole part.
	first := max(1, 3-int(math.Floor(math.Log10(math.Abs(x)))))
	for decimals := first; decimals < first+6; decimals++ {
		scale := math.Pow10(decimals)
		if from, to := Full(math.Round(x*scale)/scale), Full(math.Round(y*scale)/scale); from != to {
			return from, to
		}
	}
	return Full(x), Full(y)
}

// Full formats a number with up to ten significant digits.
func Full(x float64) string {
	s := fmt.Sprintf("%.10g", x)
	if strings.Contains(s, "e") {
		return Prose(x)
	}
	_, fraction, _ := strings.Cut(s, ".")
	return Fixed(x, len(fraction))
}

// Brief formats a number with at most six significant digits.
func Brief(x float64) string {
	s := strconv.FormatFloat(math.Abs(x), 'g', 6, 64)
	mantissa, exponent, scientific := strings.Cut(s, "e")
	if scientific {
		n, _ := strconv.Atoi(exponent) // of one to three digits, as it was formatted
		s = mantissa + "·10^{" + Fixed(float64(n), 0) + "}"
	}
	if x < 0 {
		return Minus + s
	}
	return s
}

// Scientific formats a number as a multiple of a power of ten, rounded to the digit of 10^place.
func Scientific(x float64, place int) string {
	size := math.Abs(x)
	if size < math.Pow10(place)/2 {
		return "0"
	}
	exponent := int(math.Floor(math.Log10(size) + 1e-9))
	decimals := max(0, exponent-place)
	if Fixed(size/math.Pow10(exponent), decimals) == Fixed(10, decimals) { // it rounds to the next power of ten
		exponent++
		x = math.Copysign(math.Pow10(exponent), x)
	}
	digits := Fixed(x/math.Pow10(exponent), decimals)
	return strings.TrimPrefix(digits+"·10^{"+Fixed(float64(exponent), 0)+"}", "1·")
}

// Minus is the typographic minus sign.
const Minus = "−"

// Fixed formats a number with the given number of decimals. Five or more whole digits are grouped with commas.
func Fixed(x float64, decimals int) string {
	s := strconv.FormatFloat(math.Abs(x), 'f', decimals, 64)
	whole, fraction, dotted := strings.Cut(s, ".")
	if len(whole) > 4 {
		for i := len(whole) - 3; i > 0; i -= 3 {
			whole = whole[:i] + "," + whole[i:]
		}
	}
	if dotted {
		whole += "." + fraction
	}
	if x < 0 && strings.Trim(s, "0.") != "" {
		return Minus + whole
	}
	return whole
}

// Power formats a positive number as in 6 × 10^{−5}, with a number of significant digits.
func Power(x float64, digits int) string {
	mantissa, exponent, _ := strings.Cut(strconv.FormatFloat(x, 'e', digits-1, 64), "e")
	n, _ := strconv.Atoi(exponent) // it was just formatted
	return strings.TrimPrefix(mantissa+" × 10^{"+Fixed(float64(n), 0)+"}", "1 × ")
}
