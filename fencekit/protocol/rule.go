package protocol

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

// Rule is a property of an execution. It judges any log: of a run, of an exploration after each move, of somebody else's program.
// So
//
//   - it says Broken only if nothing that may follow can mend it, and Unknown while what it is about has not happened;
//   - it says Unknown, and never Broken, where the log lacks events that it needs: an exploration has what processes record
//     and no messages, and an import may begin late, or know no true time.
//
// [Family.Check] tests both.
//
// A rule sees the log and not the state of the processes: invariants over state could not judge somebody else's log.
type Rule struct {
	Name  string
	Judge func(*trace.Log) audit.Verdict // made by Held, Broken or Unknown
	// Compares are the kinds of events of which the rule asks which of two processes was first; nil is all kinds. An exploration
	// goes through every order of those, so that fewer kinds are fewer states.
	Compares []trace.Kind
	// Causal says that the rule asks what happened before what. An exploration then keeps that.
	Causal bool
	// Final says that the rule is about the end, such as that nobody still waits. It is judged only where nothing more can
	// happen, and may say Broken of what would have been mended. Without such a rule, an algorithm that stands still passes.
	Final bool
	// Waiting says of a final rule that a run which breaks it hangs, and so has no cost. Others, such as that replicas are equal, can be
	// broken by a run that has done all its work.
	Waiting bool
	// Lasting says of a final rule that nothing can break it once it holds, so that it can hold in a log that has not ended.
	Lasting bool
	// Column, if it is not "", is the column of [Family.Costs] that says whether the runs kept the rule. Beside it, promises_<Column> says
	// whether the algorithm claims to.
	Column string
}

func (r *Rule) judge(l *trace.Log, ended bool) audit.Verdict {
	v := Unknown("the log ends before everything has happened; what is open may still come")
	if ended || !r.Final || r.Lasting && r.Judge(l).Outcome == audit.OK {
		v = r.Judge(l)
	}
	v.Property = r.Name
	return v
}

// Judge judges a log by every rule, wherever the log comes from. Ended says that nothing more could have happened, as a run's own
// verdict does if it is OK.
func (f *Family) Judge(l *trace.Log, ended bool) []audit.Verdict {
	all := make([]audit.Verdict, len(f.Rules))
	for i := range f.Rules {
		all[i] = f.Rules[i].judge(l, ended)
	}
	return all
}

// JudgeBy is Judge by one rule.
func (f *Family) JudgeBy(rule string, l *trace.Log, ended bool) audit.Verdict {
	for i := range f.Rules {
		if f.Rules[i].Name == rule {
			return f.Rules[i].judge(l, ended)
		}
	}
	return Unknown("there is no rule %q", rule)
}

// Held is the verdict on a log that has the property.
func Held(format string, args ...any) audit.Verdict {
	return audit.Verdict{Outcome: audit.OK, Sentence: fmt.Sprintf(format, args...)}
}

// Unknown is the verdict on a log that lacks what is needed to tell.
func Unknown(format string, args ...any) audit.Verdict {
	return audit.Verdict{Outcome: audit.Unknown, Sentence: fmt.Sprintf(format, args...)}
}

// Broken is the verdict on a log that violates the property, with the events that show it.
func Broken(witness []int, format string, args ...any) audit.Verdict {
	return audit.Verdict{Outcome: audit.Violated, Sentence: fmt.Sprintf(format, args...), Witness: slices.Compact(slices.Sorted(slices.Values(witness)))}
}

// Answered returns what judges a final rule: that every event that asks is followed by one that answers it.
func Answered(asks func(trace.Event) bool, answers func(answer, ask trace.Event) bool) func(*trace.Log) audit.Verdict {
	return func(l *trace.Log) audit.Verdict {
		var open []int
		asked := 0
		for i, e := range l.Events {
			if asks(e) {
				open = append(open, i)
				asked++
				continue
			}
			open = slices.DeleteFunc(open, func(ask int) bool { return answers(e, l.Events[ask]) || StopsWaiting(e, l.Events[ask]) })
		}
		switch {
		case asked == 0:
			return Unknown("nobody asks or waits")
		case len(open) > 0:
			return Broken(open, "waiting for ever: %s", strings.Join(lists.Map(open, func(ask int) string { return l.Events[ask].Actor }), ", "))
		}
		return Held("%d waits, all over", asked)
	}
}

// StopsWaiting reports whether an event ends the wait of who asked without an answer: it crashes or gives up.
func StopsWaiting(e, ask trace.Event) bool {
	return (e.Kind == trace.KindCrash || e.Kind == trace.KindGiveUp) && e.Actor == ask.Actor
}
