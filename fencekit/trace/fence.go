package trace

import (
	"cmp"
	"encoding/json"
	"sync"
)

// FencesReads returns a function that reports whether a client's read raises the store's highest token. Only simulated
// runs record this: the lease model in its parameter fence, and the family locks in its knob read. In any other log,
// every read counts.
func (h Header) FencesReads() func(client string) bool {
	type settings struct {
		Fence string
		Set   map[string]string
	}
	parse := sync.OnceValue(func() (s settings) { // lazily, because most logs have no reads
		_ = json.Unmarshal(h.Params, &s) // other parameters leave the fields empty
		return s
	})
	return func(client string) bool {
		s := parse()
		read := cmp.Or(s.Set[client+".read"], s.Set["read"])
		return s.Fence != "writes" && read != "plain"
	}
}
