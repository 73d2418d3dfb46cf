package replay

import (
	"iter"
	"slices"
	"time"

	"fence/fencekit/lease"
)

// Shrink takes attempts and pauses out of a schedule for as long as it still fails. Of the result no single attempt or pause can be
// taken; a quite different schedule may be smaller. With an error it returns the smallest so far.
func Shrink(s *lease.Schedule, fails func(*lease.Schedule) (bool, error)) (*lease.Schedule, error) {
	for shrunk := true; shrunk; {
		shrunk = false
		for candidate := range smaller(s) {
			var err error
			if shrunk, err = fails(candidate); err != nil {
				return s, err
			}
			if shrunk {
				s = candidate
				break
			}
		}
	}
	return s, nil
}

// A turn is an attempt of the run, with the times at which it asks for the lock, gets it and lets go.
type turn struct {
	lease.Attempt
	client                  int32
	request, granted, letGo time.Duration
}

// turns returns those that get the lock in the order in which they do, and then those that still wait at the horizon.
func turns(s *lease.Schedule) []turn {
	var all []turn
	next, free := make([]int, len(s.Clients)), make([]time.Duration, len(s.Clients))
	for _, g := range lease.Serve(s, false).Grants {
		all = append(all, turn{s.Clients[g.Client].Attempts[g.Attempt], g.Client, g.Request, g.At, g.LetGo})
		next[g.Client], free[g.Client] = int(g.Attempt)+1, g.LetGo
	}
	end := s.Params.CountsUntil()
	for i, c := range s.Clients {
		if rest := c.Attempts[next[i]:]; len(rest) > 0 && free[i]+rest[0].Think < end {
			all = append(all, turn{rest[0], int32(i), free[i] + rest[0].Think, end, end})
		}
	}
	return all
}

// Attempts is the number of a schedule's attempts that begin before its run ends.
func Attempts(s *lease.Schedule) int { return len(turns(s)) }

// smaller yields the schedule without half of its turns, then without a quarter, and so on, and then without each pause.
func smaller(s *lease.Schedule) iter.Seq[*lease.Schedule] {
	all := turns(s)
	return func(yield func(*lease.Schedule) bool) {
		for n := len(all) / 2; n > 0; n /= 2 {
			for end := len(all); end > 0; end -= n {
				rest := slices.Concat(all[:max(0, end-n)], all[end:])
				if !yield(scheduleOf(*s.Params, rest)) {
					return
				}
				if n == 1 && !yield(scheduleOf(*s.Params, withoutWaiting(rest))) {
					return
				}
			}
		}
		for i, t := range all {
			for k := range t.Pauses {
				changed := slices.Clone(all)
				changed[i].Pauses = slices.Concat(t.Pauses[:k], t.Pauses[k+1:])
				if !yield(scheduleOf(*s.Params, changed)) {
					return
				}
			}
		}
	}
}

// withoutWaiting lets turns ask when they got the lock. A turn that only kept another waiting is then no longer needed.
func withoutWaiting(turns []turn) []turn {
	changed := slices.Clone(turns)
	for i := range changed {
		changed[i].request = changed[i].granted
	}
	return changed
}

// scheduleOf lets each turn ask about when it did before, so that the races among those that are left stay the same.
// Clients without a turn are left out, and so are the clocks, which a replay does not use.
func scheduleOf(params lease.Params, turns []turn) *lease.Schedule {
	s := &lease.Schedule{Params: &params}
	place, free := map[int32]int{}, map[int32]time.Duration{}
	for _, t := range turns {
		if _, ok := place[t.client]; !ok {
			place[t.client], s.Clients = len(s.Clients), append(s.Clients, lease.Client{})
		}
		t.Think, free[t.client] = t.request-free[t.client], t.letGo
		c := &s.Clients[place[t.client]]
		c.Attempts = append(c.Attempts, t.Attempt)
	}
	params.Clients = len(s.Clients)
	return s
}
