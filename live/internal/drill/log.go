package drill

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// A grant is a lease that the service is taken to have given. Its hold is zero if nobody believed it.
type grant struct {
	at     time.Time
	holder string
	hold
}

// grants returns the grants of a run in order.
func (r *run) grants(fault Fault, as, bs history) (all []grant) {
	for _, h := range as {
		all = append(all, grant{h.from, r.a.name, h})
	}
	if fault == lateGrant {
		if len(as) > 0 && (len(bs) == 0 || bs[0].isOpen() || bs[0].to.Sub(as[0].from) >= tie) {
			all[0].at = r.struck
		} else { // it has let that one pass, and may have had a turn after its rival
			all = append(all, grant{at: r.struck, holder: r.a.name})
		}
	}
	for _, h := range bs {
		all = append(all, grant{h.from, r.b.name, h})
	}
	slices.SortFunc(all, func(x, y grant) int { return x.at.Compare(y.at) })
	return all
}

// field returns the token for a log, which takes only whole numbers.
func (h hold) field() trace.Field {
	if _, err := strconv.ParseInt(h.token, 10, 64); err != nil {
		return trace.S("token", "")
	}
	return trace.S("token", h.token)
}

// A logbook gathers the events of a run in any order.
type logbook struct {
	*trace.Log
	start time.Time
}

func (l logbook) add(at time.Time, actor string, kind trace.Kind, fields ...trace.Field) {
	fields = sliceutil.Where(fields, func(f trace.Field) bool { return f.Value != "" })
	l.Add(at.Sub(l.start).Round(time.Microsecond), actor, kind, fields...)
}

const service, store = "svc", "S"

var theLock, assumed = trace.S("lock", "L"), trace.S("assumed", "1")

// log returns the lease log of a run. The service keeps no log: a lease is taken to begin when its program says so, and
// to end when the next begins. A write is taken to reach a store without a fence.
func (r *run) log(fault Fault, grants []grant, ended time.Time) *trace.Log {
	l := logbook{trace.New(trace.Header{Program: trace.Program, Family: "lease", Seed: r.Seed}), r.a.began}
	for i, g := range grants {
		if i > 0 {
			last := grants[i-1]
			l.add(g.at, service, trace.KindExpire, theLock, trace.S("of", last.holder), last.field(), assumed)
		}
		l.add(g.at, service, trace.KindGrant, theLock, trace.S("to", g.holder), g.field(), assumed)
		if !g.from.IsZero() {
			l.addHold(g.holder, g.hold, ended)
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
	token := h.field()
	l.add(h.from, holder, trace.KindBegin, theLock, token)
	for _, at := range h.writes {
		l.add(at, store, trace.KindApplied, trace.S("by", holder), trace.S("obj", "x"), token)
	}
	if h.isOpen() {
		l.add(ended, holder, trace.KindEnd, theLock, token, assumed, trace.S("latest", "unknown"))
	} else {
		l.add(h.to, holder, trace.KindEnd, theLock, token, trace.S("said", h.end))
	}
}

func (r *run) addFault(l logbook, fault Fault) {
	switch fault {
	case partition:
		l.add(r.struck, r.a.name, trace.KindPartition, trace.S("a", r.a.name), trace.S("b", service))
	case reset:
		l.add(r.struck, r.a.name, "connections-reset")
	case lateGrant:
		l.add(r.struck, r.a.name, "reply-held")
		l.add(r.over, r.a.name, "reply-arrives")
	case freeze:
		l.add(r.struck, r.a.name, trace.KindPause, trace.D("for", r.over.Sub(r.struck).Round(time.Microsecond)))
	case crash:
		l.add(r.struck, r.a.name, trace.KindCrash)
	case restart:
		l.add(r.struck, service, trace.KindCrash)
		l.add(r.over, service, trace.KindRestart)
	}
}
