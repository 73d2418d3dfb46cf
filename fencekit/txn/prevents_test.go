package txn_test

import (
	"slices"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/protocol"
	"fence/fencekit/txn"
)

func TestOnlyTheDeclaringFamilyHasExactZeros(t *testing.T) {
	modified := txn.Family
	modified.Name = "mine"
	declared := modified
	declared.Prevents = func(a *protocol.Algorithm, s protocol.Setting) []string { return txn.Family.Prevents(a, s) }
	o := protocol.CostOptions{Algorithms: []string{"timestamp", "optimistic", "2pl"}, Runs: 3,
		Settings: []protocol.Setting{{N: 1}}, Versus: "algorithm:timestamp"} // one client never deadlocks
	for _, c := range []struct {
		name   string
		family *protocol.Family
		column string
		want   []bool
	}{
		{"built in", &txn.Family, "deadlocks_per_commit", []bool{true, true, false}},
		{"built in", &txn.Family, "deadlocks_per_commit_diff", []bool{false, true, false}},
		{"modified", &modified, "deadlocks_per_commit", []bool{false, false, false}},
		{"declared", &declared, "deadlocks_per_commit", []bool{true, true, false}},
	} {
		column := frame.Must(frame.Must(c.family.Costs(t.Context(), o)).Column(c.column))
		got := []bool{evidence.IsExact(column, 0), evidence.IsExact(column, 1), evidence.IsExact(column, 2)}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %s is exact: %v, want %v", c.name, c.column, got, c.want)
		}
	}
}
