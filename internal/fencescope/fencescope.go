// Package fencescope reads from a log's header whether a store's fence counts reads as well as writes.
package fencescope

import (
	"cmp"
	"encoding/json"
	"sync"
)

// Reads returns a function that reports whether a client's read raises the store's highest token, given the parameters
// in a log's header. Only simulated runs record this: the lease model in its parameter fence, and the family locks in
// its knob read. In any other log, every read counts.
func Reads(params []byte) func(client string) bool {
	type header struct {
		Fence string
		Set   map[string]string
	}
	parse := sync.OnceValue(func() (h header) { // lazily, because most logs have no reads
		_ = json.Unmarshal(params, &h) // other parameters leave the fields empty
		return h
	})
	return func(client string) bool {
		h := parse()
		read := cmp.Or(h.Set[client+".read"], h.Set["read"])
		return h.Fence != "writes" && read != "plain"
	}
}
