package ownclock

import (
	"fmt"
	"math"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

func (n *network) report(a Assumptions) (Report, error) {
	var stretches []stretch
	var points []*point
	for _, m := range n.machines {
		if m.stretches != nil {
			stretches, points = append(stretches, m.stretches...), append(points, m.points...)
		}
	}
	if i := slices.IndexFunc(stretches, func(s stretch) bool { return !finite(s.points[0].low + s.points[0].high) }); i >= 0 {
		n.remarks = append(n.remarks, stretches[i].points[0].machine.name+" has a period with messages in one "+
			"direction only. A clock jump in that period could go unseen, and would make the bound wrong")
	}
	if n.ordered && !slices.ContainsFunc(n.log.Events, func(e trace.Event) bool { return e.Clock != e.At }) {
		n.remarks = append(n.remarks, "no event has a field clock that differs from its time, "+
			"so the first column is read as each process's own clock")
	}
	caption := fmt.Sprintf("The offsets show how far each clock is ahead of %s's clock. "+
		"They assume that clocks drift by at most %v ppm, and that timestamps are exact to %v. %s",
		n.reference.name, a.Drift, n.resolutions(), n.jumps(stretches))
	r := Report{Title: "Clocks against " + n.reference.name, Bound: "range that the messages allow", Remarks: n.remarks}
	return r.withTables(caption, n.samples(points, stretches), n.summary(stretches))
}

// jumps describes the first jump, and counts the others.
func (n *network) jumps(stretches []stretch) string {
	jumps := sliceutil.Where(stretches, func(s stretch) bool { return s.before != nil })
	if jumps == nil {
		return "The messages show no clock jump"
	}
	first, direction := jumps[0], "forward"
	if first.jump < 0 {
		direction = "back"
	}
	text := fmt.Sprintf("Either the clock of %s jumped %s by at least %v, or a timestamp is wrong (%s)",
		first.before.machine.name, direction,
		time.Duration(math.Abs(first.jump)).Truncate(time.Microsecond), n.log.Places(first.before.event, first.after.event))
	if len(jumps) > 1 {
		text += fmt.Sprintf(". There are %d jumps in all. A faster drift, or several hosts that share a name, "+
			"would look the same", len(jumps))
	}
	return text
}

// seconds converts a time of a point to one of the log.
func (n *network) seconds(t float64) float64 { return t/1e9 + n.origin().Seconds() }

func (n *network) samples(points []*point, stretches []stretch) []frame.Column {
	begins := map[*point]stretch{}
	for _, s := range stretches {
		begins[s.points[0]] = s
	}
	// A point without bounds gets the time of the one before it, so that a picture has its gap at the right place.
	times := sliceutil.Map(points, func(p *point) float64 { return p.own - p.offset() })
	for i := 1; i < len(times); i++ {
		if !finite(times[i]) && points[i].machine == points[i-1].machine {
			times[i] = times[i-1]
		}
	}
	return append([]frame.Column{
		frame.ColumnOf("series", points, func(p *point) string { return p.machine.name }),
		frame.ColumnOf("event", points, func(p *point) int64 { return int64(p.event) }),
		numbers("at_s", "s", "estimated time by the reference's clock", times, n.seconds),
		numbers("offset_ms", "ms", "middle of the bounds", points, func(p *point) float64 { return (p.low + p.high) / 2e6 }),
		numbers("low_ms", "ms", "the clock is at least this far ahead", points, lowOf),
		numbers("high_ms", "ms", "the clock is at most this far ahead", points, highOf),
	}, n.jumpColumns(sliceutil.Map(points, func(p *point) stretch { return begins[p] }))...)
}

func lowOf(p *point) float64  { return p.low / 1e6 }
func highOf(p *point) float64 { return p.high / 1e6 }

func (n *network) summary(all []stretch) []frame.Column {
	return append([]frame.Column{
		frame.ColumnOf("series", all, func(s stretch) string { return s.points[0].machine.name }),
		frame.ColumnOf("messages", all, func(s stretch) int64 { return int64(len(s.points)) }),
		numbers("low_ms", "ms", "lowest bound of the stretch", all,
			func(s stretch) float64 { return quantile(s.points, 0, lowOf) }).
			WithLabel("ahead by at least"),
		numbers("high_ms", "ms", "highest bound of the stretch", all,
			func(s stretch) float64 { return quantile(s.points, 1, highOf) }).
			WithLabel("ahead by at most"),
	}, n.jumpColumns(all)...)
}

// jumpColumns describe the jump before each stretch.
func (n *network) jumpColumns(all []stretch) []frame.Column {
	column := func(name, unit, meaning string, value func(stretch) float64) frame.Column {
		return numbers(name, unit, meaning, all, func(s stretch) float64 {
			if s.before == nil {
				return math.NaN()
			}
			return value(s)
		})
	}
	return []frame.Column{
		column("jump_ms", "ms", "minimum size of the jump before this row; negative is back",
			func(s stretch) float64 { return s.jump / 1e6 }),
		column("jump_from_s", "s", "earliest time of the jump", func(s stretch) float64 { return n.seconds(n.from(s)) }),
		column("jump_to_s", "s", "latest time of the jump", func(s stretch) float64 { return n.seconds(n.to(s)) }),
	}
}
