package clocksync

import (
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// sketch keeps the messages, the faults and the corrections. A slew is labelled with its amount, as a step is.
func sketch(l *trace.Log) *trace.Log {
	hidden := protocol.Is(trace.KindTimer, trace.KindRead, trace.KindCheck, trace.KindState, trace.KindBound)
	return protocol.Part(l, func(e *trace.Event) bool {
		if by, err := e.Duration("by"); err == nil && e.First("text") == "slew" {
			text := by.Round(10 * time.Microsecond).String()
			if text[0] != '-' {
				text = "+" + text
			}
			e.Fields = []trace.Field{trace.S("text", text)}
		}
		return !hidden(*e)
	})
}
