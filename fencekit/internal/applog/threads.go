package applog

import (
	"cmp"
	"slices"
)

// separateThreads makes a worker of each thread of an actor in which one thread takes a lock that another has. The row
// of a thread without a grant belongs to the thread that has one: a watchdog renews, and a callback may release.
func (s *leases) separateThreads() {
	type key struct {
		claim *claim
		name  string // of a thread or a token
	}
	releasesItself := make([]bool, len(s.rows))
	endAhead := map[key]bool{}
	for i, r := range slices.Backward(s.rows) {
		if r.own && (r.role == takes || r.role.ends()) {
			thread := key{r.claim, s.events[i].First("thread")}
			releasesItself[i], endAhead[thread] = endAhead[thread], r.role.ends()
		}
	}
	threads := make([]string, len(s.rows))
	depth, byToken, newest, concurrent := map[key]int{}, map[key]string{}, map[*claim]int{}, map[*actor]bool{}
	for i, r := range s.rows {
		if r.claim == nil {
			continue
		}
		thread, token := s.events[i].First("thread"), key{r.claim, s.events[i].First("token")}
		grant, granted := newest[r.claim]
		held := granted && depth[key{r.claim, threads[grant]}] > 0
		switch {
		case r.role == takes && held && token.name != "" && byToken[token] == threads[grant]:
			thread = threads[grant] // a renewal
		case r.own && r.role == takes:
			if held && thread != threads[grant] {
				concurrent[r.claim.worker] = true
			}
			depth[key{r.claim, thread}]++
			newest[r.claim], byToken[token] = i, thread
		case r.own && (depth[key{r.claim, thread}] > 0 || r.role == asks), !granted:
		case token.name != "" && byToken[token] != "":
			thread = byToken[token]
		case r.own && r.role == releases && held && releasesItself[grant]:
			concurrent[r.claim.worker] = true
		default:
			thread = threads[grant]
		}
		if threads[i] = thread; r.own && r.role.ends() {
			depth[key{r.claim, thread}] = max(depth[key{r.claim, thread}]-1, 0)
		}
	}
	for i, r := range s.rows {
		if r.claim != nil && concurrent[r.claim.worker] {
			thread := s.actor(r.claim.worker.name + "/" + cmp.Or(threads[i], "main"))
			thread.threadOf, s.rows[i].claim = r.claim.worker, r.claim.lock.claimOf(thread)
			s.assume(s.events[i].Line,
				"threads of one actor take a lock concurrently: each counts as a worker, named ACTOR/THREAD")
		}
	}
}
