package locktable

import (
	"fmt"
	"slices"
	"testing"

	"fence/fencekit/dist"
)

func Example() {
	var t Table[string]
	fmt.Println(t.Acquire("A", 0, Shared), t.Acquire("B", 0, Shared))
	fmt.Println(t.Acquire("C", 0, Exclusive), t.WaitsFor("C"))
	fmt.Println(t.Acquire("D", 0, Shared), t.WaitsFor("D"))    // a reader does not overtake a writer
	fmt.Println(t.Acquire("A", 0, Exclusive), t.WaitsFor("A")) // an upgrade does
	fmt.Println(t.ReleaseAll("B"), t.Release("A", 0), t.ReleaseAll("C"))
	// Output:
	// true true
	// false [A B]
	// false [C]
	// false [B]
	// [{A 0 exclusive}] [{C 0 exclusive}] [{D 0 shared}]
}

// The model knows only what the table has answered.
func TestNoConflictAndNoNeedlessWait(t *testing.T) {
	const txns, items = 5, 3
	var table Table[int]
	var holds [txns][items]Mode
	var waits [txns]bool
	stream := dist.NewStream(1, "requests")
	for step := range 20_000 {
		txn, item, mode := int(stream.Uint64n(txns)), int(stream.Uint64n(items)), For(stream.Uint64n(3) == 0)
		switch {
		case stream.Uint64n(4) == 0:
			holds[txn], waits[txn] = [items]Mode{}, false
			for _, r := range table.ReleaseAll(txn) {
				holds[r.Txn][r.Item], waits[r.Txn] = r.Mode, false
			}
		case waits[txn]:
		case table.Acquire(txn, item, mode):
			holds[txn][item] = max(holds[txn][item], mode)
		default:
			waits[txn] = true
		}
		for txn := range txns {
			has, others := holds[txn][item], table.WaitsFor(txn)
			if table.Holds(txn, item) != has || has == Exclusive && len(table.Holders(item)) != 1 {
				t.Fatalf("step %d: %d should hold %d as %v: %v", step, txn, item, has, table)
			}
			if got := table.OnCycle(txn); got != reaches(&table, txn, txn, txns) {
				t.Fatalf("step %d: OnCycle(%d) is %v: %v", step, txn, got, table)
			}
			if waits[txn] != (others != nil) || slices.Contains(others, txn) {
				t.Fatalf("step %d: %d waits for %v: %v", step, txn, others, table)
			}
		}
	}
}

func reaches(t *Table[int], from, to, steps int) bool {
	return steps > 0 && slices.ContainsFunc(t.WaitsFor(from), func(next int) bool { return next == to || reaches(t, next, to, steps-1) })
}
