package locks

import (
	"slices"
	"time"

	"fence/fencekit/trace"
)

// quorum tells the events of Redlock's servers as those of one service: a hold has the lease while a majority has its key.
type quorum struct {
	servers  int
	keys     []key
	hold     string // that has the lease, or ""
	until    time.Duration
	told     *trace.Field    // the field until of its last grant or renewal
	returned map[string]bool // for each hold that got the lease, whether its unlock has been told
}

type key struct {
	server, hold string
	until        time.Duration
}

func newQuorum(servers int) *quorum { return &quorum{servers: servers, returned: map[string]bool{}} }

// take takes an event of one server. It returns the same as an event of the service, and whether it is one.
func (q *quorum) take(e trace.Event) (trace.Event, bool) {
	hold := e.First("hold")
	if e.Kind != trace.KindReleaseRefused {
		q.keys = slices.DeleteFunc(q.keys, func(k key) bool { return k.server == e.Actor })
	}
	own, err := e.Duration("until")
	sets := err == nil
	if sets {
		q.keys = append(q.keys, key{e.Actor, hold, own})
	}
	until, has := q.lease(hold)
	returned, granted := q.returned[hold]
	e.Actor, e.Clock = serviceName, e.At
	e.Fields = slices.DeleteFunc(e.Fields, func(f trace.Field) bool { return f.Key == "token" || f.Key == "until" })
	switch {
	case e.Kind == trace.KindReleaseRefused:
		if !granted || returned || hold == q.hold {
			return e, false
		}
		q.returned[hold] = true
	case has && e.Kind == trace.KindGrant && hold != q.hold, has && sets && e.Kind != trace.KindGrant && until > q.until:
		q.hold, q.until, q.returned[hold] = hold, until, false
		e.Fields = append(e.Fields, trace.D("until", until))
		q.told = &e.Fields[len(e.Fields)-1]
	case has && sets && until > q.until: // a server that grants after the majority makes the same grant last longer
		q.until, *q.told = until, trace.D("until", until)
		return e, false
	case !has && !sets && hold == q.hold:
		q.hold, q.returned[hold] = "", e.Kind == trace.KindRelease && e.First("by") == ""
	default:
		return e, false
	}
	return e, true
}

// lease returns until when a majority has the key of a hold, if one has.
func (q *quorum) lease(hold string) (until time.Duration, has bool) {
	var ends []time.Duration
	for _, k := range q.keys {
		if k.hold == hold {
			ends = append(ends, k.until)
		}
	}
	if len(ends) < majority(q.servers) {
		return 0, false
	}
	slices.Sort(ends)
	return ends[len(ends)-majority(q.servers)], true
}
