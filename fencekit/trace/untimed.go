package trace

import "slices"

// Untimed returns the field that marks an event whose file has no time for it, so that a reader had to make one up.
func Untimed() Field { return S("timestamp", "unknown") }

// IsUntimed reports whether the event has the field [Untimed]. Then its time says nothing about any clock.
func (e Event) IsUntimed() bool { return slices.Contains(e.Fields, Untimed()) }

// IsUntimed reports whether the log has events, and all their times are made up.
func (l *Log) IsUntimed() bool {
	return len(l.Events) > 0 && !slices.ContainsFunc(l.Events, func(e Event) bool { return !e.IsUntimed() })
}
