package drill

import "fmt"

// Remedy returns the conclusion and the advice that follow from the runs.
func (s Summary) Remedy() string {
	var remedy string
	switch worst := s.Worst(); worst.Outcome {
	case NotTested:
		return "Not tested: " + worst.note + "."
	case NoTakeover:
		remedy = "Nobody took over, so this is no pass: the lock never expires, its lease is longer " +
			"than --lease, or the holder has a way around its proxy"
		if worst.note != "" {
			remedy += "; " + worst.note
		}
	case TwoHeld:
		remedy = s.remedyOfTwo()
	default:
		remedy = s.remedyOfOne()
	}
	if s.has(func(r *Result) bool { return r.tokens == tokensFell || r.tokens == tokensSame }) {
		return remedy + ". These tokens would not do for a fence: they must come with the grant and outlive a restart."
	}
	return remedy + "."
}

const (
	byClock     = "stop work by your own clock when a lease has passed since the last good renewal was sent"
	fromRequest = "count the lease from when the request was sent, and check it before work"
)

func (s Summary) remedyOfTwo() string {
	switch fault, worst := s.Fault(), s.Worst(); {
	case fault == None || s.has(func(r *Result) bool { return r.spared }):
		return "Two held without any fault: take the lock only if it is free, renew it while the work goes on, " +
			"and see that all copies want one lock"
	case worst.wroteOn:
		return "The holder was told, and went on writing: stop the work when the lock is lost"
	case fault == lateGrant:
		return "The holder believed a grant that had run out: " + fromRequest
	case fault == freeze && s.countUntold() > 0:
		return "The holder woke and was not told while it was watched: let the store refuse old tokens, " +
			"since even a client that checks can freeze before its write"
	case fault == freeze:
		return "The frozen holder still thought that it had the lock, which no client can guard against: " +
			"let the store refuse old tokens"
	case fault == restart && s.countUntold() > 0:
		return "The service forgot the lock, and the holder never noticed: a renewal must check whose the lock is, " +
			"and the store should refuse old tokens"
	case fault == restart:
		return "The lock did not outlive the restart, which no client can guard against: make it durable, " +
			"and let the store refuse old tokens"
	case s.countUntold() == 0:
		return "The holder was told too late: " + byClock
	case !s.has(func(r *Result) bool { return r.staleWrites == nil || *r.staleWrites > 0 }):
		return "The holder wrote no more, but was not told while it was watched: " + byClock
	}
	return "The holder was not told while it was watched: " + byClock
}

func (s Summary) remedyOfOne() string {
	switch fault, worst := s.Fault(), s.Worst(); {
	case fault == crash:
		return "Nobody works until the takeover: if that is too late, shorten the lease"
	case fault == restart && s.has(func(r *Result) bool { return r.moved }):
		return "The service forgot the lock, or the holder gave it up: if it is not durable, " +
			"let the store refuse old tokens"
	case fault == restart:
		return "The holder kept its lock through the restart"
	case fault == lateGrant && worst.margin == nil:
		return "The holder did not take the late grant, so nothing needs to change"
	case fault == lateGrant:
		return "The holder believed a grant that had run out, if only for a moment: " + fromRequest
	case worst.margin != nil && *worst.margin < tie:
		return "The holder stopped at about the time of the takeover, too close to call: " +
			"stop a little before the lease ends"
	case worst.lasts > 0:
		return fmt.Sprintf("The holder stops after %.1f s even without a fault, so this says nothing about longer work",
			worst.lasts.Seconds())
	}
	return "The holder stopped before its rival began, so nothing needs to change"
}
