package trace

import "time"

// When writes an instant of the log for a sentence, in the way that the log's own file does: "150000 ms".
func (l *Log) When(at time.Duration) string { return string(appendMillis(nil, at)) + " ms" }
