package txn

import (
	"math"
	"strconv"

	"fence/fencekit/audit"
	"fence/fencekit/internal/simlog"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

const kindCommit trace.Kind = "commit"

func recordCommit(env *sim.Env, a attempt, fields ...trace.Field) {
	if env.Recording() {
		env.Record(kindCommit, append([]trace.Field{a.field()}, fields...)...)
	}
}

func recordAbort(env *sim.Env, a attempt, why reply, ops int) {
	env.Record(trace.KindAbort, a.field(), trace.S("reason", string(why)), trace.S("ops", strconv.Itoa(ops)))
}

// kindPrepared is the event from which on a site is in doubt.
const kindPrepared trace.Kind = "prepared"

// recordOutcome records how an attempt ends at one of its sites.
func recordOutcome(env *sim.Env, a attempt, is string, fields ...trace.Field) {
	env.Record(trace.KindOutcome, append([]trace.Field{a.field(), trace.S("is", is)}, fields...)...)
}

// versionField orders the writes of a commit among the versions of their items, where the order of the log does not.
func versionField(stamp int) trace.Field { return trace.S("ver", strconv.Itoa(stamp)) }

// abortsPerCommit returns a measure of the aborts that have one reason.
func abortsPerCommit(why reply) func(*trace.Log) float64 {
	return func(l *trace.Log) float64 {
		aborts, commits := 0, simlog.CountSteps(l, kindCommit)
		for _, e := range simlog.StepsOf(l, trace.KindAbort) {
			if e.First("reason") == string(why) {
				aborts++
			}
		}
		if commits == 0 {
			return math.NaN()
		}
		return float64(aborts) / float64(commits)
	}
}

func finishes(l *trace.Log) audit.Verdict {
	const noneWaits = "no client is left waiting after %s"
	// Without a crash, every end of a built-in client matches one begin, so equal counts mean that none is waiting.
	if simlog.Links(l) != nil && simlog.CountSteps(l, trace.KindCrash) == 0 {
		if begun := simlog.CountSteps(l, trace.KindBegin); begun > 0 && begun == simlog.CountSteps(l, trace.KindEnd) {
			return protocol.Held(noneWaits, textutil.Count(begun, "transaction"))
		}
	}
	relevant, indices := simlog.Select(l, trace.KindBegin, trace.KindEnd, trace.KindCrash, trace.KindRestart)
	all := protocol.Spans(relevant, running)
	switch open := sliceutil.Where(all, func(p trace.Period) bool { return p.Open }); {
	case len(all) == 0:
		return protocol.Unknown("no client is in a span %q", running)
	case len(open) > 0:
		witness := sliceutil.Map(open, func(p trace.Period) int { return indices[p.Seq] })
		return protocol.Broken(witness, "the wait never ends for %s",
			textutil.Join(sliceutil.Map(open, func(p trace.Period) string { return p.Actor }), "and"))
	}
	return protocol.Held(noneWaits, textutil.Count(len(all), "transaction"))
}
