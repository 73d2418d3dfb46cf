package recorded

import (
	"strings"

	"fence/fencekit/dist"
)

// Times is the value of a knob such as pause-every that lets the recording of the faults say when they come.
const Times = "recorded"

// WhyNoRate says why recorded lengths give no rate. The text is to be followed by the way to give one. The noun names
// one fault, such as "pause".
func WhyNoRate(lengths dist.Dist, noun string) string {
	if strings.HasPrefix(lengths.String(), "mix(") {
		return "a recording inside a mixture does not say how often " + noun + "s come; "
	}
	return "the file does not say how long the recording lasted, so the rate of " + noun + "s is unknown; " +
		`add a line such as "# recorded: 24h" to it, or `
}
