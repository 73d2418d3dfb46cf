package views

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/claims"
	"fence/fencekit/frame"
	"fence/internal/document"
	"fence/internal/lists"
)

// scores are the lines of the scoreboard.
var scores = []figure{
	plainly("grants", "grants"),
	plainly("attempts", "attempts"),
	plainly("writes sent", "sent"),
	plainly("writes aborted", "aborted"),
	shared("  % of writes", "abort_pct"),
	counted("unlocked writes arrived", "unlocked_arrived"),
	counted("unlocked writes applied", "unlocked_applied"),
	shared("  % of those arrived", "applied_pct"),
	shared("  % of trials with any", "trials_unlocked_applied_pct"),
	shared("  an hour", "unlocked_applied_per_hour"),
	shared("  of a million sent", "unlocked_applied_per_million"),
	against("unlocked_applied"),
	counted("work destroyed", "work_destroyed"),
	shared("  an hour", "work_destroyed_per_hour"),
	shared("  of a million sent", "work_destroyed_per_million"),
	against("work_destroyed"),
	counted("newer overwritten", "newer_overwritten"),
	counted("refused", "refused"),
	counted("refused within promise", "refused_live"),
	counted("same-token overwrites", "same_token"),
	counted("strangers released", "released_stranger"),
	counted("margins cancelled", "margins_cancelled"),
	counted("lost updates", "lost_updates").where("lost_updates"),
	counted("both held, moments", "both_held"),
	plainly("both held, ms", "both_held_ms"),
}

const bracketNote = "In brackets: 95 % confidence intervals for the same number of trials. Where nothing happened, the upper limit is 3 " +
	"trials with one event each (the rule of three)."

// terms are what the columns' names mean that do not say it themselves, in the order of the columns.
var terms = []struct{ column, means string }{
	{"unlocked_applied", "Unlocked: the sender had no live lease when the write arrived."},
	{"work_destroyed", "Work destroyed: overwrote another client's value that has a higher token."},
	{"newer_overwritten", "Newer overwritten: overwrote what another client wrote under a newer grant."},
	{"refused_live", "Refused within promise: refused before the promised end of the lease."},
	{"same_token", "Same-token overwrites: overwrote another client's value that has the same token."},
	{"released_stranger", "Strangers released: releases that freed another client's lease."},
	{"margins_cancelled", "Margins cancelled: sent although by a correct clock no more than the margin was left."},
	{"sent_over", "Sent though over: sent although the lease had expired before the check."},
	{"both_held", "Both held: a client began to act as holder of the lock while another still did."},
}

// legend says what the names of some figures mean.
func legend(figures []figure) string {
	var text strings.Builder
	for _, t := range terms {
		if slices.ContainsFunc(figures, func(g figure) bool { return g.name == t.column }) {
			text.WriteString(t.means + " ")
		}
	}
	if text.Len() == 0 {
		return ""
	}
	return text.String() + "docs/results.md has every column."
}

// Compare is a comparison for people: a line a figure, a column a posture.
func Compare(f frame.Frame) *document.Table {
	v := Of(f)
	s := v.byPosture(scores)
	s.Notes, s.Legend = v.notes(), legend(scores)
	return s
}

// Damage is the four lines of a comparison that say most.
func Damage(f frame.Frame) *document.Table {
	v := Of(f)
	s := v.byPosture([]figure{plainly("writes sent", "sent"), plainly("writes aborted", "aborted"),
		counted("work destroyed", "work_destroyed"), counted("refused", "refused")})
	s.Notes = v.notes()
	return s
}

// CompareWide is every column of a comparison, a line each.
func CompareWide(f frame.Frame) *document.Table {
	return Of(f).byPosture(lists.Map(f.Columns()[1:], exact))
}

// Sources is the table of each source of failure alone.
var Sources = list([]figure{plainly("sources", "sources"), plainly("posture", "posture")},
	shared("aborted %", "abort_pct"), counted("unlocked applied", "unlocked_applied"),
	counted("work destroyed", "work_destroyed"), counted("both held, moments", "both_held"))

// Margins is the table of a sweep over margins.
var Margins = list([]figure{plainly("margin ms", "margin_ms"), plainly("posture", "posture")},
	shared("aborted %", "abort_pct"), counted("unlocked applied", "unlocked_applied"),
	counted("work destroyed", "work_destroyed"), plainly("an hour", "work_destroyed_per_hour"),
	plainly("of a million sent", "work_destroyed_per_million"), counted("margins cancelled", "margins_cancelled"),
	plainly("both held, ms", "both_held_ms"))

// Drift is the table of clocks that drift or step.
var Drift = list([]figure{plainly("sources", "sources"), plainly("rate error, ppm", "drift_ppm"),
	plainly("margin ms", "margin_ms")}, plainly("sent", "sent"), plainly("aborted", "aborted"),
	counted("sent though over", "sent_over"))

// Failover is the table of the kinds of failover.
var Failover = list([]figure{plainly("failover", "failover"), plainly("posture", "posture")},
	plainly("sent", "sent"), counted("refused", "refused"), counted("refused within promise", "refused_live"),
	counted("same-token overwrites", "same_token"), counted("newer overwritten", "newer_overwritten"),
	counted("work destroyed", "work_destroyed"))

// LeaseMargins is the table of leases against margins.
var LeaseMargins = list([]figure{plainly("lease ms", "lease_ms"), plainly("margin ms", "margin_ms")},
	shared("aborted %", "abort_pct"), counted("unlocked applied", "unlocked_applied"),
	counted("work destroyed", "work_destroyed"))

// Steps is the table of clock steps against margins.
var Steps = list([]figure{plainly("clock", "clock"), plainly("margin ms", "margin_ms")}, plainly("sent", "sent"),
	plainly("aborted", "aborted"), counted("unlocked applied", "unlocked_applied"),
	counted("work destroyed", "work_destroyed"), counted("margins cancelled", "margins_cancelled"))

// Delay is the table of delay alone.
var Delay = list([]figure{plainly("posture", "posture")}, plainly("sent", "sent"), plainly("aborted", "aborted"),
	counted("unlocked applied", "unlocked_applied"), plainly("trials with any", "trials_unlocked_applied"),
	counted("both held, moments", "both_held"), counted("work destroyed", "work_destroyed"), counted("refused", "refused"))

// Scopes is the table of what a fence covers.
var Scopes = list([]figure{plainly("fence", "fence"), plainly("posture", "posture")},
	plainly("sent", "sent"), counted("lost updates", "lost_updates"), counted("work destroyed", "work_destroyed"),
	counted("refused", "refused"), counted("refused within promise", "refused_live"))

// Control is the table of the runs that must not differ.
func Control(f frame.Frame) *document.Table {
	s := list([]figure{plainly("posture", "posture")}, plainly("trials", "trials"),
		plainly("seeds differing", "seeds_differing"),
		plainly("schedules differing", "schedules_differing"), plainly("both held, moments", "both_held"),
		plainly("both held, ms", "both_held_ms"), plainly("identical", "identical"))(f)
	s.Notes, s.Legend = nil, ""
	return s
}

// Grid is the table of a grid whose parameters have these columns.
func Grid(f frame.Frame, axes []string) *document.Table {
	var labels []figure
	for _, name := range append(slices.Clip(axes), "posture") {
		labels = append(labels, plainly(strings.ReplaceAll(name, "_", " "), name))
	}
	return list(labels, shared("aborted %", "abort_pct"), counted("unlocked applied", "unlocked_applied"),
		counted("work destroyed", "work_destroyed"), counted("lost updates", "lost_updates").where("lost_updates"),
		plainly("both held, ms", "both_held_ms"))(f)
}

// Trials is the table of single runs, which have no intervals.
func Trials(f frame.Frame) *document.Table {
	s := list([]figure{plainly("seed", "seed"), plainly("posture", "posture")},
		plainly("attempts", "attempts"), plainly("sent", "sent"), plainly("aborted", "aborted"),
		plainly("unlocked arrived", "unlocked_arrived"), plainly("unlocked applied", "unlocked_applied"),
		plainly("work destroyed", "work_destroyed"), plainly("refused", "refused"), plainly("same token", "same_token"),
		plainly("margins cancelled", "margins_cancelled"), plainly("lost updates", "lost_updates").where("lost_updates"),
		plainly("both held", "both_held"), plainly("both held, ms", "both_held_ms"))(f)
	s.Notes, s.Legend = nil, ""
	return s
}

// Claims has a row for each claim, and a note for each that fails.
func Claims(results []claims.Result) *document.Table {
	s := &document.Table{Head: []string{"verdict", "claim", "published", "ours", "99.9 % interval"}, Labels: 2, Clip: 28}
	for _, r := range results {
		interval := "-"
		if !math.IsNaN(r.Low) {
			interval = strings.TrimSpace(limits(r.Low, r.High, Short))
		}
		s.Rows = append(s.Rows, []string{string(r.Verdict), r.ID, r.Published, r.Ours, interval})
		if r.Verdict != claims.Holds {
			s.Notes = append(s.Notes, r.ID+" fails: "+r.Reason)
		}
	}
	return s
}
