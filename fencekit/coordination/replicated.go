package coordination

import (
	"slices"
	"time"

	"fence/fencekit/consensus"
	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// The election timeout that the Raft paper recommends. Heartbeats and retries come at half its minimum.
var electionTimeout = dist.Must(dist.Uniform(150*time.Millisecond, 300*time.Millisecond))

const beat = 75 * time.Millisecond

// replicated makes each site a member of a Raft cluster. A site answers an order when it applies it.
type replicated struct {
	consensus.Replica
	site    *site
	applied map[string]bool // a retry can put an order into the log twice
}

func newReplicated(s protocol.Setting, i int, at *site) seller {
	r := &replicated{site: at, applied: map[string]bool{}}
	r.Members, r.Apply = s.N, r.assignSeat
	r.Timers = consensus.Timers{Beat: beat, Election: electionTimeout, Until: end.start(s)}
	if i == 0 {
		r.Timers.Campaigns = []time.Duration{0}
	}
	return r
}

func (r *replicated) sell(env *sim.Env, id string) {
	env.SetTimer("retry", beat)
	env.Say("proposes it for the log")
	r.Propose(env, id)
}

// Timeout proposes open orders again, since a proposal is lost when the leader changes.
func (r *replicated) Timeout(env *sim.Env, timer string) {
	if timer != "retry" {
		r.Replica.Timeout(env, timer)
		return
	}
	for _, id := range slices.Clone(r.site.open) {
		r.sell(env, id)
	}
}

func (r *replicated) assignSeat(env *sim.Env, id string) {
	if !r.applied[id] {
		r.applied[id] = true
		env.Say("%s is committed: seat %d", id, len(r.applied))
		r.site.answer(env, id, int64(len(r.applied)))
	}
}
