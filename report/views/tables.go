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
	plainFigure("grants"),
	plainFigure("attempts"),
	plainFigure("sent"),
	plainFigure("aborted"),
	shareFigure("abort_pct").as("  % of writes"),
	totalFigure("unlocked_arrived").as("unlocked writes arrived"),
	totalFigure("unlocked_applied").as("unlocked writes applied"),
	shareFigure("applied_pct").as("  % of those arrived"),
	shareFigure("trials_unlocked_applied_pct").as("  % of trials with any"),
	shareFigure("unlocked_applied_per_hour").as("  per hour"),
	shareFigure("unlocked_applied_per_million").as("  per million sent"),
	differenceFigure("unlocked_applied"),
	totalFigure("work_destroyed"),
	shareFigure("work_destroyed_per_hour").as("  per hour"),
	shareFigure("work_destroyed_per_million").as("  per million sent"),
	differenceFigure("work_destroyed"),
	totalFigure("newer_overwritten"),
	totalFigure("refused"),
	totalFigure("refused_live"),
	totalFigure("same_token"),
	totalFigure("released_stranger").as("releases of another's lock"),
	totalFigure("margins_cancelled"),
	totalFigure("lost_updates").where("lost_updates"),
	totalFigure("both_held"),
	plainFigure("both_held_ms"),
}

const bracketNote = "Brackets show 95 % confidence intervals. An event that was possible but never happened has an " +
	"interval from 0."

// terms explains the columns whose names are not self-explanatory, in the order of the columns.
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

// legend returns the sentences that explain the names of some figures.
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

// Compare returns the table of a comparison, with a line for each result and a column for each posture.
func Compare(f frame.Frame) *document.Table {
	v := Of(f)
	s := v.tabulateByPosture(scores)
	s.Notes, s.Legend = v.notes(), legend(scores)
	return s
}

// Damage returns the four main lines of [Compare].
func Damage(f frame.Frame) *document.Table {
	v := Of(f)
	s := v.tabulateByPosture([]figure{plainFigure("sent"), plainFigure("aborted"),
		totalFigure("work_destroyed"), totalFigure("refused")})
	s.Notes = v.notes()
	return s
}

// CompareWide returns a table with a line for every column of a comparison.
func CompareWide(f frame.Frame) *document.Table {
	return Of(f).tabulateByPosture(sliceutil.Map(f.Columns()[1:], exactFigure))
}

// Sources is the table of each source of failure alone.
var Sources = list("sources posture", shareFigure("abort_pct"), totalFigure("unlocked_applied"),
	totalFigure("work_destroyed"),
	totalFigure("both_held"))

// Margins returns the table of a sweep over margins.
func Margins(f frame.Frame) *document.Table {
	figures := []figure{shareFigure("abort_pct"), totalFigure("unlocked_applied")}
	if Of(f).RepeatsTokens() {
		figures = append(figures, totalFigure("newer_overwritten"))
	}
	figures = append(figures, totalFigure("work_destroyed"),
		plainFigure("work_destroyed_per_hour").as("destroyed per hour"),
		plainFigure("work_destroyed_per_million").as("destroyed per million sent"), totalFigure("margins_cancelled"),
		plainFigure("both_held_ms"))
	return list("margin_ms posture", figures...)(f)
}

// Drift returns the table of clocks that drift or step.
func Drift(f frame.Frame) *document.Table {
	s := list("sources drift_ppm margin_ms", plainFigure("sent"), plainFigure("aborted"), totalFigure("sent_over"))(f)
	s.Head[1] = "rate error, ppm"
	return s
}

// Failover is the table of the kinds of failover.
var Failover = list("failover posture", plainFigure("sent"), totalFigure("refused"), totalFigure("refused_live"),
	totalFigure("same_token"), totalFigure("newer_overwritten"), totalFigure("work_destroyed"))

// LeaseMargins is the table of leases against margins.
var LeaseMargins = list("lease_ms margin_ms", shareFigure("abort_pct"), totalFigure("unlocked_applied"),
	totalFigure("work_destroyed"))

// Steps is the table of clock steps against margins.
var Steps = list("clock margin_ms", plainFigure("sent"), plainFigure("aborted"), totalFigure("unlocked_applied"),
	totalFigure("work_destroyed"), totalFigure("margins_cancelled"))

// Delay is the table of delay alone.
var Delay = list("posture", plainFigure("sent"), plainFigure("aborted"), totalFigure("unlocked_applied"),
	plainFigure("trials_unlocked_applied").as("trials with any"), totalFigure("both_held"),
	totalFigure("work_destroyed"),
	totalFigure("refused"))

// Scopes is the table of what a fence covers.
var Scopes = list("fence posture", plainFigure("sent"), totalFigure("lost_updates"), totalFigure("work_destroyed"),
	totalFigure("refused"), totalFigure("refused_live"))

// Control returns the table of the runs that must not differ.
func Control(f frame.Frame) *document.Table {
	s := list("posture", plainFigure("trials"), plainFigure("seeds_differing"), plainFigure("schedules_differing"),
		plainFigure("both_held"), plainFigure("both_held_ms"), plainFigure("identical"))(f)
	s.Notes, s.Legend = nil, ""
	return s
}

// Grid returns the table of a grid whose parameters have the given columns.
func Grid(f frame.Frame, axes []string) *document.Table {
	return list(strings.Join(axes, " ")+" posture", shareFigure("abort_pct"), totalFigure("unlocked_applied"),
		totalFigure("work_destroyed"), totalFigure("same_token").where("same_token"),
		totalFigure("newer_overwritten").where("same_token"), totalFigure("refused").where("refused_live"),
		totalFigure("lost_updates").where("lost_updates"), plainFigure("both_held_ms"))(f)
}

// Trials returns the table of single runs, which have no intervals.
func Trials(f frame.Frame) *document.Table {
	s := list("seed posture", plainFigure("attempts"), plainFigure("sent"), plainFigure("aborted"),
		plainFigure("unlocked_arrived"),
		plainFigure("unlocked_applied"), plainFigure("work_destroyed"), plainFigure("refused"),
		plainFigure("same_token").as("same token"), plainFigure("margins_cancelled"),
		plainFigure("lost_updates").where("lost_updates"), plainFigure("both_held"),
		plainFigure("both_held_ms"))(f)
	s.Notes, s.Legend = nil, ""
	return s
}

// Claims returns a table with a row for each claim, and a note for each that fails.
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
