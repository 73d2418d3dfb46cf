package player

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/timetext"
	"fence/plots"
)

// The dial: margin k is k fortieths of the lease, and off is no check at all.
const (
	off    = -1
	points = 40
)

func marginAt(p *lease.Params, k int) time.Duration {
	return p.Lease / points * time.Duration(max(k, 0))
}

// race is a run that shows something, told twice at every margin: without a fence and with one.
type race struct {
	scene
	e        fencekit.Experiment
	seed     uint64
	schedule *lease.Schedule
	hold     string        // whose write it is about
	at       time.Duration // when that write is sent or arrives
	begin    time.Duration // of the earliest hold that has to do with it; what was before is older work
	write    string
	apart    string          // what the counts leave out, and this run has
	lane     map[string]int  // of the clients
	inTime   map[string]bool // the writes that arrive under a live lease if nothing holds them back

	stretches []stretch
	stretch                        // that is being drawn
	outcomes  map[string][]outcome // by posture
}

// newRace tells what was picked.
func newRace(e fencekit.Experiment, picked fencekit.Picked) (*race, error) {
	e.Params = picked.Params
	s, err := e.Schedule(picked.Seed)
	if err != nil {
		return nil, err
	}
	r := &race{e: e, seed: picked.Seed, schedule: s, hold: lease.HoldID(picked.Client, picked.Attempt), at: picked.At,
		outcomes: map[string][]outcome{}}
	r.lease, r.inTime = s.Params.Lease, map[string]bool{}
	r.id = fmt.Sprintf("%d/%s", picked.Seed, r.hold)
	if picked.Note != "" { // the same seed may have another race without failovers
		r.id += "/" + picked.Params.Failover.String()
		r.apart = " The table counts trials without failovers."
	}
	if err := r.frame(picked.Phenomenon); err != nil {
		return nil, err
	}
	for k := off; k < points; k = r.high {
		if r.stretch, err = r.stretchFrom(k); err != nil {
			return nil, err
		}
		r.stretches = append(r.stretches, r.stretch)
	}
	for _, a := range r.stretches[0].runs[0].Arrivals {
		r.inTime[a.ID] = a.Live
	}
	r.addLanes()
	for _, r.stretch = range r.stretches {
		r.add(slices.Concat(r.service(), r.beliefs(), r.washesOf(r.runs[0]), r.carets(), r.pauses(),
			r.storage(0), r.storage(1), r.staircase(0), r.staircase(1), r.margins(), r.words()), r.low, r.high)
		for fence, posture := range posturesAt(r.low) {
			r.score(r.runs[fence], posture, r.low)
		}
	}
	r.assignRows()
	for _, posture := range lease.Postures() {
		if posture.Rule == lease.Always || posture.Rule == lease.NotBelow {
			continue // the picture has these, and only the table has the others
		}
		run, err := r.run(posture, off)
		if err != nil {
			return nil, err
		}
		r.score(run, posture, off)
	}
	return r, nil
}

// figure is the race as a still picture, without and with a fence.
func (r *race) figure() (*plots.Figure, error) {
	e := r.e
	e.Params.Margin = 0 // nobody checks here, so the caption should name no margin
	bare, err := e.Log(r.seed, lease.Unprotected)
	if err != nil {
		return nil, err
	}
	fenced, err := e.Log(r.seed, lease.Fencing)
	if err != nil {
		return nil, err
	}
	return plots.Race{From: r.from, To: r.to}.Figure(bare, fenced)
}

// room returns the shortest bar of a client or a store, as a share of the picture. More is easier to read.
func (r *race) room() float64 {
	least := r.to
	for _, m := range r.marks {
		if m.shape == bar && m.lane > 0 && m.low == off {
			least = min(least, m.end-m.at)
		}
	}
	return float64(least) / float64(r.to-r.from)
}

// bystanders counts the clients that have a lane although they get no lease in the picture.
func (r *race) bystanders() int {
	n := len(r.lane)
	for actor := range r.lane {
		isItsOwn := func(x trace.Lease) bool { return x.Holder == actor && x.To > r.begin }
		if slices.ContainsFunc(r.stretches[0].runs[0].Leases, isItsOwn) {
			n--
		}
	}
	return n
}

// add adds the marks of the margins from low to before high. One that was there at the margin before stays.
func (s *scene) add(marks []mark, low, high int) {
	for _, m := range marks {
		if i := slices.IndexFunc(s.marks, func(x shown) bool { return x.mark == m && x.high == low }); i >= 0 {
			s.marks[i].high = high
		} else {
			s.marks = append(s.marks, shown{m, low, high})
		}
	}
}

// frame finds the write in the run that shows a phenomenon, and from that the window for all margins.
func (r *race) frame(what fencekit.Phenomenon) error {
	l, err := r.e.Log(r.seed, what.Posture())
	if err != nil {
		return err
	}
	story := trace.ReadStory(l)
	i := slices.IndexFunc(story.Arrivals, func(a trace.Arrival) bool {
		return strings.HasPrefix(a.ID, r.hold+".") && (a.At == r.at || sentAt(story, &a) == r.at)
	})
	if i < 0 {
		return pkg.Errorf("%s: has no write at %v", r.id, r.at)
	}
	w := story.Writes()[i]
	r.write, r.at, r.begin = w.ID, w.At, w.Under.From
	if w.MeetsSameToken || w.MeetsHigherToken {
		r.begin = min(r.begin, w.Over.Under.From)
	}
	length := r.at - r.begin
	r.from, r.to = r.begin-length/14, r.at+length/5
	for _, c := range story.Checks {
		// the margin is at the end of the lease as its client sees it
		if c.ID == r.write && what == fencekit.Cancelled {
			r.to = max(r.to, c.At+c.Remaining+length/14)
		}
	}
	r.ticks = roundTimes(r.to - r.from)
	for i := range r.ticks {
		r.ticks[i].at += r.from
	}
	return nil
}

// addLanes gives a lane to each client that takes part at any margin: it has the lock before the write arrives,
// believes so under a wash, or has a write in the picture.
func (r *race) addLanes() {
	r.lanes, r.tall, r.lane = []string{"Lock service"}, []bool{false}, map[string]int{}
	add := func(actor string, takesPart bool) {
		if takesPart && r.lane[actor] == 0 {
			r.lane[actor] = len(r.lanes)
			r.lanes, r.tall = append(r.lanes, client(actor)), append(r.tall, false)
		}
	}
	for _, s := range r.stretches {
		run := s.runs[0]
		washes := r.washesOf(run)
		for _, b := range run.Beliefs {
			add(b.Actor, slices.ContainsFunc(washes, func(m mark) bool { return b.From < m.end && b.To > m.at }))
		}
		for _, x := range run.Leases {
			add(x.Holder, x.From < r.at && x.To > r.begin)
		}
		for _, a := range run.Arrivals {
			add(a.By, r.begin < a.At && a.At <= r.to)
		}
	}
	r.lanes, r.tall = append(r.lanes, "Store, no fence", "Store with a fence"), append(r.tall, true, true)
}

// roundTimes are at most nine times to write below a picture. None is so near its end that it would be cut off.
func roundTimes(length time.Duration) (out []tick) {
	every := time.Duration(1)
	for i := 0; length/every > 8; i++ {
		every = every * [...]time.Duration{4, 5, 4}[i%3] / 2 // 1, 2, 5, 10 and so on
	}
	for at := time.Duration(0); at < length-length/10; at += every {
		out = append(out, tick{at, timetext.Short(at)})
	}
	return out
}

// sentAt is when a write left its client.
func sentAt(s *trace.Story, a *trace.Arrival) time.Duration {
	for i := range s.Sends {
		if s.Sends[i].Seq == a.SendSeq {
			return s.Sends[i].At
		}
	}
	return a.At
}

// client is what readers call C1.
func client(name string) string { return "Client " + strings.TrimPrefix(name, "C") }

// look is the colour of a client, which it keeps on every lane.
func (r *race) look(name string) string {
	if n, ok := r.lane[name]; ok {
		return colour(n - 1)
	}
	return "old"
}

// service is the lane of leases.
func (r *race) service() (marks []mark) {
	tagged := 0
	for _, x := range r.runs[0].Leases {
		if x.From < r.to && x.To > r.begin {
			text, tags := r.leaseLabel(x, tagged)
			tagged += len(tags)
			marks = append(marks, mark{shape: bar, at: x.From, end: x.To, look: r.look(x.Holder), text: text})
			marks = append(marks, tags...)
			if x.Hold == r.hold && x.To < r.at {
				marks = append(marks, mark{shape: edge, to: r.lane[x.Holder], at: x.To})
			}
		}
	}
	return marks
}

// beliefs are what clients do while they think that they have the lock, cut where that changes.
func (r *race) beliefs() (marks []mark) {
	story := r.runs[0]
	for _, b := range story.Beliefs {
		lane, ok := r.lane[b.Actor]
		if !ok || b.From >= r.to || b.To <= r.begin {
			continue
		}
		for _, p := range story.Phases(b) {
			m := mark{shape: bar, lane: lane, at: max(p.From, r.from), end: min(p.To, r.to)}
			if m.at >= m.end {
				continue
			}
			switch {
			case p.Paused:
				m.look, m.text = "stopped", "paused"
				if p.Bare {
					m.text = "paused, its lease is over|lease over"
				}
			case p.Bare:
				m.look, m.text = "bare", "still thinks it has the lock|thinks it has the lock|no lock!"
			default:
				m.look, m.text = r.look(b.Actor), "works"
			}
			marks = append(marks, m)
		}
	}
	return marks
}

// storage is what reaches the storage, and what it holds over time. The second has a fence.
func (r *race) storage(fence int) (marks []mark) {
	run, lane := r.runs[fence], len(r.lanes)-2+fence
	value := mark{shape: bar, lane: lane, at: r.from, look: "old", text: "older work"}
	for i := range run.Arrivals {
		a := &run.Arrivals[i]
		if a.At > r.to {
			break
		}
		if a.At <= r.begin {
			continue
		}
		m := mark{shape: arrow, lane: r.lane[a.By], to: lane, at: sentAt(run.Story, a), end: a.At, look: r.look(a.By)}
		if fence == 1 { // it comes through the other storage, which has the same writes
			m.lane, m.at = lane-1, a.At
		}
		if a.ID == r.write {
			v := r.wordingOf(run, posturesAt(r.low)[fence])
			m.look = v.look
			marks = append(marks, mark{shape: flag, lane: lane, at: a.At, look: v.look, text: v.label + "|" + v.short},
				mark{shape: step, at: a.At, fence: fences[fence], text: client(a.By) + " writes: " + v.sentence + "." + r.apart},
				mark{shape: heading, fence: fences[fence], text: v.title})
		} else if a.At < r.at {
			text := client(a.By) + " saves its work."
			if a.Fate == trace.Refused {
				text = "The fence refuses a write of " + client(a.By) + "."
			}
			marks = append(marks, mark{shape: step, at: a.At, fence: fences[fence], text: text})
		}
		marks = append(marks, m)
		if a.Fate != trace.Refused {
			value.end = a.At
			marks = append(marks, value)
			value = mark{shape: bar, lane: lane, at: a.At, look: r.look(a.By),
				text: fmt.Sprintf("work of client %[1]s|client %[1]s|C%[1]s", a.By[1:])}
		}
	}
	value.end = r.to
	return append(marks, value)
}

// fences are the states of the switch.
var fences = [2]string{"off", "on"}

// words are the story up to the write, in sentences.
func (r *race) words() (marks []mark) {
	story := r.runs[0]
	say := func(at time.Duration, format string, args ...any) {
		if r.begin <= at && at < r.at {
			marks = append(marks, mark{shape: step, at: at, text: fmt.Sprintf(format, args...)})
		}
	}
	i := slices.IndexFunc(story.Leases, func(x trace.Lease) bool { return x.Hold == r.hold })
	if i < 0 {
		return nil // early releases again: at this margin the client comes later
	}
	x := story.Leases[i]
	who := client(x.Holder)
	if x.Early || x.To == x.Until { // otherwise the client has released it
		say(x.To, "The lease of %s is over. It does not notice.", who)
	}
	for _, y := range story.Leases {
		say(y.From, "%s gets the lock for %s, with token %s.",
			client(y.Holder), timetext.Short(y.Until-y.From), y.Token)
	}
	for _, q := range story.Pauses {
		if q.Actor == x.Holder && x.From <= q.From {
			say(q.From, "The thread of %s stops for %s: garbage collection, or a suspended machine.",
				who, timetext.Short(q.For))
		}
	}
	checked := time.Duration(-1) // a step of the clock after the check changes nothing
	if story.check != nil {
		checked = story.check.At
		marks = append(marks, r.check(story.check)...)
	}
	for _, s := range story.Steps {
		switch {
		case s.Actor != x.Holder || s.At < x.From || s.At >= checked:
		case s.By > 0:
			say(s.At, "The clock of %s is set forward by %s: its lease looks shorter than it is.",
				who, timetext.Short(s.By))
		default:
			say(s.At, "The clock of %s is set back by %s: its lease looks longer than it is.",
				who, timetext.Short(-s.By))
		}
	}
	for _, f := range story.Failovers {
		say(f.At, "The lock service fails over. It forgets its latest tokens, and will give them out again.")
	}
	for i := range story.Arrivals {
		a := &story.Arrivals[i]
		if late := a.At - sentAt(story.Story, a); a.ID == r.write && late > r.schedule.Params.Gap {
			say(a.At-late, "%s sends its write. The network takes %s.", who, timetext.Short(late))
		}
	}
	return marks
}

// check is what the client's look at its clock decides.
func (r *race) check(c *trace.Check) []mark {
	who := client(c.Actor)
	if !c.Aborted {
		return []mark{{shape: step, at: c.At,
			text: fmt.Sprintf("%s checks its clock: %s left, enough.", who, timetext.Short(c.Remaining))}}
	}
	left := "its lease is over"
	if c.Remaining > 0 {
		left = "only " + timetext.Short(c.Remaining) + " left"
	}
	words := r.wordingOf(r.runs[0], lease.Check)
	return []mark{{shape: heading, text: words.title},
		{shape: step, at: c.At, text: fmt.Sprintf("%s checks its clock: %s. It aborts the write.", who, left)},
		{shape: flag, lane: r.lane[c.Actor], at: c.At, look: words.look, text: words.label + "|" + words.short}}
}
