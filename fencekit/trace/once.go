package trace

// passes are the results of [Once] for one log. A copy of that log may have other events, and does not get them.
type passes struct {
	of      *Log
	results map[any]any
}

// Frozen returns the same log for one goroutine that will not change it, so that [Once] can keep results.
func (l *Log) Frozen() *Log {
	frozen := new(*l)
	frozen.Header.passes = &passes{frozen, map[any]any{}}
	return frozen
}

// Once wraps a pass that many rules need, so that it is made once for a log from [Log.Frozen]. They must not change its result.
func Once[T any](pass func(*Log) *T) func(*Log) *T {
	return func(l *Log) *T {
		if l.Header.passes == nil || l.Header.passes.of != l {
			return pass(l)
		}
		if l.Header.passes.results[&pass] == nil {
			l.Header.passes.results[&pass] = pass(l)
		}
		return l.Header.passes.results[&pass].(*T)
	}
}
