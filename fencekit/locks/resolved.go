package locks

import (
	"cmp"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
)

// nodeKnobs reads the evaluated knobs of a log header as they apply to one node. Unlike [options], it does not need the
// user's functions.
type nodeKnobs struct {
	name    string
	setting protocol.Setting
}

func clientsOf(s protocol.Setting) []nodeKnobs {
	return sliceutil.Map(sliceutil.UpTo(s.N), func(i int) nodeKnobs { return nodeKnobs{protocol.Name(i), s} })
}

func (n nodeKnobs) own(knob string) string   { return n.setting.Knobs[n.name+"."+knob] }
func (n nodeKnobs) value(knob string) string { return cmp.Or(n.own(knob), n.setting.Knobs[knob]) }

// key returns the name under which the node's value of a knob is set, such as pause or P1.pause.
func (n nodeKnobs) key(knob string) string {
	if n.own(knob) != "" {
		return n.name + "." + knob
	}
	return knob
}

// mean returns the mean duration of a knob, or 0 if a function decides it.
func (n nodeKnobs) mean(knob string) time.Duration {
	d, err := n.setting.ParseDist(knob, n.value(knob))
	if err != nil {
		return 0
	}
	return d.Of(0).MeanUpTo(longest)
}

// has reports whether a condition holds. That is KNOB=VALUE, or a knob that must be switched on, however it is spelt.
func (n nodeKnobs) has(condition string) bool {
	knob, want, hasValue := strings.Cut(condition, "=")
	switch value := n.value(knob); {
	case want == "0s":
		return !n.has(knob)
	case hasValue:
		return value == want
	case knob == "servers":
		return value != "1"
	case value == "", value == "no", value == "none":
		return false
	case protocol.NamesFile(value):
		return true
	default:
		d, err := dist.Parse(value)
		return err != nil || d.Of(time.Hour).Max() > 0
	}
}
