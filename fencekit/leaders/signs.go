package leaders

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"fence/internal/input/duration"
	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// A signKind is how a line bears on the cause of a loss. Its word is a key in a pattern file, and the field evidence of
// an event.
type signKind string

const (
	stallSign    signKind = "stalls"   // the process or its disk did no work for some time, which ends with the line
	reasonSign   signKind = "reasons"  // the line proves a cause
	hintSign     signKind = "hints"    // the line suggests a cause
	recoverySign signKind = "recovers" // an earlier reason has ended
	silenceSign  signKind = "silences" // the process has had no answer for some time
	settingSign  signKind = "settings" // the line gives the length of the lease

	effectSign     signKind = "effects"       // the line names a lock that the reason just before it affects
	suspensionSign signKind = "suspensions"   // the line of a loss shows only that the connection was lost
	newsSign       signKind = "news"          // the line tells what happened to other hosts
	stopSign       signKind = "stops serving" // the leader's service refuses clients from now on

	// errorSign is an error beside a loss that no pattern matches. It is no key of a pattern file.
	errorSign signKind = "errors"
)

var signKinds = []signKind{stallSign, reasonSign, hintSign, recoverySign, silenceSign, settingSign, effectSign,
	suspensionSign, newsSign, stopSign}

// hasCause reports whether the patterns of a kind are grouped by cause.
func (k signKind) hasCause() bool {
	return k == stallSign || k == reasonSign || k == hintSign || k == recoverySign
}

// A signPattern recognises evidence. It is matched whether or not the line also has a role.
type signPattern struct {
	pattern
	kind    signKind
	cause   Cause
	means   string        // a sentence that explains the line
	remedy  string        // replaces the remedies of the cause
	after   time.Duration // how long after the loss the line may come
	follows bool          // the line must come after the loss
	before  time.Duration // how long before the loss the line must come
}

// A sign is the evidence in one line.
type sign struct {
	kind              signKind
	cause             Cause
	patterns          *Patterns // that found it; nil for a stall that no pattern found
	program           string    // whose line it is; "" for a pause of any program
	text              string    // the plain line
	start             int       // a position within its message
	means             string    // of a stall, what took that long
	remedy            string
	lock, peer, check string
	rival             string
	length            time.Duration // of the stall, the silence or the lease
	after, before     time.Duration
	follows           bool
	fromStart         bool // the line has the time of the stall's start
}

// setSigns reads the patterns under one of the keys for evidence.
func (p *Patterns) setSigns(kind signKind, value *yaml.Node) error {
	if !kind.hasCause() {
		return p.addSigns(kind, "", value)
	}
	return forEachCause(string(kind), value, func(cause Cause, items *yaml.Node) error {
		return p.addSigns(kind, cause, items)
	})
}

func (p *Patterns) setRemedies(value *yaml.Node) error {
	p.Remedies = map[Cause][]string{}
	return forEachCause("remedies", value, func(cause Cause, items *yaml.Node) error {
		for _, item := range itemsOf(items) {
			if item.Kind != yaml.ScalarNode || item.Value == "" {
				return fmt.Errorf("line %d: remedies: must be a sentence, quoted if it contains a colon", item.Line)
			}
			p.Remedies[cause] = append(p.Remedies[cause], item.Value)
		}
		return nil
	})
}

// forEachCause calls do for each entry of a mapping whose keys are causes.
func forEachCause(key string, value *yaml.Node, do func(Cause, *yaml.Node) error) error {
	if value.Kind != yaml.MappingNode {
		return fmt.Errorf("line %d: %s: must be a mapping whose keys are causes, such as %s", value.Line, key, SlowDisk)
	}
	known := []string{string(Clean), string(Unreachable), string(Silent), string(SlowDisk), string(Unhealthy),
		string(Killed), string(Outvoted), string(Throttled), string(TakenAway), string(Outlasted), string(RanTwice),
		string(Unheard), string(Unknown)}
	for pair := range slices.Chunk(value.Content, 2) {
		name := pair[0].Value
		if !slices.Contains(known, name) {
			return fmt.Errorf("line %d: %s: unknown cause %q%s; must be one of %s", pair[0].Line, key,
				textfile.Clip(name), usererr.Hint(" (did you mean %q?)", name, known), strings.Join(known, ", "))
		}
		if err := do(Cause(name), pair[1]); err != nil {
			return err
		}
	}
	return nil
}

// itemsOf returns the items of a list, or a single value as a list of one.
func itemsOf(value *yaml.Node) []*yaml.Node {
	switch {
	case value.Kind == yaml.SequenceNode:
		return value.Content
	case value.Tag == "!!null":
		return nil
	}
	return []*yaml.Node{value}
}

func (p *Patterns) addSigns(kind signKind, cause Cause, value *yaml.Node) error {
	for _, item := range itemsOf(value) {
		x, err := compileSign(kind, cause, item)
		if err == nil && p.size() == mostPatterns {
			err = errTooManyPatterns
		}
		if err != nil {
			return fmt.Errorf("line %d: %s: %w", item.Line, kind, err)
		}
		if kind == newsSign {
			p.news = append(p.news, x)
		} else {
			p.signs = append(p.signs, x)
		}
	}
	return nil
}

// compileSign compiles an item, which is a pattern or a mapping with the pattern under the key line.
func compileSign(kind signKind, cause Cause, item *yaml.Node) (x signPattern, err error) {
	x = signPattern{kind: kind, cause: cause}
	text := item.Value
	for pair := range slices.Chunk(item.Content, 2) {
		switch {
		case item.Kind != yaml.MappingNode || pair[1].Kind != yaml.ScalarNode:
			return x, errUnquoted
		case pair[0].Value == "line":
			text = pair[1].Value
		case pair[0].Value == "means":
			x.means = pair[1].Value
		case pair[0].Value == "remedy":
			x.remedy = pair[1].Value
		case pair[0].Value == "after" || pair[0].Value == "follows":
			x.follows = pair[0].Value == "follows"
			if x.after, err = positiveDuration(pair[1].Value); err != nil {
				return x, fmt.Errorf("%s: %w", pair[0].Value, err)
			}
		case pair[0].Value == "before":
			if x.before, err = positiveDuration(pair[1].Value); err != nil {
				return x, fmt.Errorf("before: %w", err)
			}
		default:
			return x, fmt.Errorf("%w; otherwise an item has the keys line, means, remedy, after, follows and before",
				errUnquoted)
		}
	}
	if x.pattern, err = compile("", text); err != nil {
		return x, err
	}
	switch {
	case (kind == stallSign || kind == silenceSign) && x.form.SubexpIndex("took") < 0:
		return x, fmt.Errorf("%q: must have {took} where the line gives the duration", text)
	case kind == newsSign && x.means == "":
		return x, fmt.Errorf("%q: must be given as line, with a clause under means that says what happened", text)
	case kind == effectSign && x.form.SubexpIndex("lock") < 0:
		return x, fmt.Errorf("%q: must have {lock} where the line names the lock", text)
	case kind == settingSign && x.form.SubexpIndex("lease") < 0:
		return x, fmt.Errorf("%q: must have {lease} where the line gives the duration", text)
	}
	return x, nil
}

func positiveDuration(text string) (time.Duration, error) {
	d, err := duration.Parse(text)
	if err != nil || d <= 0 {
		return 0, errors.New("must be a duration with a unit, such as 15s")
	}
	return d, nil
}

// signOf returns the evidence in a message, by the first pattern that matches it.
func signOf(programs []*Patterns, text *plainText) (sign, bool) {
	for _, p := range programs {
		for i := range p.signs {
			x := &p.signs[i]
			found, ok := x.find(text)
			if !ok {
				continue
			}
			s := sign{kind: x.kind, cause: x.cause, patterns: p, program: p.Name, means: found.expand(x.means),
				after: x.after, before: x.before, follows: x.follows, rival: found.part("rival"),
				text: found.text, start: found.places[0], remedy: found.expand(x.remedy),
				lock: found.part("lock"), peer: found.part("peer"), check: found.part("check")}
			length := found.duration("took") + found.duration("lease")
			s.length, _ = duration.Parse(length)
			if planned, err := duration.Parse(found.part("planned")); err == nil {
				s.length -= planned
			}
			if length == "" || s.length > 0 {
				return s, true
			}
		}
	}
	return sign{}, false
}

// phrases returns a phrase for each pattern. Every line that matches the pattern contains it.
func (p *Patterns) phrases() []string {
	return slices.Concat(sliceutil.Map(p.lines, func(x pattern) string { return x.phrase }),
		sliceutil.Map(slices.Concat(p.signs, p.news), func(x signPattern) string { return x.phrase }))
}
