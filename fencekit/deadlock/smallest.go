package deadlock

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// Phantom is a setting, and a minimised schedule in it that ends with the declaration of a deadlock that does not exist.
type Phantom struct {
	Setting protocol.Setting
	*sim.Counterexample
}

// SmallestPhantom explores a detector on every workload of two or three transactions, on three items and two or three processes, that has at
// most so many operations. It tries those with fewest operations first, and returns the first phantom, or nil.
func SmallestPhantom(ctx context.Context, algorithm string, operations int) (*Phantom, error) {
	if _, err := Family.Algorithm(algorithm); err != nil {
		return nil, err
	}
	for size := 2; size <= min(operations, 3*len(writes)); size++ {
		for _, shape := range []struct{ processes, transactions int }{{2, 2}, {2, 3}, {3, 3}} {
			for _, programs := range allPrograms(shape.transactions, size) {
				s := protocol.Setting{N: shape.processes}.With("programs", programs).With("think", "1ms") // each request is a move
				x, err := Family.Explore(ctx, algorithm, s, protocol.ExploreOptions{})
				if err := cmp.Or(err, ctx.Err()); err != nil {
					return nil, err
				}
				if _, found := x.Of(NoPhantom); found != nil {
					return &Phantom{s, found}, nil
				}
				if x.Stopped != "" {
					return nil, pkg.Errorf("%s on %s: not every order was explored: %s", algorithm, programs, x.Stopped)
				}
			}
		}
	}
	return nil, nil
}

var writes = []string{"w(x)", "w(y)", "w(z)"}

// allPrograms returns every workload with so many transactions and operations, with items named in order of first use.
// That order also deals the items to the sites.
func allPrograms(transactions, operations int) (all []string) {
	var extend func(finished, current []string, named, left int)
	extend = func(finished, current []string, named, left int) {
		if current != nil {
			closed := append(slices.Clip(finished), strings.Join(current, " "))
			if len(closed) < transactions {
				extend(closed, nil, named, left)
			} else if left == 0 {
				all = append(all, strings.Join(closed, "; "))
			}
		}
		for i, op := range writes[:min(named+1, len(writes))] {
			if left > 0 && !slices.Contains(current, op) {
				extend(finished, append(slices.Clip(current), op), max(named, i+1), left-1)
			}
		}
	}
	extend(nil, nil, 0, operations)
	return all
}
