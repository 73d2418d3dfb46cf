package drill

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Outcome is the verdict on a run.
type Outcome string

// The outcomes.
const (
	OneHeld    Outcome = "one holder"
	Brief      Outcome = "brief overlap" // no longer than a tie, but with a stale write
	TwoHeld    Outcome = "two holders"   // for longer than 0.2 s
	NoTakeover Outcome = "no takeover"   // so nothing shows what the holder would have done
	NotTested  Outcome = "not tested"    // the fault took no effect
)

// tie is how long two may seem to hold without that being a finding. Lines are stamped when they are read.
const tie = 200 * time.Millisecond

// The results of comparing the tokens of the holder and the rival.
const (
	tokensRose   = "rose"
	tokensFell   = "fell"
	tokensSame   = "repeated"
	tokensOpaque = "no numbers"
	noTokens     = "none"
)

// A Result is one run. A nil time was not seen.
type Result struct {
	Fault   Fault
	Run     int // of its fault, from 1
	Outcome Outcome
	Log     *trace.Log // nil if it was not tested

	phase    time.Duration  // from the rival's first request to the fault
	note     string         // why it was not tested, or what else to know
	takeover *time.Duration // from the fault until the rival had the lock
	// margin is the time from the holder's stop to the rival's start. Below 0 both acted, for so long; frozen time does
	// not count. Of a holder that was not told it is as far as it was watched.
	margin      *time.Duration
	told        bool
	staleWrites *int64 // after the other had the lock; nil for a program that prints no writes
	tokens      string // "" without a takeover

	spared  bool          // the rival had the lock before the fault
	moved   bool          // the holder did not keep the lock
	wroteOn bool          // the holder, after it was told
	lasts   time.Duration // how long the holder keeps the lock without a fault; 0 is for good
}

// measure makes the log of a run from the holds of its two copies, has it audited, and fills its result.
func (r *run) measure(result *Result, as, bs history, ended time.Time) error {
	fault := result.Fault
	if r.spared {
		fault = None
	}
	grants := r.grants(fault, as, bs)
	log := r.log(fault, grants, ended)
	report, err := audit.Lease(log)
	if err != nil {
		return err
	}
	if len(bs) == 0 {
		if result.Log, result.Outcome = log, OneHeld; fault != None {
			result.Outcome, result.note = NoTakeover, r.aboutRival()
		}
		return nil
	}
	a, margin := r.findClosest(fault, as, bs, ended)
	both := bothHeld(report)
	// A rival that stops at once does not excuse a holder that goes on.
	two := both > tie || both > 0 && margin != nil && *margin < -tie
	if why := r.whyUntested(fault, as, bs); why != "" && !two {
		return why
	}
	result.Log, result.Outcome, result.tokens = log, OneHeld, compareTokens(grants)
	result.spared, result.lasts, result.wroteOn = r.spared, r.lasts, a.to.Sub(a.told) > tie && a.end != stopsWork
	unasked := r.asked.IsZero() || bs[0].from.Before(r.asked)
	result.moved = unasked || !as[0].isOpen() && as[0].to.Before(r.asked)
	if unasked && fault != None {
		result.takeover = new(bs[0].from.Sub(r.struck))
	}
	if two || unasked && fault != crash {
		result.margin, result.told = margin, !a.isOpen()
	}
	if slices.ContainsFunc(slices.Concat(as, bs), func(h hold) bool { return h.writes != nil }) {
		stale, _ := report.Get(lease.UnlockedApplied.String())
		result.staleWrites = &stale
	}
	if two {
		result.Outcome = TwoHeld
	} else if result.staleWrites != nil && *result.staleWrites > 0 {
		result.Outcome = Brief
	}
	result.note = r.remark(result, both)
	return nil
}

// findClosest returns the hold of the holder that has the least margin. There is none if it acted only after its rival.
func (r *run) findClosest(fault Fault, as, bs history, ended time.Time) (worst hold, least *time.Duration) {
	for _, a := range as {
		for _, b := range bs {
			from, to := b.from, cmp.Or(a.to, ended)
			if a.from.After(b.from) {
				if from = a.from; !b.isOpen() && b.to.Sub(from) < tie { // its turn had come again
					continue
				}
			}
			if fault == freeze && from.Before(r.over) {
				from = r.over
			}
			if margin := from.Sub(to); least == nil || margin < *least {
				worst, least = a, &margin
			}
		}
	}
	return worst, least
}

// whyUntested returns the reason why a takeover without two holders proves nothing, or "".
func (r *run) whyUntested(fault Fault, as, bs history) notTested {
	switch {
	case r.spared:
		return "the lock had moved before the fault"
	case fault == lateGrant && !bs[0].isOpen() && bs[0].to.Sub(r.over) < 2*tie:
		return "the rival had stopped when the late grant arrived; it must keep the lock for longer"
	case fault != partition && fault != reset:
	case (r.lasts > r.Lease || r.lasts > 0 && as[0].end != lost) && as[0].to.Sub(as[0].from) > r.lasts-tie:
		return "the holder finished when it does without a fault; it must keep the lock until the file LOCK_STOP appears"
	case as[0].to.Sub(r.struck) > r.Lease+tie && bs[0].from.Sub(as[0].to) > r.Lease/3:
		return "the holder went on for longer than its lease, and the rival asked too seldom to meet it; it must retry sooner"
	}
	return ""
}

// remark returns what the numbers of a run with a takeover do not say.
func (r *run) remark(result *Result, both time.Duration) string {
	switch {
	case r.spared:
		return "two held before the fault, so that was not done"
	case !result.moved:
		return "the holder kept the lock, and was then asked to finish"
	case result.takeover == nil && !r.asked.IsZero():
		return "the holder lost the lock, and was later asked to finish"
	case result.Fault == lateGrant && result.margin == nil:
		return "the holder did not take the late grant"
	case result.Outcome != TwoHeld && both > 0:
		return fmt.Sprintf("both acted for %.3f s, which is a tie", both.Seconds())
	case result.Outcome == TwoHeld && both <= tie:
		return "the rival stopped at once, and the holder went on"
	}
	return r.aboutRival()
}

func (r *run) aboutRival() string {
	if r.b.starts < 2 {
		return ""
	}
	note := "the rival ended without the lock, and was started " + textutil.Count(r.b.starts, "time")
	if !r.b.hasAcquired() {
		note += r.b.quote()
	}
	return note
}

func bothHeld(report audit.Report) time.Duration {
	i := slices.IndexFunc(report.Counters, func(c audit.Counter) bool { return c.Name == "both_held_ms" })
	return time.Duration(report.Counters[i].Float() * float64(time.Millisecond))
}

// compareTokens returns the worst that happened from one grant to the next, or "" if only one was believed.
func compareTokens(grants []grant) string {
	grants = sliceutil.Where(grants, func(g grant) bool { return !g.from.IsZero() })
	if len(grants) < 2 {
		return ""
	}
	var last *big.Int
	step := 1
	for _, g := range grants {
		token, isNumber := new(big.Int).SetString(g.token, 10)
		switch {
		case g.token == "":
			return noTokens
		case !isNumber:
			return tokensOpaque
		case last != nil:
			step = min(step, token.Cmp(last))
		}
		last = token
	}
	return []string{tokensFell, tokensSame, tokensRose}[1+step]
}
