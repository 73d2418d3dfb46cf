package player

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// margins are the leases as their clients see them at a check, the checks, and what the margin does to the writes that
// the race is not about. The band of a lease is the same mark at every margin: the script sets its width.
func (r *race) margins() (marks []mark) {
	story := r.runs[0]
	for _, c := range story.Checks {
		i := slices.IndexFunc(story.Leases, func(x trace.Lease) bool { return strings.HasPrefix(c.ID, x.Hold+".") })
		lane, drawn := r.lane[c.Actor]
		if i < 0 || !drawn || c.At < r.begin || c.At > r.to {
			continue
		}
		end := c.At + c.Remaining
		// Of several checks in a hold the first draws the lease, and the write of the race where its clock differs.
		if (strings.HasSuffix(c.ID, ".0") || c.ID == r.write) && end > max(r.from, story.Leases[i].From) {
			marks = append(marks, mark{shape: band, lane: lane, at: story.Leases[i].From, end: end})
		}
		check := mark{shape: dot, lane: lane, at: c.At, look: "check"}
		if room := (r.to - r.from) / 10; c.At > r.from+room && (c.At > end || c.At < end-2*room) && r.schedule.Params.Writes == 1 {
			check.text = "check" // clear of the lane's name, of the word margin, and of other checks
		}
		marks = append(marks, check)
		if c.Aborted && c.ID != r.write && r.inTime[c.ID] {
			marks = append(marks, mark{shape: flag, lane: lane, at: c.At, look: "cost",
				text: "good write aborted|aborted"})
		}
	}
	return marks
}

// band writes a lease with the margin at its end. The margin is as wide as a whole lease, and the style sheet scales it.
func (s *scene) band(b *strings.Builder, m shown) {
	length, y := float64(s.to-s.from)/100, s.top(m.lane)+3
	from, end := float64(max(m.at-s.from, 0))/length, float64(m.end-s.from)/length
	const high = nameHigh + barHigh - 1
	fmt.Fprintf(b, `<g%s><rect class=lease x=%.2f%% y=%d width=%.2f%% height=%d />`, s.when(m), from, y, end-from, high)
	fmt.Fprintf(b, `<svg x=%.2f%% y=%d><rect class=band width=%.2f%% height=%d /></svg>`, end, y, float64(s.lease)/length, high)
	if m.end <= s.to {
		fmt.Fprintf(b, `<text x=%.2f%% y=%d text-anchor=end>margin&nbsp;</text>`, end, y+12)
	}
	b.WriteString("</g>")
}

// curves writes the writes stopped and the newer work overwritten over the dial. The script places their points and counts.
func (b *board) curves(w *strings.Builder) {
	most := slices.MaxFunc(b.Rows[lease.Check.Name], func(x, y [2]int64) int { return int(x[0] - y[0]) })[0]
	w.WriteString("<div class=curves>")
	for _, c := range []struct {
		count           int // of a pair
		most            int64
		look, what, top string
	}{
		{1, b.Writes, "cost", "of all writes stopped", "100 %"},
		{0, max(most, 1), "bad", b.harm.curve, fmt.Sprint(max(most, 1))},
	} {
		fmt.Fprintf(w, `<figure class=%s data-count=%d data-most=%d><figcaption><strong></strong> %s</figcaption>
<small>%s</small><small>0</small><div><svg viewBox="0 0 %d 1" preserveAspectRatio=none aria-hidden=true>`,
			c.look, c.count, max(c.most, 1), c.what, c.top, points-1)
		for i, posture := range []lease.Posture{lease.Check, lease.CheckFencing} {
			fmt.Fprintf(w, `<polyline data-fence=%s points="`, fences[i])
			for k, pair := range b.Rows[posture.Name] {
				fmt.Fprintf(w, "%d %.3f ", k, 1-float64(pair[c.count])/float64(max(c.most, 1)))
			}
			w.WriteString(`" />`)
		}
		fmt.Fprintf(w, "</svg><i></i></div><small><span>0s</span> margin <span>%s</span></small></figure>\n", b.Margin[points-1])
	}
	w.WriteString("</div>")
}
