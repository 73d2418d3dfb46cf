package dist

import (
	"cmp"
	"encoding"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strconv"
	"strings"
	"time"
	"unicode"

	"fence/fencekit/internal/durationtable"
	"fence/internal/input/duration"
	"fence/internal/input/filename"
	"fence/internal/input/infile"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
)

const pkg usererr.Op = "dist"

var (
	_ encoding.TextMarshaler   = Dist{}
	_ encoding.TextUnmarshaler = (*Dist)(nil)
)

// Parse reads the text form that the package comment lists. Blanks between its parts do not count. A number without
// a unit is a share, except that a bare 0 is the duration 0 or goes with what stands beside it. Files are opened
// with os.Open. Errors carry the text, the position in it counted in bytes from 1, and what was expected there.
func Parse(text string) (Dist, error) {
	return ParseWith(text, openFile)
}

func openFile(name string) (io.ReadCloser, error) { return infile.Open(name) }

// ParseWith is Parse with another way to open files; where open is nil, a text that names a file is an error.
func ParseWith(text string, open func(name string) (io.ReadCloser, error)) (Dist, error) {
	return tableParser(open).Parse(text)
}

func (p *parser) all() (Dist, error) {
	d := p.dist()
	if p.skip(); p.pos < len(p.text) {
		p.fail(p.pos, "unexpected %.20q after the end of the distribution", p.text[p.pos:])
	}
	if p.err != nil {
		return Dist{}, &usererr.Error{Op: pkg.In("parse"), Value: fmt.Sprintf("%.80q", p.text), Err: p.err}
	}
	return d, nil
}

// String returns the text form, which Parse, or for clock steps a [Parser], reads back to an equal distribution.
func (d Dist) String() string {
	if d.forward {
		d.forward = false
		return "forward(" + d.String() + ")"
	}
	first := textutil.Duration(time.Duration(d.lo)) // the constant, the low end, the mean, the median or the scale
	if d.IsShare() {
		first = numberText(d.x)
	}
	switch d.kind {
	case constant, constant | share:
		return first
	case uniform:
		return "uniform(" + first + "," + textutil.Duration(d.Max()) + ")"
	case uniform | share:
		return "uniform(" + first + "," + numberText(d.y) + ")"
	case exponential, exponential | share:
		return "exp(" + first + ")"
	case logNormal, logNormal | share:
		return "lognormal(" + first + "," + numberText(d.y) + ")"
	case pareto, pareto | share:
		return "pareto(" + first + "," + numberText(d.y) + ")"
	case weibull, weibull | share:
		return "weibull(" + first + "," + numberText(d.y) + ")"
	case empirical:
		text := durationtable.FileText(d.rec.Name, d.rec.Column)
		if d.rec.IsFitted() {
			text = filename.AsFit(text)
		}
		if d.rec.unscaled != nil {
			text += "*" + numberText(d.rec.factor)
		}
		return text
	}
	parts := sliceutil.Map(d.mix.parts, func(c choice) string { return numberText(c.weight) + ":" + c.of.String() })
	return "mix(" + strings.Join(parts, ",") + ")"
}

// MarshalText returns the text form.
func (d Dist) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalText sets d from its text form, as Parse does: a text that names a file opens it.
func (d *Dist) UnmarshalText(text []byte) error {
	parsed, err := Parse(string(text))
	if err != nil {
		return err
	}
	*d = parsed
	return nil
}

func numberText(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }

// A parser reads the text form from left to right. It keeps the first error; what it returns after that means nothing.
type parser struct {
	Parser // Steps is off within forward

	err   error
	text  string
	pos   int
	depth int // of the mixtures around pos
}

// fail notes an error at a byte of the text.
func (p *parser) fail(at int, format string, args ...any) { p.check(at, fmt.Errorf(format, args...)) }

// check is fail for an error that may be nil.
func (p *parser) check(at int, err error) {
	if err != nil && p.err == nil {
		position := usererr.Words{Go: fmt.Sprintf("at %d: ", at+1)}
		if at > 0 {
			position.Plain = fmt.Sprintf("at character %d: ", at+1)
		}
		p.err = usererr.Op("").Errorf("%v%w", position, err)
	}
}

// skip moves over blanks.
func (p *parser) skip() {
	rest := strings.TrimLeft(p.text[p.pos:], " \t\r\n")
	p.pos = len(p.text) - len(rest)
}

// accept moves over c, and the blanks before it, when it is what comes next. After an error it accepts nothing, which ends
// every list and every nesting.
func (p *parser) accept(c byte) bool {
	p.skip()
	if p.err == nil && p.pos < len(p.text) && p.text[p.pos] == c {
		p.pos++
		return true
	}
	return false
}

// expect is accept for what must come; after says what it follows.
func (p *parser) expect(c byte, after string) {
	switch {
	case p.accept(c):
	case p.pos == len(p.text):
		p.fail(p.pos, "missing %q after %s", c, after)
	default:
		p.fail(p.pos, "expected %q after %s, found %.20q", c, after, p.text[p.pos:])
	}
}

// upTo moves to the first of some characters, or to the end, and returns the text before it.
func (p *parser) upTo(ends string) string {
	rest := p.text[p.pos:]
	if n := strings.IndexAny(rest, ends); n >= 0 {
		rest = rest[:n]
	}
	p.pos += len(rest)
	return rest
}

// word reads up to a bracket, comma, colon or blank, and says where it began. A duration may have blanks in it.
// Want describes what is expected.
func (p *parser) word(want string) (word string, at int) {
	p.skip()
	at = p.pos
	argument, _, _ := strings.Cut(p.text[at:], ",")
	p.pos += duration.PrefixLen(argument)
	p.upTo("(),: \t\r\n")
	if word = p.text[at:p.pos]; word == "" {
		p.fail(at, "want %s", want)
	}
	return word, at
}

func (p *parser) dist() (d Dist) {
	if p.pos == 0 && strings.Contains(p.text, ",") { // alone, 1,500 ms is one duration; as an argument it would be two
		if length, err := duration.Parse(p.text); err == nil && length >= 0 {
			p.pos = len(p.text)
			d, err = newConstant(length)
			p.check(0, err)
			return d
		}
	}
	if name := strings.TrimSpace(p.text); p.pos == 0 && filename.HasExtension(name) {
		p.fail(0, "this is not a distribution; to draw from a file, write %s", durationtable.FileText(name, ""))
	}
	word, at := p.word("a duration such as 5ms, a share such as 0.5, or one of " + known)
	if p.err != nil {
		return d
	}
	if !p.accept('(') {
		d, err := scalar(word)
		p.check(at, err)
		return d
	}
	d, err := p.call(word)
	p.check(at, err)
	p.expect(')', "the last argument of "+word)
	return p.scale(d)
}

const known = "uniform, exp, lognormal, pareto, weibull, mix, file, fit"

// call reads the arguments of a distribution. A wrong argument is noted at its own place; the error returned is about the
// distribution as a whole.
func (p *parser) call(name string) (Dist, error) {
	switch name {
	case "uniform":
		return p.uniform()
	case "exp", "exponential":
		return p.exponential()
	case "lognormal":
		return p.logNormal()
	case "pareto":
		return p.pareto()
	case "weibull":
		return p.weibull()
	case "mix":
		return p.mixture()
	case "forward":
		return p.forward()
	case "file":
		return p.file(), nil
	case "fit":
		recorded := p.file()
		if p.err != nil {
			return Dist{}, nil
		}
		return recorded.Fitted()
	}
	return Dist{}, unknown(name, "")
}

func unknown(name, more string) error {
	hint := usererr.Words{Go: ";",
		Plain: cmp.Or(usererr.Hint("; did you mean %q?", name, strings.Split(known, ", ")), ";")}
	return usererr.Op("").Errorf("unknown distribution %.20q%v must be one of %s%s", name, hint, known, more)
}

// An amount is a duration, or a number without a unit.
type amount struct {
	text     string
	bare     bool // without a unit
	number   float64
	duration time.Duration
}

// amount reads one amount.
func (p *parser) amount() amount {
	word, at := p.word("a duration such as 5ms or a share such as 0.5")
	a, err := parseAmount(word)
	p.check(at, err)
	return a
}

func parseAmount(word string) (amount, error) {
	if _, err := strconv.ParseFloat(word, 64); err == nil || errors.Is(err, strconv.ErrRange) {
		x, err := durationtable.ParseNumber(word)
		if err == nil && x < 0 {
			err = fmt.Errorf("%s is below 0", word)
		}
		return amount{text: word, bare: true, number: x}, err
	}
	d, err := durationtable.ParseDuration(word)
	if err == nil && d < 0 {
		err = fmt.Errorf("%s is below 0", word)
	}
	return amount{text: word, duration: d}, err
}

// scalar is a constant, written as an amount alone.
func scalar(word string) (Dist, error) {
	if _, err := strconv.ParseFloat(word, 64); err != nil && unicode.IsLetter(rune(word[0])) && !duration.Valid(word) {
		return Dist{}, unknown(word, " and then its arguments in brackets")
	}
	a, err := parseAmount(word)
	if err != nil {
		return Dist{}, err
	}
	if a.bare {
		return newConstantShare(a.number)
	}
	return newConstant(a.duration)
}

func (p *parser) uniform() (Dist, error) {
	lo := p.amount()
	p.expect(',', "the low end of uniform")
	hi := p.amount()
	switch {
	case lo.bare && hi.bare:
		return newUniformShare(lo.number, hi.number)
	case lo.bare && lo.number > 0 || hi.bare && hi.number > 0:
		return Dist{}, fmt.Errorf("uniform: only one of %s and %s has a unit; give a unit for both or for neither",
			lo.text, hi.text)
	}
	return newUniform(lo.duration, hi.duration)
}

func (p *parser) exponential() (Dist, error) {
	mean := p.amount()
	if mean.bare {
		return newExponentialShare(mean.number)
	}
	return newExponential(mean.duration)
}

func (p *parser) logNormal() (Dist, error) {
	median := p.amount()
	p.expect(',', "the median of lognormal")
	sigma := p.number("sigma, a number without a unit such as 1.2")
	if median.bare {
		return newLogNormalShare(median.number, sigma)
	}
	return newLogNormal(median.duration, sigma)
}

func (p *parser) pareto() (Dist, error) {
	least := p.amount()
	p.expect(',', "the minimum of pareto")
	alpha := p.number("alpha, a number without a unit such as 2.5")
	if least.bare {
		return newParetoShare(least.number, alpha)
	}
	return newPareto(least.duration, alpha)
}

func (p *parser) weibull() (Dist, error) {
	scale := p.amount()
	p.expect(',', "the scale of weibull")
	shape := p.number("the shape, a number without a unit such as 0.7")
	if scale.bare {
		return newWeibullShare(scale.number, shape)
	}
	return newWeibull(scale.duration, shape)
}

// number reads a number; want describes it.
func (p *parser) number(want string) float64 {
	word, at := p.word(want)
	x, err := durationtable.ParseNumber(word)
	if err != nil {
		p.fail(at, "%w, want %s", err, want)
	}
	return x
}

func (p *parser) mixture() (Dist, error) {
	if p.depth++; p.depth > maxDepth {
		return Dist{}, fmt.Errorf("mixture: nested more than %d deep", maxDepth)
	}
	var parts []Part
	for more := true; more; more = p.accept(',') {
		weight := p.number("a weight such as 0.15, then a colon and a distribution")
		p.expect(':', "the weight")
		parts = append(parts, Part{weight, p.dist()})
	}
	p.depth--
	return newMixture(parts)
}

func (p *parser) file() Dist {
	name, at := p.name("the name of a file")
	column := ""
	if p.accept(',') {
		p.skip()
		if quoted, rest, ok := filename.CutQuoted(p.text[p.pos:]); ok && quoted != "" { // it is no Windows path
			column, p.pos = quoted, len(p.text)-len(rest)
		} else {
			column, _ = p.name("the name of a column")
		}
	}
	if p.err != nil {
		return Dist{}
	}
	rec, err := p.recording(name, column)
	if errors.Is(err, fs.ErrNotExist) {
		err = p.suggestQuotes(err, name, at)
	}
	p.check(at, err)
	d, err := newEmpirical(rec)
	p.check(at, err)
	return d
}

// suggestQuotes adds a hint to the error for a missing file, if a bracket or a comma may have cut its name short.
func (p *parser) suggestQuotes(err error, name string, at int) error {
	cutAtBracket := strings.Contains(name, "(")
	cutAtComma := p.pos > at+len(name) && !strings.Contains(name, ".")
	if p.text[at] == '"' || !cutAtBracket && !cutAtComma {
		return err
	}
	return fmt.Errorf(`%w; put a name with brackets or commas in double quotes, as in file("pauses (1).csv")`, err)
}

// name reads the name of a file or column, in quotes or up to a comma or bracket, and where it began.
func (p *parser) name(want string) (name string, at int) {
	p.skip()
	at = p.pos
	name, rest := filename.Cut(p.text[at:])
	p.pos = len(p.text) - len(rest)
	if name == "" {
		p.fail(at, "want %s", want)
	}
	return name, at
}
