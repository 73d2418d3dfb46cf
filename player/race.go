package player

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/experiment/overwrite"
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
	apart    string // what the counts leave out, and this run has
	low      int    // the margins at which it shows: from here
	high     int    // to before here
	destroys bool
	stories  [2]*trace.Story // without and with a fence, at the margin that is being told
	lane     map[string]int  // of the clients
	inTime   map[string]bool // the writes that arrive under a live lease if nothing holds them back

	outcomes map[string][]outcome // by posture
}

// newRace tells what was picked.
func newRace(e fencekit.Experiment, picked fencekit.Picked) (*race, error) {
	e.Params = picked.Params
	s, err := e.Schedule(picked.Seed)
	if err != nil {
		return nil, err
	}
	r := &race{e: e, seed: picked.Seed, schedule: s, hold: lease.HoldID(picked.Client, picked.Attempt), at: picked.At,
		low: off, high: points, outcomes: map[string][]outcome{}}
	r.lease, r.inTime = s.Params.Lease, map[string]bool{}
	r.id = fmt.Sprintf("%d/%s", picked.Seed, r.hold)
	if picked.Note != "" { // the same seed may have another race without failovers
		r.id += "/" + picked.Params.Failover.String()
		r.apart = " The trials counted below have no failovers."
	}
	if err := r.frame(picked.Phenomenon.Posture()); err != nil {
		return nil, err
	}
	for k := off; k < points; {
		next, marks, err := r.tell(k)
		if err != nil {
			return nil, err
		}
		r.add(marks, k, next)
		r.score(k, marks)
		k = next
	}
	if err := r.scoreOthers(); err != nil {
		return nil, err
	}
	if picked.Phenomenon == fencekit.PauseWindow {
		r.low = 0
	}
	for picked.Phenomenon == fencekit.Cancelled && (r.low == off || marginAt(&picked.Params, r.low) < picked.Params.Margin) {
		r.low++ // with less of a margin there is none to cancel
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

// room is the shortest bar of a client without a check, as a share of the picture: how easily the story is read.
func (r *race) room() float64 {
	least := r.to
	for _, m := range r.marks {
		if m.shape == bar && 0 < m.lane && m.lane < len(r.lanes)-2 && m.low == off {
			least = min(least, m.end-m.at)
		}
	}
	return float64(least) / float64(r.to-r.from)
}

// tells says whether the storage without a fence has a verdict with these words at the smallest margin at which the race shows.
func (r *race) tells(words string) bool {
	return slices.ContainsFunc(r.marks, func(m shown) bool {
		return m.shape == flag && m.lane == len(r.lanes)-2 && strings.Contains(m.text, words) && m.low <= r.low && r.low < m.high
	})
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

// posturesAt returns the postures without and with a fence at margin k of the dial.
func posturesAt(k int) [2]lease.Posture {
	if k == off {
		return [2]lease.Posture{lease.Unprotected, lease.Fencing}
	}
	return [2]lease.Posture{lease.Check, lease.CheckFencing}
}

// read runs the schedule under a margin, without and with a fence, up to the end of the picture.
func (r *race) read(k int) error {
	for i, posture := range posturesAt(k) {
		l, err := r.logUpToEnd(posture, marginAt(&r.e.Params, k))
		if err != nil {
			return err
		}
		r.stories[i] = trace.ReadStory(l)
		r.stories[i].EndAtFailedChecks()
	}
	return nil
}

// logUpToEnd returns the events of the run under a posture and a margin, up to the end of the picture.
func (r *race) logUpToEnd(posture lease.Posture, margin time.Duration) (*trace.Log, error) {
	if r.e.Parts == nil { // the built-in model need not be simulated any further
		s, p := *r.schedule, *r.schedule.Params
		s.Params = &p
		p.Margin = margin
		p.Horizon, p.End = min(s.End(), r.to+1), lease.EndCut
		return lease.Log(&s, posture)
	}
	e := r.e
	e.Params.Margin = margin
	l, err := e.Log(r.seed, posture)
	if err != nil {
		return nil, err
	}
	l.Events = slices.DeleteFunc(l.Events, func(event trace.Event) bool { return event.At > r.to })
	return l, nil
}

// frame finds the write, and from that the window and the lanes, which are the same at every margin. The posture is that under
// which the run was found.
func (r *race) frame(posture lease.Posture) error {
	l, err := r.e.Log(r.seed, posture)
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
	w := &story.Arrivals[i]
	x := &story.Leases[w.Lease]
	r.write, r.at = w.ID, w.At
	r.begin = x.From
	if v := overwrite.Judge(story)[i]; v.IsNewer || v.SameToken || v.HigherToken {
		r.begin = min(r.begin, story.Leases[v.OverLease].From)
		r.destroys = v.IsNewer && !v.SameToken
	}
	length := r.at - r.begin
	r.from, r.to = r.begin-length/14, r.at+length/5
	r.ticks = roundTimes(r.to - r.from)
	for i := range r.ticks {
		r.ticks[i].at += r.from
	}
	r.lanes, r.tall, r.lane = []string{"Lock service"}, []bool{false}, map[string]int{}
	for _, y := range story.Leases {
		if _, there := r.lane[y.Holder]; !there && y.From < r.at && y.To > r.begin {
			r.lane[y.Holder] = len(r.lanes)
			r.lanes, r.tall = append(r.lanes, client(y.Holder)), append(r.tall, false)
		}
	}
	r.lanes, r.tall = append(r.lanes, "Store, no fence", "Store with a fence"), append(r.tall, true, true)
	return nil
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

// tell makes the marks under a margin, and returns the next margin that changes them.
func (r *race) tell(k int) (next int, marks []mark, err error) {
	if err := r.read(k); err != nil {
		return 0, nil, err
	}
	next = points
	if k == off {
		next = 0
		for _, a := range r.stories[0].Arrivals {
			r.inTime[a.ID] = a.Live && !r.schedule.Params.EarlyRelease // then another margin is another run
		}
	}
	if r.e.Parts != nil { // any margin may change what a replaced stage does
		next = k + 1
	}
	p := r.schedule.Params
	apart := max(1, marginAt(p, 1))
	everything := p.EarlyRelease || p.Failover == lease.Lossy // what came before may decide about what is seen
	for _, c := range r.stories[0].Checks {
		if k > off && !c.Aborted && (everything || c.At >= r.from) && c.At <= r.to {
			stops := int((c.Remaining + apart - 1) / apart) // the first margin that stops this write
			next = min(next, max(stops, k+1))
		}
	}
	marks = slices.Concat(r.service(), r.beliefs(), r.washes(), r.carets(), r.storage(0), r.storage(1),
		r.staircase(0), r.staircase(1), r.margins(), r.words())
	if slices.ContainsFunc(r.stories[0].Aborts, func(a trace.Abort) bool { return a.ID == r.write }) {
		r.high = min(r.high, k)
	}
	return next, marks, nil
}

// service is the lane of leases.
func (r *race) service() (marks []mark) {
	tagged := 0
	for _, x := range r.stories[0].Leases {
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
	story := r.stories[0]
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
				m.look, m.text = "stopped", r.pauseLabel(b.Actor, p)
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
	story, lane := r.stories[fence], len(r.lanes)-2+fence
	value := mark{shape: bar, lane: lane, at: r.from, look: "old", text: "older work"}
	for i, over := range overwrite.Judge(story) {
		a := &story.Arrivals[i]
		if a.At > r.to {
			break
		}
		if a.At <= r.begin {
			continue
		}
		if r.lane[a.By] == 0 {
			continue // only where early releases make each margin a run of its own
		}
		m := mark{shape: arrow, lane: r.lane[a.By], to: lane, at: sentAt(story, a), end: a.At, look: r.look(a.By)}
		if fence == 1 { // it comes through the other storage, which has the same writes
			m.lane, m.at = lane-1, a.At
		}
		if a.ID == r.write {
			v := describe(a, over, fence)
			m.look = v.look
			marks = append(marks, mark{shape: flag, lane: lane, at: a.At, look: v.look, text: v.flag},
				mark{shape: step, at: a.At, fence: fences[fence], text: client(a.By) + " writes: " + v.sentence + "." + r.apart},
				mark{shape: heading, fence: fences[fence], text: v.title})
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

// verdict is what became of the write that the race is about, in words.
type verdict struct{ flag, sentence, title, look string }

// describe puts the outcome of a write into words.
func describe(a *trace.Arrival, over overwrite.Verdict, fence int) verdict {
	title := [2]string{"The lock expired. The write landed anyway.", "The lock expired. The fence let the write through."}[fence]
	switch {
	case a.Fate == trace.Refused:
		older := fmt.Sprintf("%s is older than %d", a.Token, a.Highest)
		return verdict{"✓ refused: token " + older + "|✓ refused: " + older + "|✓ refused", "the fence refuses it, as token " + older,
			"The lock expired. The fence refused the write.", "good"}
	case over.SameToken:
		both := "both clients have token " + a.Token
		return verdict{"✗ work overwritten: " + both + "|✗ same token", "work is overwritten, as " + both,
			"Two clients had the same token. " + [2]string{"One overwrote the other's work.", "A strict fence refuses the second."}[fence], "bad"}
	case over.Victim != "":
		return verdict{"✗ newer work destroyed here|✗ destroyed", "newer work is destroyed", title, "bad"}
	case over.HigherToken:
		return verdict{"✗ work with a higher token overwritten|✗ overwritten",
			"work with a higher token is overwritten", "A lower token overwrote a higher one.", "bad"}
	case !a.Live:
		return verdict{"✗ written without the lock|✗ no lock", "it has no lock any more, and the store takes it",
			title, "bad"}
	}
	return verdict{"✓ written in time|✓ in time", "it still has the lock", "The write landed in time.", "good"}
}

// words are the story up to the write, in sentences.
func (r *race) words() (marks []mark) {
	story := r.stories[0]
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
	say(x.To, "The lease of %s is over. It does not notice.", who)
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
	if i := slices.IndexFunc(story.Checks, func(c trace.Check) bool { return c.ID == r.write }); i >= 0 {
		checked = story.Checks[i].At
		marks = append(marks, r.check(&story.Checks[i])...)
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
		if a := &story.Arrivals[i]; a.ID != r.write {
			say(a.At, "%s saves its work.", client(a.By))
		} else if late := a.At - sentAt(story, a); late > r.schedule.Params.Gap {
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
	return []mark{{shape: heading, text: "The expiry check aborted the write."},
		{shape: step, at: c.At, text: fmt.Sprintf("%s checks its clock: %s. It aborts the write.", who, left)},
		{shape: flag, lane: r.lane[c.Actor], at: c.At, look: "good",
			text: "✓ expiry check aborts the write|✓ aborts the write|✓ aborted"}}
}
