package views

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/claims"
	"fence/fencekit/frame"
	"fence/fencekit/frame/papertable"
	"fence/internal/sliceutil"
	"fence/report/document"
)

// scores are the lines of the scoreboard.
var scores = []figure{
	plainly("grants"),
	plainly("attempts"),
	plainly("sent"),
	plainly("aborted"),
	shared("abort_pct").as("  % of writes"),
	counted("unlocked_arrived").as("unlocked writes arrived"),
	counted("unlocked_applied").as("unlocked writes applied"),
	shared("applied_pct").as("  % of those arrived"),
	shared("trials_unlocked_applied_pct").as("  % of trials with any"),
	shared("unlocked_applied_per_hour").as("  per hour"),
	shared("unlocked_applied_per_million").as("  per million sent"),
	against("unlocked_applied"),
	counted("work_destroyed"),
	shared("work_destroyed_per_hour").as("  per hour"),
	shared("work_destroyed_per_million").as("  per million sent"),
	against("work_destroyed"),
	counted("newer_overwritten"),
	counted("refused"),
	counted("refused_live"),
	counted("same_token"),
	counted("released_stranger").as("releases of another's lock"),
	counted("margins_cancelled"),
	counted("lost_updates").where("lost_updates"),
	counted("both_held"),
	plainly("both_held_ms"),
}

const bracketNote = "Brackets show 95 % confidence intervals. An event that was possible but never happened has an " +
	"interval from 0."

// terms are what the columns' names mean that do not say it themselves, in the order of the columns.
var terms = []struct{ column, means string }{
	{"unlocked_applied", "An unlocked write is one that arrived after its lease had ended."},
	{"work_destroyed", "Work is destroyed when a write replaces another client's newer value. " +
		"A value counts as newer if it was written with a higher fencing token."},
	{"newer_overwritten",
		`"Newer work overwritten" counts writes that replaced the value of a client that got the lock later. ` +
			`Unlike "work destroyed", this count stays correct if a failover reuses tokens.`},
	{"refused_live", `"Refused under a valid lease" counts writes refused before their lease was due to end.`},
	{"same_token", "In a same-token overwrite, two clients have the same token and one overwrites the other's work."},
	{"released_stranger", `"Releases of another's lock" counts how often a client freed a lease that was not its own.`},
	{"margins_cancelled", `"Margins cancelled" counts writes that passed the expiry check only ` +
		`because the clock was wrong.`},
	{"sent_over", `"Sent after expiry" counts writes that passed the check although the lease was over.`},
	{"both_held", `"Two holders at once" counts how often two clients believed that they held the lock.`},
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
	return text.String() + "Run \"fence columns\" for all definitions."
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
	s := v.byPosture([]figure{plainly("sent"), plainly("aborted"),
		counted("work_destroyed"), counted("refused")})
	s.Notes = v.notes()
	return s
}

// CompareWide is every column of a comparison, a line each.
func CompareWide(f frame.Frame) *document.Table {
	return Of(f).byPosture(sliceutil.Map(f.Columns()[1:], exact))
}

// Sources is the table of each source of failure alone.
var Sources = list("sources posture", shared("abort_pct"), counted("unlocked_applied"), counted("work_destroyed"),
	counted("both_held"))

// Margins is the table of a sweep over margins.
func Margins(f frame.Frame) *document.Table {
	figures := []figure{shared("abort_pct"), counted("unlocked_applied")}
	if Of(f).RepeatsTokens() {
		figures = append(figures, counted("newer_overwritten"))
	}
	figures = append(figures, counted("work_destroyed"),
		plainly("work_destroyed_per_hour").as("destroyed per hour"),
		plainly("work_destroyed_per_million").as("destroyed per million sent"), counted("margins_cancelled"),
		plainly("both_held_ms"))
	return list("margin_ms posture", figures...)(f)
}

// Drift is the table of clocks that drift or step.
func Drift(f frame.Frame) *document.Table {
	s := list("sources drift_ppm margin_ms", plainly("sent"), plainly("aborted"), counted("sent_over"))(f)
	s.Head[1] = "rate error, ppm"
	return s
}

// Failover is the table of the kinds of failover.
var Failover = list("failover posture", plainly("sent"), counted("refused"), counted("refused_live"),
	counted("same_token"), counted("newer_overwritten"), counted("work_destroyed"))

// LeaseMargins is the table of leases against margins.
var LeaseMargins = list("lease_ms margin_ms", shared("abort_pct"), counted("unlocked_applied"),
	counted("work_destroyed"))

// Steps is the table of clock steps against margins.
var Steps = list("clock margin_ms", plainly("sent"), plainly("aborted"), counted("unlocked_applied"),
	counted("work_destroyed"), counted("margins_cancelled"))

// Delay is the table of delay alone.
var Delay = list("posture", plainly("sent"), plainly("aborted"), counted("unlocked_applied"),
	plainly("trials_unlocked_applied").as("trials with any"), counted("both_held"), counted("work_destroyed"),
	counted("refused"))

// Scopes is the table of what a fence covers.
var Scopes = list("fence posture", plainly("sent"), counted("lost_updates"), counted("work_destroyed"),
	counted("refused"), counted("refused_live"))

// Control is the table of the runs that must not differ.
func Control(f frame.Frame) *document.Table {
	s := list("posture", plainly("trials"), plainly("seeds_differing"), plainly("schedules_differing"),
		plainly("both_held"), plainly("both_held_ms"), plainly("identical"))(f)
	s.Notes, s.Legend = nil, ""
	return s
}

// Grid is the table of a grid whose parameters have these columns.
func Grid(f frame.Frame, axes []string) *document.Table {
	return list(strings.Join(axes, " ")+" posture", shared("abort_pct"), counted("unlocked_applied"),
		counted("work_destroyed"), counted("same_token").where("same_token"),
		counted("newer_overwritten").where("same_token"), counted("refused").where("refused_live"),
		counted("lost_updates").where("lost_updates"), plainly("both_held_ms"))(f)
}

// Trials is the table of single runs, which have no intervals.
func Trials(f frame.Frame) *document.Table {
	s := list("seed posture", plainly("attempts"), plainly("sent"), plainly("aborted"), plainly("unlocked_arrived"),
		plainly("unlocked_applied"), plainly("work_destroyed"), plainly("refused"),
		plainly("same_token").as("same token"), plainly("margins_cancelled"),
		plainly("lost_updates").where("lost_updates"), plainly("both_held"),
		plainly("both_held_ms"))(f)
	s.Notes, s.Legend = nil, ""
	return s
}

// Claims has a row for each claim, and a note for each that fails.
func Claims(results []claims.Result) *document.Table {
	s := &document.Table{Head: []string{"verdict", "claim", "published", "ours", "99.9 % interval"}, Labels: 2, Clip: 28}
	for _, r := range results {
		interval := "-"
		if !math.IsNaN(r.Low) {
			interval = strings.TrimSpace(papertable.Limits(r.Low, r.High, Short))
		}
		s.Rows = append(s.Rows, []string{string(r.Verdict), r.ID, r.Published, r.Ours, interval})
		if r.Verdict != claims.Holds {
			s.Notes = append(s.Notes, r.ID+" fails: "+r.Reason)
		}
	}
	return s
}
