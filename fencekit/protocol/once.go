package protocol

import (
	"sync"

	"fence/fencekit/trace"
)

// audits has the results of [OncePerAudit] for each log that is being audited.
var audits sync.Map // *trace.Log to map[any]any

// OncePerAudit wraps a pass over a log that many rules and counters need, so that an audit makes it once. They must not change the
// result. Outside an audit nothing is kept, since the log of an exploration changes between two calls.
func OncePerAudit[T any](pass func(*trace.Log) *T) func(*trace.Log) *T {
	return func(l *trace.Log) *T {
		kept, ok := audits.Load(l)
		if !ok {
			return pass(l)
		}
		results := kept.(map[any]any)
		if results[&pass] == nil {
			results[&pass] = pass(l)
		}
		return results[&pass].(*T)
	}
}
