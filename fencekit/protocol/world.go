package protocol

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/dist"
	"fence/fencekit/sim"
	"fence/internal/input/duration"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// delayKnob is there where the family has no network of its own.
var delayKnob = Knob{Name: "delay", Label: "delay", Default: "uniform(1ms,9ms)",
	Meaning: "the distribution of message delays"}

// worldKnobs are what every family has.
var worldKnobs = []Knob{
	{Name: "loss", Label: "loss probability", Default: "0.0", Meaning: "the share of messages that are lost"},
	{Name: "fault", Label: "fault",
		Meaning: "the faults to inject, separated by semicolons. Examples are \"at 50ms crash P2\", " +
			"\"at 90ms restart P2\" and \"at 5ms lose 0.3 for 40ms\""},
	{Name: "until", Label: "time limit", Default: "10m", Meaning: "the time limit of the run"},
}

// Dist returns the value of a knob that is a distribution of durations.
func (s Setting) Dist(knob string) (dist.Dist, error) {
	d, err := s.ParseDist(knob, s.Text(knob))
	if err == nil && d.IsShare() {
		err = fmt.Errorf("%s: must be a duration with a unit", s.Text(knob))
	}
	if err != nil {
		return d, usererr.Parameter(knob).Errorf("%w", err)
	}
	return s.Resampled(d), nil
}

// ParseDist parses a text as a value of a knob, with the recordings that the setting has read. Unlike [Setting.Dist],
// it accepts shares, and leaves it to the caller to apply [Setting.Resampled].
func (s Setting) ParseDist(knob, text string) (dist.Dist, error) {
	return s.files.Parse(valueOf(knob, text))
}

// world returns the network, clocks and faults that every family has.
func (f *Family) world(s Setting, fifo bool) (c sim.Config, err error) {
	if f.Network != nil {
		c.Network, err = f.Network(s)
	} else if f.World == nil {
		var d dist.Dist
		d, err = s.Dist("delay")
		c.Network = []sim.Rule{sim.Delay(d)}
	}
	if err == nil && f.Clocks != nil {
		c.Clocks, err = f.Clocks(s)
	}
	if err != nil {
		return c, err
	}
	if fifo {
		c.Network = append([]sim.Rule{sim.FIFO()}, c.Network...)
	}
	if loss := s.Float("loss"); loss > 0 {
		c.Network = append([]sim.Rule{sim.Loss(loss)}, c.Network...)
	}
	c.Seed, c.Until = s.Seed, s.Duration("until")
	if c.Until == 0 {
		return c, usererr.Parameter("until").Errorf("0s: must be above 0")
	}
	var spells []sim.Rule
	c.Faults, spells, err = faults(s.Text("fault"), s.Seed)
	c.Leader = f.Leadership.Leader
	c.Network = append(spells, c.Network...)
	return c, err
}

// faults reads what goes wrong: in the words of a script, and spells of loss and of duplicates.
func faults(text string, seed uint64) (_ []sim.Fault, spells []sim.Rule, _ error) {
	if text == "" {
		return nil, nil, nil // a sweep would allocate a script reader's buffer for every run
	}
	var lines []string
	scripted := sliceutil.Map(sliceutil.UpTo(int(sim.ReleaseFault)+1), func(i int) string { return sim.FaultKind(i).String() })
	times := dist.NewStream(seed, "fault times")
	for line := range strings.SplitSeq(text, ";") {
		line, err := drawTime(line, &times)
		if err != nil {
			return nil, nil, fmt.Errorf("fault: %w", err)
		}
		words := duration.Fields(line)
		if len(words) > 0 && !strings.HasPrefix(words[0], "#") &&
			!slices.Contains([]string{"at", "start", "message", "timer"}, strings.Trim(words[0], `"`)) {
			return nil, nil, usererr.Parameter("fault").Errorf("%q: must say what fails and when, as in %q",
				strings.TrimSpace(line), "at 50ms crash P2")
		}
		if len(words) < 3 || words[0] != "at" || slices.Contains(scripted, strings.Trim(words[2], `"`)) {
			lines = append(lines, line)
			continue
		}
		if words[2] != "lose" && words[2] != "duplicate" {
			return nil, nil, fmt.Errorf("fault: unknown kind %q; must be one of %s, lose, duplicate",
				words[2], strings.Join(scripted, ", "))
		}
		rule, err := spell(words)
		if err != nil {
			return nil, nil, err
		}
		spells = append(spells, rule)
	}
	script, err := sim.ReadScript(strings.NewReader("# fence-script 1\n"+strings.Join(lines, "\n")), "fault")
	if err != nil {
		return nil, nil, fmt.Errorf("fault: %w", usererr.Causes(err)) // a knob has no lines
	}
	if len(script.Starts)+len(script.Messages)+len(script.Timers) > 0 {
		return nil, nil, usererr.Parameter("fault").Errorf("%q: must contain only faults, such as at 50ms crash P2",
			text)
	}
	return script.Faults, spells, nil
}

// randomTime matches the start of a fault whose time is a distribution, as in at uniform(3s,4s).
var randomTime = lazyregexp.New(`^\s*at\s+(\w+\((?:[^()]|\([^()]*\))*\))`)

// drawTime replaces a distribution that gives the time of a fault by a value drawn from it.
func drawTime(line string, times *dist.Stream) (string, error) {
	match := randomTime.FindStringSubmatch(line)
	if match == nil {
		return line, nil
	}
	d, err := dist.ParseWith(match[1], nil)
	if err == nil && d.IsShare() {
		err = fmt.Errorf("%s: must be a duration with a unit", match[1])
	}
	if err != nil {
		return "", err
	}
	return "at " + d.Draw(times).String() + line[len(match[0]):], nil
}

// spell reads "at 5ms lose 0.3 for 40ms", or the same with duplicate.
func spell(words []string) (sim.Rule, error) {
	if len(words) == 6 && words[4] == "for" {
		at, errAt := duration.Parse(words[1])
		share, errShare := strconv.ParseFloat(words[3], 64)
		lasts, errLasts := duration.Parse(words[5])
		if errors.Join(errAt, errShare, errLasts) == nil && at >= 0 && at+lasts > at && share >= 0 && share <= 1 {
			if words[2] == "lose" {
				return sim.During(at, at+lasts, sim.Loss(share)), nil
			}
			return sim.During(at, at+lasts, sim.Duplicates(share)), nil
		}
	}
	return nil, fmt.Errorf("fault: %q: needs a probability from 0 to 1 and a duration, as in at 5ms %s 0.3 for 40ms",
		strings.Join(words, " "), words[2])
}
