package pglab

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
	"fence/internal/sliceutil"
	"fence/live/internal/servers"
)

const (
	readUncommitted = iota
	readCommitted
	repeatableRead
	serializable
)

var levels = []string{"read uncommitted", "read committed", "repeatable read", "serializable"}

// probe is a set of statement orders that provoke an anomaly.
type probe struct {
	name    string
	safeAt  int // the lowest level that rules it out, by section 13.2 of PostgreSQL's manual
	scripts []string
}

var probes = []probe{
	{"dirty write", readUncommitted, []string{"w1(x) w2(x) w2(y) w1(y) c1 c2"}},
	{"dirty read", readUncommitted, []string{"w1(x) r2(x) a1 c2"}},
	{"nonrepeatable read", repeatableRead, []string{"r1(x) w2(x) c2 r1(x) c1"}},
	{"read skew", repeatableRead, []string{"r1(x) w2(x) w2(y) c2 r1(y) c1"}},
	{"lost update", repeatableRead, []string{"r1(x) r2(x) w1(x) w2(x) c1 c2"}},
	{"write skew", serializable, []string{"r1(x) r2(y) w1(y) w2(x) c1 c2"}},
	{"read-only anomaly", serializable, []string{"r2(x) r2(y) w1(y) c1 r3(x) r3(y) c3 w2(x) c2"}}, // Fekete, O'Neil and O'Neil, 2004
}

// randomProbe interleaves two writers and a reader. With one write each they cannot deadlock, and no two wait for the same row,
// so the server's timing decides nothing.
func randomProbe(seed uint64, n int) probe {
	p, r := probe{name: "random", safeAt: serializable}, rand.New(rand.NewPCG(seed, 0))
	for range n {
		var script []string
		for left := [][]string{{"r1", "r1", "w1", "c1"}, {"r2", "r2", "w2", "c2"}, {"r3", "r3", "c3"}}; len(left) > 0; {
			i := r.IntN(len(left))
			if word := left[i][0]; len(left[i]) == 1 {
				script, left = append(script, word), slices.Delete(left, i, i+1)
			} else {
				script, left[i] = append(script, fmt.Sprintf("%s(%c)", word, "xy"[r.IntN(2)])), left[i][1:]
			}
		}
		p.scripts = append(p.scripts, strings.Join(script, " "))
	}
	return p
}

// Observation is the result of one probe at one isolation level.
type Observation struct {
	Probe, Level         string
	Allowed              bool       // the manual allows an anomaly here
	histories, Anomalies int        // those that were run, and those that are not serialisable
	failures             int        // transactions that the server aborted
	Log                  *trace.Log // the first anomaly, or else the last history
}

// maxRandom limits the random histories of Isolation.
const maxRandom = 100_000

// Isolation runs the classic anomalies and the given number of random interleavings at each isolation level, and judges
// the server's answers.
func Isolation(ctx context.Context, server *servers.Server, seed uint64, random int) (all []Observation, err error) {
	if random < 1 || random > maxRandom {
		return nil, fmt.Errorf("%d random histories: must be from 1 to %d", random, maxRandom)
	}
	err = inLab(ctx, server, func(l *lab) {
		l.admin.do("CREATE TABLE items (name text PRIMARY KEY, version bigint, writer text); INSERT INTO items VALUES ('x'), ('y')")
		sessions := sliceutil.Map([]string{"T1", "T2", "T3"}, l.session)
		for _, p := range append(slices.Clone(probes), randomProbe(seed, random)) {
			for level := range levels {
				all = append(all, l.observe(sessions, p, level))
			}
		}
	})
	return all, err
}

func (l *lab) observe(sessions []*session, p probe, level int) Observation {
	o := Observation{Probe: p.name, Level: levels[level], Allowed: level < p.safeAt}
	for ; o.histories < len(p.scripts) && l.ctx.Err() == nil; o.histories++ {
		l.admin.do("UPDATE items SET version = 0, writer = $1", history.Initial)
		run := interleaving{lab: l, log: trace.New(trace.Header{Family: "txn"})}
		run.play(sessions, o.Level, p.scripts[o.histories])
		if o.failures += run.failures; o.Anomalies == 0 {
			o.Log = run.log
		}
		switch v := history.Serialisable(run.log); v.Outcome {
		case audit.Violated:
			o.Anomalies++
		case audit.Unknown:
			l.fail(fmt.Errorf("cannot check %s at isolation level %s: %s", p.name, o.Level, v.Sentence))
		}
	}
	return o
}

// IsolationFrame returns a row for each observation.
func IsolationFrame(all []Observation) (frame.Frame, error) {
	return frame.New(
		frame.ColumnOf("probe", all, func(o Observation) string { return o.Probe }),
		frame.ColumnOf("isolation", all, func(o Observation) string { return o.Level }),
		frame.ColumnOf("manual_allows", all, func(o Observation) bool { return o.Allowed }),
		frame.ColumnOf("histories", all, func(o Observation) int64 { return int64(o.histories) }),
		frame.ColumnOf("not_serialisable", all, func(o Observation) int64 { return int64(o.Anomalies) }),
		frame.ColumnOf("aborted_by_server", all, func(o Observation) int64 { return int64(o.failures) }))
}
