package papertable

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/arith"
	"fence/internal/ratetext"
)

// missing is the cell of a number that is not known.
const missing = "-"

// Short writes a number with one decimal, with two significant digits below 1, and without decimals from 1000. A
// number below 0.0001 has an exponent.
func Short(x float64) string {
	switch size := math.Abs(x); {
	case math.IsNaN(x):
		return missing
	case size >= 1000 || x == math.Trunc(x) && size < 1e15:
		return Whole(x)
	case size >= 1:
		return formatFixed(x, 1)
	}
	return strconv.FormatFloat(x, 'g', max(2, arith.NinesDigits(x)), 64)
}

// Whole rounds a number to a whole one, and writes it with commas.
func Whole(x float64) string { return frame.Grouped(int64(math.Round(x))) }

// Limits writes an interval to follow its estimate, or nothing if a limit is unknown.
func Limits(low, high float64, write func(float64) string) string {
	if math.IsNaN(low) || math.IsNaN(high) {
		return ""
	}
	return formatBrackets(low, high, write)
}

func formatBrackets(low, high float64, write func(float64) string) string {
	return " [" + write(low) + ", " + write(high) + "]"
}

// An estimate is a number with its limits. Any of them may be NaN.
type estimate struct{ value, low, high float64 }

func (e estimate) hasInterval() bool {
	unknown := math.IsNaN(e.low) && math.IsNaN(e.high)
	noise := 1e-12 * math.Abs(e.value)
	// A variance from sums of squares loses half the digits, so equal runs can get limits that differ in the eighth.
	// Such digits do matter in an availability of many nines, and in a large number.
	if arith.NinesDigits(e.value) < 5 {
		noise = max(noise, min(1e-7*math.Abs(e.value), smallest))
	}
	return !unknown && !(math.Abs(e.low-e.value) <= noise && math.Abs(e.high-e.value) <= noise)
}

// hasOnlyUpperLimit reports whether the value is unknown or -∞, and only the upper limit says something about it.
func (e estimate) hasOnlyUpperLimit() bool {
	isOpen := math.IsNaN(e.value) && e.high > 0 && (e.low == 0 || !isFinite(e.low))
	return isFinite(e.high) && (isOpen || math.IsInf(e.value, -1))
}

// hasOnlyLowerLimit reports whether the value is unknown or ∞, as the time between events is if none was seen.
func (e estimate) hasOnlyLowerLimit() bool {
	return isFinite(e.low) && !isFinite(e.high) && (math.IsNaN(e.value) && e.low != 0 || math.IsInf(e.value, 1))
}

// uneven is the result of commonDecimals for a column whose cells each choose their own.
const uneven = math.MinInt

// commonDecimals returns the most decimals that a cell of a column needs. It returns uneven if no cell has an interval,
// or if the values span two orders of magnitude.
func commonDecimals(column []estimate, n notation, plusMinus, typed bool) int {
	decimals, least, most := uneven, math.Inf(1), 0.0
	for _, e := range column {
		if e.value == 0 || !isFinite(e.value) {
			continue
		}
		least, most = min(least, math.Abs(e.value)), max(most, math.Abs(e.value))
		switch {
		case plusMinus && e.hasInterval() && e.isSymmetric():
			decimals = max(decimals, 1-exponent(max(e.value-e.low, e.high-e.value)))
		case typed:
			for _, x := range []float64{e.value, e.low, e.high} {
				decimals = max(decimals, 0, digitsIn(x)-1-exponent(x))
			}
		case e.hasInterval():
			decimals = max(decimals, arith.Decimals(e.low, e.high), 1-exponent(e.value))
		default:
			decimals = max(decimals, min(digitsIn(e.value), 3)-1-exponent(e.value))
		}
	}
	if n != decimal || most >= 100*least || !slices.ContainsFunc(column, estimate.hasInterval) {
		return uneven
	}
	return decimals
}

// isWide reports whether the limits of a positive value are more than a factor of 10 apart.
func (e estimate) isWide() bool { return e.value > 0 && e.low >= 0 && e.high > 10*e.low }

// twoDigits writes a number with two significant digits, and rounds its whole part too.
func (n notation) twoDigits(x float64) string {
	if isFinite(x) && math.Abs(x) >= 100 {
		x = arith.Round(x, 2)
	}
	return n.significant(x, 2)
}

// onlyLimits writes "[low, high]" with two significant digits. It rounds outwards, so that the numbers stay limits.
func (e estimate) onlyLimits(n notation) string {
	return strings.TrimSpace(formatBrackets(ratetext.RoundDown(e.low), ratetext.RoundUp(e.high), n.twoDigits))
}

// inBrackets writes "value [low, high]" with the decimals that the interval supports, or the column's if they are more.
// The value keeps at least two significant digits, and no limit is rounded to 0. A wide interval has at most two.
func (e estimate) inBrackets(n notation, least int) string {
	if e.low < 0 && e.high > 0 && math.Abs(e.value) < 1e-12*(e.high-e.low) { // the rounding error of a zero
		e.value = 0
	}
	power := ""
	scaled, common := e.scale(n)
	hasLeadingZeros := common != "" && e.value != 0 && math.Abs(scaled.value) < 0.01
	if !scaled.hasSmall() && !hasLeadingZeros { // otherwise each number has a power of its own
		e, power, n = scaled, common, decimal
	}
	supported := max(least, arith.Decimals(e.low, e.high))
	write := func(x float64) string {
		if !isFinite(x) || x == 0 {
			return formatFixed(x, 0)
		}
		decimals := max(supported, 1-exponent(max(math.Abs(x), math.Abs(e.value))), -exponent(x))
		if n.needsPower(math.Abs(x)) {
			return n.significant(x, min(digitsIn(x), max(2, decimals+exponent(x)+1)))
		}
		if e.isWide() && decimals >= 1-exponent(x) {
			return n.twoDigits(x)
		}
		if e.value != 0 && math.Abs(x) > 1000*math.Abs(e.value) { // the estimate's decimals would be absurd here
			return n.significant(x, 2)
		}
		isNoShare := x > 0.9 && x < 1 && e.value > 1 // so its nines need not be kept
		if step := math.Pow10(-decimals); step > 1 || isNoShare {
			x = math.Round(x/step) * step
		}
		return formatFixed(x, decimals)
	}
	return write(e.value) + formatBrackets(e.low, e.high, write) + power
}

// UpperLimit writes a limit with two significant digits, or "none seen" if there is no finite limit. It rounds up, so
// that the number stays a limit.
func UpperLimit(high float64) string { return bySize.upperLimit(high) }

func (n notation) upperLimit(high float64) string {
	if !isFinite(high) {
		return evidence.NoneSeen
	}
	return "< " + n.significant(ratetext.RoundUp(high), 2)
}

// lowerLimit is like upperLimit, and rounds down.
func (n notation) lowerLimit(low float64) string {
	return "> " + n.significant(ratetext.RoundDown(low), 2)
}

// hasSmall reports whether one of the numbers needs a power of ten because it is so small.
func (e estimate) hasSmall() bool {
	isSmall := func(x float64) bool { return x != 0 && math.Abs(x) < smallest }
	return isSmall(e.value) || isSmall(e.low) || isSmall(e.high)
}

// isSymmetric reports whether "value ± half-width" describes the interval: the two sides differ by at most a tenth, and
// the wider one does not reach across zero unless the interval does.
func (e estimate) isSymmetric() bool {
	below, above := e.value-e.low, e.high-e.value
	half := max(below, above)
	crossesZero := e.low > 0 && e.value-half <= 0 || e.low == 0 && e.value-half < 0 || e.high < 0 && e.value+half >= 0
	return isFinite(half) && half > 0 && min(below, above) >= 0.9*half && !crossesZero
}

// plusMinus writes the wider side of the interval with two significant digits or the column's decimals, and the value
// with as many decimals.
func (e estimate) plusMinus(n notation, least int) string {
	e, power := e.scale(n)
	half := max(e.value-e.low, e.high-e.value)
	decimals := max(least, 1-exponent(half))
	text := formatFixed(e.value, decimals) + " ± " + formatFixed(half, decimals)
	if power != "" {
		return "(" + text + ")" + power
	}
	return text
}

// size returns the magnitude that decides the power of ten: that of the value, unless a limit is far larger.
func (e estimate) size() (size float64) {
	for _, x := range []float64{e.value, e.low, e.high} {
		if isFinite(x) {
			size = max(size, math.Abs(x))
		}
	}
	if isFinite(e.value) && math.Abs(e.value) > size/100 {
		return math.Abs(e.value)
	}
	return size
}

// scale factors a power of ten out of the numbers if the notation has one. It returns that factor as text, or "".
func (e estimate) scale(n notation) (scaled estimate, power string) {
	size := e.size()
	if size == 0 || !n.needsPower(size) {
		return e, ""
	}
	k := max(exponent(size), -300) // a smaller power of ten is not a normal float
	factor := math.Pow10(k)
	return estimate{e.value / factor, e.low / factor, e.high / factor}, " × 10" + superscripts.Replace(strconv.Itoa(k))
}

var superscripts = strings.NewReplacer("-", "⁻", "0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴", "5", "⁵", "6", "⁶",
	"7", "⁷", "8", "⁸", "9", "⁹")

// significant writes a number with the given number of significant digits, and with all digits before the point.
func (n notation) significant(x float64, digits int) string {
	if !isFinite(x) || x == 0 {
		return formatFixed(x, 0)
	}
	e, power := estimate{value: x}.scale(n)
	return formatFixed(e.value, digits-1-exponent(e.value)) + power
}

// exact writes a number as a user would have typed it, without the errors of binary arithmetic.
func (n notation) exact(x float64) string { return n.significant(x, digitsIn(x)) }

// digitsIn returns the number of significant digits that x needs, up to 12.
func digitsIn(x float64) int {
	if !isFinite(x) {
		return 0
	}
	mantissa, _, _ := strings.Cut(strconv.FormatFloat(math.Abs(x), 'e', 11, 64), "e")
	return len(strings.TrimRight(mantissa, "0")) - len(".")
}

// formatFixed writes a number with commas and the given number of decimals, or more if it would gain a nine.
func formatFixed(x float64, decimals int) string {
	switch {
	case math.IsNaN(x):
		return missing
	case math.IsInf(x, 1):
		return "∞"
	case math.IsInf(x, -1):
		return "-∞"
	}
	if needed := arith.NinesDigits(x); needed > 0 {
		decimals = max(decimals, needed-1-exponent(x))
	}
	// 0.0935 is slightly less in binary. The next larger number rounds as the decimal one does, away from zero.
	size := math.Abs(x)
	if digitsIn(x)-1-exponent(x) == max(decimals, 0)+1 {
		size = math.Nextafter(arith.Round(size, 14), math.Inf(1))
	}
	digits := strconv.FormatFloat(size, 'f', max(decimals, 0), 64)
	whole, fraction, _ := strings.Cut(digits, ".")
	n, _ := strconv.ParseInt(whole, 10, 64) // scaled keeps it below 1e15
	text := strings.TrimSuffix(frame.Grouped(n)+"."+fraction, ".")
	if x < 0 && strings.Trim(digits, "0.") != "" {
		return "-" + text
	}
	return text
}

// exponent returns the power of ten of the first significant digit of a finite number.
func exponent(x float64) int {
	_, power, _ := strings.Cut(strconv.FormatFloat(x, 'e', 11, 64), "e")
	n, _ := strconv.Atoi(power)
	return n
}

func isFinite(x float64) bool { return !math.IsNaN(x) && !math.IsInf(x, 0) }
