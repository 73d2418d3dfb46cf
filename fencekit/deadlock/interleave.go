package deadlock

import (
	"strings"
	"time"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/fencekit/txn/workload"
	"fence/internal/usererr"
)

const pkg usererr.Op = "deadlock"

// Interleave runs programs such as "r(x) w(y); r(y) w(x)" by hand, at one lock table, and returns the log. Each turn, a millisecond long,
// names a transaction, from 1. That asks for its next lock, or commits if it has them all. One that waits or has committed loses its turn.
func Interleave(programs string, turns ...int) (*trace.Log, error) {
	if strings.TrimSpace(programs) == "" {
		return nil, pkg.Errorf("no programs given: write them like w(x) w(y); w(y) w(x)")
	}
	s := protocol.Setting{N: 1, Knobs: map[string]string{}}
	for _, k := range workload.Knobs(protocol.Knob{Name: "programs", Default: programs}) {
		s.Knobs[k.Name] = k.Default
	}
	w, err := workload.Draw(s)
	if err != nil {
		return nil, pkg.Errorf("%w", err)
	}
	var table locktable.Table[int]
	l, txns, taken := trace.New(trace.Header{Family: Family.Logs}), w.Clients[0], map[int]int{}
	for i, txn := range turns {
		if txn < 1 || txn > len(txns) {
			return nil, pkg.Errorf("turn %d is for transaction %d: must be from 1 to %d", i+1, txn, len(txns))
		}
		at, ops, step := time.Duration(i)*time.Millisecond, txns[txn-1].Ops, taken[txn]
		record := func(txn int, kind trace.Kind, item int, mode locktable.Mode) {
			l.Add(at, workload.Name(txn, 0), kind, lockFields(w.Items[item], mode)...)
		}
		switch {
		case step > len(ops) || table.WaitsFor(txn) != nil:
			continue
		case step == len(ops):
			l.Add(at, workload.Name(txn, 0), kindCommit)
			for _, r := range table.ReleaseAll(txn) {
				record(r.Txn, trace.KindGot, r.Item, r.Mode)
			}
		case table.Acquire(txn, ops[step].Item, locktable.For(ops[step].Write)):
			record(txn, trace.KindHold, ops[step].Item, table.Holds(txn, ops[step].Item))
		default:
			record(txn, trace.KindWait, ops[step].Item, locktable.For(ops[step].Write))
		}
		taken[txn]++
	}
	return l, nil
}
