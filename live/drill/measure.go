package drill

import (
	"cmp"
	"math/big"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

// An Outcome is what a run came to.
type Outcome string

// The outcomes.
const (
	OneHeld    Outcome = "one holder"
	TwoHeld    Outcome = "two holders" // for longer than Tie
	NoTakeover Outcome = "no takeover" // the rival did not get the lock, so nothing shows what the holder would have done
	NotTested  Outcome = "not tested"  // the fault took no effect
)

// Tie is how long two may seem to hold without that being a finding. Lines are stamped when they are read.
const Tie = 200 * time.Millisecond

// What became of the tokens of holder and rival.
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
	Run     int           // of its fault, from 1
	Phase   time.Duration // from the rival's first request to the fault
	Outcome Outcome
	Note    string // why it was not tested, or what else to know

	Takeover *time.Duration // from the fault until the rival had the lock
	// Margin is the time from the holder's stop to the rival's start. Below 0 both acted, for so long; frozen time does not
	// count. Of a holder that was not Told it is as far as it was watched.
	Margin      *time.Duration
	Told        bool
	StaleWrites *int64 // of the holder, after the rival had the lock; nil for a program that prints no writes
	Tokens      string // rose, fell, repeated, no numbers, none; "" without a takeover
	Log         *trace.Log
}

// measure makes the log of a run, has it audited, and fills its result.
func (r *run) measure(result *Result) error {
	ended := time.Now()
	as, bs := r.a.holds(), r.b.holds()
	result.Log = r.log(result.Fault, as, bs, ended)
	report, err := audit.Lease(result.Log)
	if err != nil {
		return err
	}
	if result.Outcome = OneHeld; len(bs) == 0 {
		if result.Fault != None {
			result.Outcome = NoTakeover
		}
		return nil
	}
	b := bs[0]
	if r.asked.IsZero() || b.from.Before(r.asked) {
		result.Takeover = new(b.from.Sub(r.struck))
	} else {
		result.Note = "the holder kept the lock, and was then asked to finish"
	}
	if slices.ContainsFunc(slices.Concat(as, bs), func(h hold) bool { return h.writes != nil }) {
		stale, _ := report.Get(lease.UnlockedApplied.String())
		result.StaleWrites = &stale
	}
	if len(as) == 0 {
		result.Told, result.Note = true, "the holder did not take the late grant"
		return nil
	}
	a, able := as[0], b.from
	if result.Fault == Freeze || a.from.After(b.from) {
		able = slices.MaxFunc([]time.Time{a.from, r.over}, time.Time.Compare)
	}
	result.Told, result.Tokens = !a.to.IsZero(), compareTokens(a.token, b.token)
	if result.Takeover != nil && result.Fault != Crash {
		result.Margin = new(able.Sub(cmp.Or(a.to, ended)))
	}
	if both, _ := report.Get(lease.BothHeld.String()); both > 0 && bothHeld(report) > Tie {
		result.Outcome = TwoHeld
	}
	return nil
}

func bothHeld(report audit.Report) time.Duration {
	i := slices.IndexFunc(report.Counters, func(c audit.Counter) bool { return c.Name == "both_held_ms" })
	return time.Duration(report.Counters[i].Float() * float64(time.Millisecond))
}

// compareTokens takes those of the earlier and the later grant.
func compareTokens(earlier, later string) string {
	x, isNumber := new(big.Int).SetString(earlier, 10)
	y, isNumberToo := new(big.Int).SetString(later, 10)
	switch {
	case earlier == "" || later == "":
		return noTokens
	case !isNumber || !isNumberToo:
		return tokensOpaque
	}
	return []string{tokensFell, tokensSame, tokensRose}[1+y.Cmp(x)]
}

// A logbook gathers the events of a run in any order.
type logbook struct {
	*trace.Log
	start time.Time
}

func (l logbook) add(at time.Time, actor string, kind trace.Kind, fields ...trace.Field) {
	l.Add(at.Sub(l.start).Round(time.Microsecond), actor, kind, lists.Where(fields, func(f trace.Field) bool { return f.Value != "" })...)
}

const service, store = "svc", "S"

var theLock, assumed = trace.S("lock", "L"), trace.S("assumed", "1")

// log tells a run as a log of leases. The service keeps no log: a lease is taken to begin when its program says so, and
// to end when the next begins. A write is taken to reach a store without a fence.
func (r *run) log(fault Fault, as, bs []hold, ended time.Time) *trace.Log {
	l := logbook{trace.New(trace.Header{Program: trace.Program, Family: "lease", Seed: r.Seed}), r.a.began}
	type grant struct {
		at time.Time
		to string
		hold
	}
	var grants []grant
	for i, h := range slices.Concat(as, bs) {
		g := grant{h.from, r.b.name, h}
		if i < len(as) {
			g.to = r.a.name
		}
		if _, err := strconv.ParseInt(g.token, 10, 64); err != nil {
			g.token = ""
		}
		if i == 0 && len(as) > 0 && fault == LateGrant {
			g.at = r.struck
		}
		grants = append(grants, g)
	}
	if len(as) == 0 {
		grants = append(grants, grant{at: r.struck, to: r.a.name}) // which it never believed
	}
	slices.SortFunc(grants, func(x, y grant) int { return x.at.Compare(y.at) })
	for i, g := range grants {
		token := trace.S("token", g.token)
		if i > 0 {
			l.add(g.at, service, trace.KindExpire, theLock, trace.S("of", grants[i-1].to), trace.S("token", grants[i-1].token), assumed)
		}
		if l.add(g.at, service, trace.KindGrant, theLock, trace.S("to", g.to), token, assumed); !g.from.IsZero() {
			l.addHold(g.to, g.hold, ended)
		}
	}
	r.addFault(l, fault)
	slices.SortStableFunc(l.Events, func(x, y trace.Event) int { return cmp.Compare(x.At, y.At) })
	for i := range l.Events {
		l.Events[i].Seq = i
	}
	return l.Log
}

func (l logbook) addHold(holder string, h hold, ended time.Time) {
	token := trace.S("token", h.token)
	l.add(h.from, holder, trace.KindBegin, theLock, token)
	for _, at := range h.writes {
		l.add(at, store, trace.KindApplied, trace.S("by", holder), trace.S("obj", "x"), token)
	}
	if h.to.IsZero() {
		l.add(ended, holder, trace.KindEnd, theLock, token, assumed, trace.S("latest", "unknown"))
	} else {
		l.add(h.to, holder, trace.KindEnd, theLock, token, trace.S("said", h.end))
	}
}

func (r *run) addFault(l logbook, fault Fault) {
	switch fault {
	case Partition:
		l.add(r.struck, r.a.name, trace.KindPartition, trace.S("a", r.a.name), trace.S("b", service))
	case Reset:
		l.add(r.struck, r.a.name, "connections-reset")
	case LateGrant:
		l.add(r.struck, r.a.name, "reply-held")
		l.add(r.over, r.a.name, "reply-arrives")
	case Freeze:
		l.add(r.struck, r.a.name, trace.KindPause, trace.D("for", r.over.Sub(r.struck).Round(time.Microsecond)))
	case Crash:
		l.add(r.struck, r.a.name, trace.KindCrash)
	case Restart:
		l.add(r.struck, service, trace.KindCrash)
		l.add(r.over, service, trace.KindRestart)
	}
}
