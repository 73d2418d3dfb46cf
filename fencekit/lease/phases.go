package lease

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/dist"
)

// Clients with a nearly constant turn, such as hourly jobs, would start together and take hundreds of turns to drift
// apart. So in a run with a warm-up, they start at random phases that are already close to the steady state.
//
// The time from one client's request to the next client's is then a random walk. It cannot fall below one hold, since
// the later client waits. In its steady state it is uniform above that limit, and has some excess at the limit, which
// is about as large as the interval that a typical step covers.

// rhythmicTurns is the number of turns that clients must need to drift apart, for them to get random phases.
const rhythmicTurns = 32

// phases describes how the clients of a run start. Its times are in seconds, and it is zero if they begin by thinking.
type phases struct {
	turn, hold float64
	step       float64 // the size of the steps that make up most of the random walk
	settling   float64 // the time in which a client makes enough of them to hide an error in that size
}

// HasRandomPhases reports whether the clients start at random phases of their turn, instead of thinking first.
func (p *Params) HasRandomPhases() bool { return p.CountsFrom() > 0 && p.phases() != phases{} }

// phases returns how the clients start if the run has a warm-up.
func (p *Params) phases() phases {
	turn := p.MeanTurn(Longest)
	hold := min(turn-p.Think.MeanUpTo(Longest).Seconds(), p.Lease.Seconds())
	if p.Clients == 1 || turn <= float64(float64(p.Clients)*hold) {
		return phases{}
	}
	together, _ := p.driftApart(turn)
	if together < float64(rhythmicTurns*turn) {
		return phases{}
	}
	// Each part of a turn gives steps of some size, with some probability. The factors fit the mean overshoot of
	// a random walk, for constant, uniform and exponential parts.
	var squares, cubes float64
	add := func(size, chance float64) {
		squares += float64(chance * size * size)
		cubes += float64(chance * size * size * size)
	}
	work := p.Work.Of(p.Lease)
	for _, part := range []dist.Dist{p.Think, work, *p.wire()} {
		add(float64(2.3*meanExcess(part, 1)), 1)
	}
	chance := p.meanPauses(work.MeanUpTo(Longest).Seconds())
	spread := meanExcess(p.Pause, 1)
	if p.PauseRate == 0 && chance == 1 { // every turn has a pause, so only its spread moves a client
		add(float64(2.3*spread), 1)
	} else {
		add(float64(p.Pause.MeanUpTo(Longest).Seconds()/2)+float64(1.36*spread), chance)
	}
	const enoughSteps = 8
	step := cubes / squares
	settling := float64(enoughSteps*turn*step*step) / squares
	if !(settling < together) {
		return phases{}
	}
	return phases{turn: turn, hold: hold, step: step, settling: settling}
}

// A phaser draws the first think time of each client.
type phaser struct {
	phases
	of     *Params // the parameters that phases describes
	places []place
}

// A place is the position of a client in the part of a turn in which nobody holds the lock.
type place struct {
	client int
	at     float64
}

var phaseLabel = dist.LabelHash("phases")

// draw replaces the first think times of a schedule, if its clients start at random phases.
func (r *phaser) draw(s *Schedule) {
	p := s.Params
	if p.CountsFrom() == 0 {
		return
	}
	if r.of != p {
		r.of = p
		r.phases = p.phases()
	}
	if r.phases == (phases{}) {
		return
	}
	var stream dist.Stream
	stream.Reset(s.Seed, phaseLabel)
	clients := float64(len(s.Clients))
	free := r.turn + float64(clients*(r.step-r.hold))
	r.places = r.places[:0]
	for i := range s.Clients {
		r.places = append(r.places, place{i, float64(free * stream.Float64())})
	}
	slices.SortStableFunc(r.places, func(a, b place) int { return cmp.Compare(a.at, b.at) })

	// The circle is cut at a random client, and then turned by a random angle. A cut at a random point would
	// favour the long distances.
	first := slices.IndexFunc(r.places, func(x place) bool { return x.client == 0 })
	at := float64(r.turn * stream.Float64())
	for k := range r.places {
		here, next := r.places[(first+k)%len(r.places)], r.places[(first+k+1)%len(r.places)]
		s.Clients[here.client].Attempts[0].Think = time.Duration(min(at, Longest.Seconds()) * 1e9)
		distance := next.at - here.at
		if distance < 0 {
			distance += free
		}
		at += r.hold + max(0, distance-r.step)
		if at >= r.turn {
			at -= r.turn
		}
	}
}
