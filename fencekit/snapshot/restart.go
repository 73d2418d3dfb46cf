package snapshot

import (
	"context"
	"fmt"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

const pkg usererr.Op = "snapshot"

// Restart runs the bank on from a snapshot of one of the family's runs, as after a crash of all branches. Each loads what it saved, takes
// what was recorded in its channels, and sends the transfers that it had not sent.
func Restart(ctx context.Context, s Snapshot) (*sim.Result, error) {
	algorithm, setting, err := Family.Logged(s.log.Header)
	if err != nil {
		return nil, err
	}
	if !s.complete(setting.N) {
		return nil, pkg.Errorf("restart: snapshot %s is not complete", s.Name)
	}
	c, err := Family.Config(algorithm, setting.With("fault", ""))
	if err != nil {
		return nil, err
	}
	c.Header.Params = nil // they would repeat the first run, not this one
	branches, transfers := map[string]*branch{}, map[string]transfer{}
	for i, node := range c.Nodes {
		b := node.New().(*branch)
		b.accounts, b.starts = Accounts{}, nil
		for _, t := range b.plan {
			transfers[t.Name] = t
		}
		branches[node.Name], c.Nodes[i].New = b, func() sim.Process { return b }
	}
	for i, e := range s.log.Events { // earlier saves too, since an incremental one has only the changes
		if b := branches[e.Actor]; b != nil && e.Kind == trace.KindSnapshot && i <= s.save[e.Actor] {
			if err := b.load(e); err != nil {
				return nil, pkg.Errorf("restart: %s: %w", e.Place(), err)
			}
		}
	}
	for _, i := range s.Channels {
		e := s.log.Events[i]
		for _, name := range trace.List(e.First("msgs")) {
			t, known := transfers[name]
			if !known || protocol.Name(int(t.To)) != e.Actor {
				return nil, pkg.Errorf("restart: %s: %q: must be a transfer to %s", e.Place(), name, e.Actor)
			}
			branches[e.Actor].replay = append(branches[e.Actor].replay, t)
		}
	}
	return protocol.RunConfig(ctx, c)
}

func (b *bank) load(save trace.Event) error {
	if b.paid = whole(save, "paid"); b.paid < 0 {
		return usererr.Parameter("paid").Errorf("%d: must be 0 or more", b.paid)
	}
	for _, entry := range trace.List(save.First("accounts")) {
		var account, money int
		if _, err := fmt.Sscanf(entry, "%d:%d", &account, &money); err != nil || account < 0 || account >= len(b.accounts) {
			return fmt.Errorf("accounts has %q: must be ACCOUNT:MONEY", entry)
		}
		b.accounts[account] = money
	}
	return nil
}

// Balances returns the accounts of each branch at the end of a run; those of a branch that is down are empty.
func Balances(r *sim.Result) []Accounts {
	return sliceutil.Map(r.Processes, func(p sim.Process) Accounts {
		if b, ok := p.(*branch); ok {
			return b.accounts
		}
		return Accounts{}
	})
}
