package ordering

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/usererr"
)

// update is a change of an entity on its way.
type update struct {
	Entity  int
	Version int64
	Status  string
	Stamp   time.Duration // the time of day at which it was made, where consumers go by that
	Again   bool          // a lesson retries it; only its arrow tells
}

func (update) Type() string { return "update" }
func (u update) String() string {
	return fmt.Sprintf("%s %d %s", entity(u.Entity), u.Version, u.Status)
}

func (u update) Words() string {
	if u.Again {
		return fmt.Sprintf("v%d again", u.Version)
	}
	return fmt.Sprintf("v%d", u.Version)
}

// fields are what the log tells of an update.
func (u update) fields(more ...trace.Field) []trace.Field {
	return append([]trace.Field{trace.S("obj", entity(u.Entity)), trace.N("ver", u.Version), trace.S("val", u.Status)}, more...)
}

// entity returns the name of an entity by its number.
func entity(i int) string { return "O-" + strconv.Itoa(17+i) }

// statusAt returns what an entity is at a version.
func statusAt(version int64) string {
	if steps := []string{"created", "paid", "shipped", "delivered"}; version < int64(len(steps)) {
		return steps[version]
	}
	return "step-" + strconv.FormatInt(version, 10)
}

// authority is the order service, which alone gives out versions: 1, 2, 3 and so on for each entity. It sends its updates to the
// consumers, or to the partitions of a broker.
type authority struct {
	entities  int
	consumers int
	versions  []int64 // in the order in which they are sent; one that comes again is a retry
	every     time.Duration
	next      int
	statuses  []string // by version from 1, where a lesson gives them
	// partition returns the partition that an update goes to; nil is that there is no broker.
	partition func(update) int
	// behind is how far the clock of every second update is behind: the service runs on two machines. 0 is that nobody looks at clocks.
	behind time.Duration
}

func (a *authority) Start(env *sim.Env) { env.SetTimer("send", 0) }

func (a *authority) Timeout(env *sim.Env, _ string) {
	version := a.versions[a.next]
	env.Say("v%d: %s", version, a.status(version))
	for i := range a.entities {
		a.publish(env, a.change(env, i, version))
	}
	if a.next++; a.next < len(a.versions) {
		env.SetTimer("send", a.every)
	}
}

func (a *authority) status(version int64) string {
	if a.statuses != nil {
		return a.statuses[version-1]
	}
	return statusAt(version)
}

// change returns a version of an entity as it is sent now.
func (a *authority) change(env *sim.Env, entity int, version int64) update {
	u := update{Entity: entity, Version: version, Status: a.status(version)}
	if a.behind > 0 {
		u.Stamp = time.Duration(env.Now()) - time.Duration((version+1)%2)*a.behind
	}
	return u
}

func (a *authority) publish(env *sim.Env, u update) {
	if a.behind > 0 && u.Version%2 == 0 {
		env.Say("stamp %v, by its slow clock", u.Stamp)
	} else if a.behind > 0 {
		env.Say("stamp %v", u.Stamp)
	}
	if a.partition != nil {
		to := sim.NodeID(1 + a.consumers + a.partition(u))
		env.Say("its key leads to %v", to)
		env.Send(to, u, u.fields()...)
		return
	}
	for to := range a.consumers {
		env.Send(sim.NodeID(1+to), u, u.fields()...)
	}
}

// Receive answers a consumer that misses something.
func (a *authority) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case replay:
		env.Say("replays")
		for v := m.From; v <= m.To; v++ {
			env.Send(from, update{Entity: m.Entity, Version: v, Status: a.status(v)})
		}
	case read:
		newest := slices.Max(a.versions[:a.next])
		env.Say("sends its state")
		env.Send(from, state{m.Entity, newest, a.status(newest)})
	}
}

// versionsOf reads the knob that says what is sent: 1,2,2.
func versionsOf(s protocol.Setting) ([]int64, error) {
	var all []int64
	for word := range strings.SplitSeq(s.Text("sent"), ",") {
		v, err := strconv.ParseInt(strings.TrimSpace(word), 10, 64)
		if err != nil || v < 1 || v > maxVersion {
			return nil, usererr.Parameter("sent").Errorf("%q: version %q: must be a whole number from 1 to %d",
				s.Text("sent"), word, maxVersion)
		}
		all = append(all, v)
	}
	return all, nil
}

// maxVersion keeps a replay of everything within what a run can hold.
const maxVersion = 1000
