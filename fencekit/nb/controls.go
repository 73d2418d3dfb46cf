package nb

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/arith"
	"fence/internal/sliceutil"
)

// A Control lets the reader choose the value of a named parameter. Its zero value is not valid; make one with Slider,
// DurationSlider, Selector or CheckBox.
type Control struct {
	name         string
	kind         kind
	lo, hi, step float64 // of a slider; of durations in seconds
	initial      string  // as text, as the page sends it
	options      []string
}

// kind is what a control looks like, and what its values are.
type kind int

const (
	number kind = iota + 1
	duration
	choice
	flag
)

// String returns the name of the function that makes such a control.
func (k kind) String() string {
	return [...]string{"", "Slider", "DurationSlider", "Selector", "CheckBox"}[k]
}

// Slider returns a control for a number from lo to hi in increments of step. Its initial value is value, which must be
// one of these steps.
func Slider(name string, lo, hi, step, value float64) Control {
	return Control{name: name, kind: number, lo: lo, hi: hi, step: step, initial: plain(value)}
}

// DurationSlider returns a control for a duration from lo to hi in increments of step. Its initial value is value,
// which must be one of these steps.
func DurationSlider(name string, lo, hi, step, value time.Duration) Control {
	c := Slider(name, seconds(lo), seconds(hi), seconds(step), seconds(value))
	c.kind = duration
	return c
}

// seconds is like [time.Duration.Seconds], but rounds only once, so that 1.14 s does not become 1.1400000000000001.
func seconds(d time.Duration) float64 { return float64(d) / float64(time.Second) }

// fromSeconds is the inverse of seconds.
func fromSeconds(x float64) time.Duration { return time.Duration(math.Round(x * float64(time.Second))) }

// Selector returns a drop-down list of the options. The first option is selected initially.
func Selector(name string, options ...string) Control {
	c := Control{name: name, kind: choice, options: options}
	if len(options) > 0 {
		c.initial = options[0]
	}
	return c
}

// CheckBox returns a control for a Boolean with the given initial value.
func CheckBox(name string, value bool) Control {
	return Control{name: name, kind: flag, initial: strconv.FormatBool(value)}
}

// plain is a number as text, as short as reads back equal.
func plain(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }

// check returns what is wrong with a control.
func (c Control) check() error {
	switch {
	case c.kind == 0:
		return fmt.Errorf("nb: interact: a control is empty: make it with Slider, DurationSlider, Selector or CheckBox")
	case c.name == "":
		return fmt.Errorf("nb: interact: a control has no name")
	case c.kind == choice && len(c.options) == 0:
		return fmt.Errorf("nb: interact: %s: has no options", c.name)
	case c.kind == choice || c.kind == flag:
		return nil
	case math.IsInf(c.lo, 0) || math.IsInf(c.hi, 0):
		return fmt.Errorf("nb: interact: %s: from %s to %s: both ends must be finite", c.name, plain(c.lo), plain(c.hi))
	case !(c.lo < c.hi):
		return fmt.Errorf("nb: interact: %s: from %s to %s: the minimum must be less than the maximum",
			c.name, plain(c.lo), plain(c.hi))
	case !(c.step > 0 && c.step <= (c.hi-c.lo)*(1+1e-9)): // 0.7 - 0.4 is a little below 0.3
		return fmt.Errorf("nb: interact: %s: step = %s: must be above 0 and at most %.12g", c.name, plain(c.step),
			c.hi-c.lo)
	}
	if err := c.accepts(c.initial); err != nil {
		return err
	}
	return c.checkInitialStep()
}

// checkInitialStep refuses a slider that starts between two steps. A browser would move it to the nearer one, which is
// not the value of the first drawing.
func (c Control) checkInitialStep() error {
	x, _ := strconv.ParseFloat(c.initial, 64) // accepts has seen it
	if arith.IsStep(x, c.lo, c.step) {
		return nil
	}
	below := c.lo + float64(c.step*math.Floor((x-c.lo)/c.step))
	steps := c.format(below)
	if above := below + c.step; above <= c.hi+c.step/1e6 {
		steps += " or " + c.format(above)
	}
	return fmt.Errorf("nb: interact: %s = %s: the initial value is not a step of the slider; "+
		"start at %s, or change the step of %s", c.name, c.format(x), steps, c.format(c.step))
}

// format writes a value of a slider for a message.
func (c Control) format(x float64) string {
	if c.kind == duration {
		return fromSeconds(x).String()
	}
	return fmt.Sprintf("%.12g", x)
}

// accepts returns why a value that came from a page, or with which the control begins, is none of the control's.
func (c Control) accepts(text string) error {
	switch c.kind {
	case choice:
		if !slices.Contains(c.options, text) {
			return fmt.Errorf("nb: interact: %s = %q: must be one of %s", c.name, text, strings.Join(c.options, ", "))
		}
	case flag:
		if text != "true" && text != "false" {
			return fmt.Errorf("nb: interact: %s = %q: must be true or false", c.name, text)
		}
	default:
		x, err := strconv.ParseFloat(text, 64)
		if err != nil || !(x >= c.lo && x <= c.hi) {
			return fmt.Errorf("nb: interact: %s = %s: must lie within [%s, %s]", c.name, text, plain(c.lo), plain(c.hi))
		}
	}
	return nil
}

// Values holds the current values of the controls. Its methods look up a control by name. If there is no control of
// that name and type, they stop the cell as [Check] does.
type Values struct {
	controls []Control
	texts    []string
}

func initialValues(controls []Control) Values {
	return Values{controls, sliceutil.Map(controls, func(c Control) string { return c.initial })}
}

// check returns why the texts that a page has sent, one for each control, do not suit them.
func (v Values) check() error {
	for i, c := range v.controls {
		if err := c.accepts(v.texts[i]); err != nil {
			return err
		}
	}
	return nil
}

// Float returns the value of a Slider.
func (v Values) Float(name string) float64 {
	x, _ := strconv.ParseFloat(v.find(name, number), 64) // accepts has seen it
	return x
}

// Int returns the value of a Slider, rounded to a whole number, or of a Selector whose options are whole numbers.
func (v Values) Int(name string) int {
	text := v.find(name, number, choice)
	x, err := strconv.ParseFloat(text, 64)
	if err != nil {
		Check(fmt.Errorf("nb: interact: %s = %q: is not a number", name, text))
	}
	return int(math.Round(x))
}

// Duration returns the value of a DurationSlider.
func (v Values) Duration(name string) time.Duration {
	x, _ := strconv.ParseFloat(v.find(name, duration), 64)
	return fromSeconds(x)
}

// Text returns the selected option of a Selector.
func (v Values) Text(name string) string { return v.find(name, choice) }

// Bool returns the value of a CheckBox.
func (v Values) Bool(name string) bool { return v.find(name, flag) == "true" }

// All returns an iterator over the name of each control and its value as text. Durations are formatted by
// [time.Duration.String].
func (v Values) All() iter.Seq2[string, string] {
	return func(yield func(name, text string) bool) {
		for i, c := range v.controls {
			text := v.texts[i]
			if c.kind == duration {
				text = v.Duration(c.name).String()
			}
			if !yield(c.name, text) {
				return
			}
		}
	}
}

// find returns the value of a control as text, if it has one of the kinds.
func (v Values) find(name string, kinds ...kind) string {
	names := make([]string, len(v.controls))
	for i, c := range v.controls {
		if c.name == name && slices.Contains(kinds, c.kind) {
			return v.texts[i]
		}
		names[i] = c.name + " (" + c.kind.String() + ")"
	}
	asked := sliceutil.Map(kinds, kind.String)
	Check(fmt.Errorf("nb: interact: %q: there is no %s with this name; the controls are %s",
		name, strings.Join(asked, " or "),
		strings.Join(names, ", ")))
	return ""
}
