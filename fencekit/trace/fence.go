package trace

import (
	"cmp"
	"encoding/json"
)

// FencesReads returns a function that reports whether a client's read raises the store's highest token. Only simulated
// runs record this: the lease model in its parameter fence, and the family locks in its knob read. In any other log,
// every read counts. The function is for one goroutine.
func (h Header) FencesReads() func(client string) bool {
	type settings struct {
		Fence string
		Set   map[string]string
	}
	var s *settings // parsed on first use, because most logs have no reads
	return func(client string) bool {
		if s == nil {
			s = new(settings)
			_ = json.Unmarshal(h.Params, s) // other parameters leave the fields empty
		}
		read := cmp.Or(s.Set[client+".read"], s.Set["read"])
		return s.Fence != "writes" && read != "plain"
	}
}
