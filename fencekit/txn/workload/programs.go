package workload

import (
	"fmt"
	"strings"

	"fence/internal/lazyregexp"
)

var operation = lazyregexp.New(`^([rw])\((\w+)\)$`)

// parse reads programs such as "r(x) w(y); r(y) w(x) abort". A comma counts as a blank.
// With fewer programs than clients, the last clients do nothing.
func (w *Workload) parse(text string, mayRollBack bool) error {
	numbers := map[string]int{}
	for i, program := range strings.Split(text, ";") {
		t, words := Transaction{Number: i + 1}, strings.Fields(strings.ReplaceAll(program, ",", " "))
		if last := len(words) - 1; mayRollBack && last >= 0 && words[last] == "abort" {
			t.RollsBack, words = true, words[:last]
		}
		if len(words) == 0 {
			return fmt.Errorf("transaction T%d has no operations: it needs at least one, such as r(x)", t.Number)
		}
		for k, word := range words {
			parts := operation.FindStringSubmatch(word)
			if parts == nil {
				return fmt.Errorf("transaction T%d, operation %d: %q: must be a read or a write, such as r(x) or w(x)", t.Number, k+1, word)
			}
			name := parts[2]
			if _, known := numbers[name]; !known {
				numbers[name], w.Items = len(w.Items), append(w.Items, name)
			}
			t.Ops = append(t.Ops, Op{Item: numbers[name], Write: parts[1] == "w"})
		}
		client := i % len(w.Clients)
		w.Clients[client] = append(w.Clients[client], t)
	}
	return nil
}
