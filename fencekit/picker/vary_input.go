package picker

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/nb"
	"fence/fencekit/sweepspec"
	"fence/internal/arith"
	"fence/internal/input/duration"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// An input is one argument of [Vary]: a list of options, or a range between two fixed texts.
type input struct {
	name, text     string
	options        []string // nil for a range
	prefix, suffix string
	from           string  // the lower end, as typed
	lo, hi, step   float64 // durations are in nanoseconds
	isDuration     bool
}

// valueRange matches a prefix, the three parts of from..to/step, and a suffix.
var valueRange = lazyregexp.New(`^(.*[\s(,])?(-?\d[^\s(,/]*?)\.\.([^\s/;,)]*)(?:/([^\s;,)]*))?(.*)$`)

func parseInput(arg string) (in input, err error) {
	name, text, _ := strings.Cut(arg, "=")
	in = input{name: strings.TrimSpace(name), text: strings.TrimSpace(text)}
	if in.name == "" || in.text == "" {
		return in, fmt.Errorf("picker: argument %q: must be NAME=VALUES, such as n=2..5 or n=2,4", arg)
	}
	m := valueRange.FindStringSubmatch(in.text)
	if m == nil {
		in.options, err = sweepspec.ParseKnob(in.name, in.text)
		return in, err
	}
	in.prefix, in.from, in.suffix = m[1], m[2], m[5]
	if valueRange.MatchString(in.prefix + " " + in.suffix) {
		return in, fmt.Errorf("picker: %s = %q: a value can have only one range", in.name, in.text)
	}
	step := cmp.Or(m[4], "1")
	in.isDuration = math.IsNaN(in.number(step))
	in.lo, in.hi, in.step = in.number(in.from), in.number(m[3]), in.number(step)
	if !(0 < in.step && in.step <= in.hi-in.lo) {
		return in, fmt.Errorf("picker: %s = %q: a range must be from..to/step and rise by at least one step, "+
			"such as 2..5 or 0s..2s/250ms", in.name, in.text)
	}
	return in, nil
}

// number parses a value of the range. It returns NaN if the text is none.
func (in input) number(text string) float64 {
	if d, err := duration.Parse(text); in.isDuration && err == nil {
		return float64(d)
	}
	if x, err := strconv.ParseFloat(text, 64); !in.isDuration && err == nil && !math.IsInf(x, 0) {
		return x
	}
	return math.NaN()
}

// label returns the name of the control. If that sets only a part of the value, the name shows which.
func (in input) label() string {
	if in.prefix == "" && in.suffix == "" {
		return in.name
	}
	return in.name + ": " + in.prefix + "…" + in.suffix
}

// control returns a control that starts at the run's own value.
func (in input) control(own string) (nb.Control, error) {
	if in.options != nil {
		options := in.options
		if own != "" {
			options = slices.Concat([]string{own}, options)
		}
		return nb.Selector(in.label(), sliceutil.Distinct(options)...), nil
	}
	part, hasPrefix := strings.CutPrefix(own, in.prefix)
	part, hasSuffix := strings.CutSuffix(part, in.suffix)
	start := in.number(part)
	// A browser would move the slider to the nearest step, and so disagree with the picture.
	isStep := arith.IsStep(start, in.lo, in.step)
	if !hasPrefix || !hasSuffix || !isStep || start < in.lo || start > in.hi {
		return nb.Control{}, fmt.Errorf("picker: %s = %q: the run's own value (%s) is not a step of this range; "+
			"change the range, or add a starting value such as %q",
			in.name, in.text, cmp.Or(own, "none"), in.name+"="+in.prefix+in.from+in.suffix)
	}
	if in.isDuration {
		return nb.DurationSlider(in.label(), time.Duration(in.lo), time.Duration(in.hi), time.Duration(in.step),
			time.Duration(start)), nil
	}
	return nb.Slider(in.label(), in.lo, in.hi, in.step, start), nil
}

// value returns the whole value of the setting for the current position of its control.
func (in input) value(values nb.Values) string {
	switch {
	case in.options != nil:
		return values.Text(in.label())
	case in.isDuration:
		return in.prefix + values.Duration(in.label()).String() + in.suffix
	}
	return in.prefix + strconv.FormatFloat(values.Float(in.label()), 'f', -1, 64) + in.suffix
}
