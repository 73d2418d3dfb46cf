package scene

import (
	"encoding/json"
	"image/color"
	"slices"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// A close-up is the layout for a window of a simulated trial with only a few leases. Its clients have colours, its
// pauses lie within the bars, and its store is one line. closeup_omit.go decides which events it leaves out.

// closeUpLeases is the largest number of leases in a close-up.
const closeUpLeases = 5

// trialParams holds the parameters of the lease model that a chart needs. The log of a real system lacks them.
type trialParams struct{ Sources, Clock string }

// isCloseUp reports whether the window is drawn as a close-up. It also reads the parameters.
func (b *leaseBuilder) isCloseUp() bool {
	h, story := b.w.log.Header, b.whole.Story()
	isSimulated := json.Unmarshal(h.Params, &b.trial) == nil && b.trial.Sources != ""
	if h.Posture == "" || b.o.labels == AllLabels || b.o.values != nil || b.o.byOrder || len(story.Locks) != 1 {
		return false
	}
	n := sliceutil.Count(story.Leases, func(x trace.Lease) bool { return b.overlaps(x.Span) })
	writes := sliceutil.Count(story.Arrivals, func(x trace.Arrival) bool { return b.whole.Has(x.Seq) })
	if n == 0 || n > closeUpLeases || writes > mostWrites { // only the full chart draws a sample of the writes
		return false
	}
	return isSimulated
}

// IsCloseUp reports whether the chart is a close-up.
func (c *Chart) IsCloseUp() bool { return c.scene.closeUp }

// colorOf returns the colour of a client. The first two are a deep blue and a light green, which are far apart in grey
// too. None resembles the colour of damage.
func (b *leaseBuilder) colorOf(client string) color.NRGBA {
	p, i, series := b.p, slices.Index(b.clients, client), []int{0, 7, 3, 5}
	switch {
	case i < 0 || i >= len(series):
		return p.Muted
	case i == 0:
		return canvas.Mix(p.Series[0].Color, canvas.RGB(0), 0.2)
	}
	return p.Series[series[i]%len(p.Series)].Color
}

// layOutCloseUp makes the lanes. Unless the user has chosen their order, the clients are in the order of their holds.
func (b *leaseBuilder) layOutCloseUp() {
	b.clients = b.cast()
	actors := slices.Clone(b.o.actors)
	if !b.o.ordered {
		rank := func(actor string) int {
			if b.roles[actor] == trace.RoleResource {
				return len(b.clients)
			}
			return slices.Index(b.clients, actor)
		}
		slices.SortStableFunc(actors, func(x, y string) int { return rank(x) - rank(y) })
	}
	bareClient, bare := b.longestBare()
	for _, actor := range actors {
		switch {
		case b.roles[actor] == trace.RoleResource:
			b.storeLine(actor)
		case b.o.storeOnly:
		case b.roles[actor] == trace.RoleService:
			n := b.barLane(lane{name: actor, heading: "Leases"}, b.aboveLeases(), emptyRow)
			b.services[serviceLock{actor, b.whole.Story().Locks[0]}] = n
		case actor == bareClient:
			n := b.closeUpLane(actor, b.o.labels != NoLabels)
			b.looks.bare.add(anchor{lane: n, from: place{bare.From, noEvent}, to: place{bare.To, noEvent},
				low: b.rows[n].barLow, high: b.rows[n].barHigh})
		case slices.Contains(b.clients, actor):
			b.closeUpLane(actor, false)
		}
	}
}

// closeUpLane adds the lane of a client. If its hatching is to be named, that label goes below the bar, or above it if
// other labels are below.
func (b *leaseBuilder) closeUpLane(client string, namesHatching bool) int {
	above, below, isMarked := 0.0, emptyRow, b.hasMarksBelow(client)
	if isMarked || namesHatching {
		below = labelRow + 0.2
	}
	if isMarked && namesHatching {
		above = textPitch
	}
	return b.barLane(lane{name: client, marksBelow: true}, above, below)
}

// storeHeight is the height of the lane of the store, in font sizes.
const storeHeight = 2.9

// storeLine makes the lane of the store: a line, with a row for labels above it and one below.
func (b *leaseBuilder) storeLine(actor string) {
	const line = 0.6 // as a share of the height
	b.addScale(actor, "")
	s := b.scaled[len(b.scaled)-1]
	s.low, s.high, s.tokenless = line, line, line
	l := &b.lanes[s.lane]
	l.shaded, l.line, l.offset = false, true, line-onLine
	l.height = storeHeight * float64(b.textSize/UnitHeight(b.p))
}

// aboveLeases returns the height of the space above the leases, in font sizes. The name of a narrow margin goes there.
// If its lease ends near the right edge, the name of the expiry needs a second row.
func (b *leaseBuilder) aboveLeases() float64 {
	w := b.whole
	fifth := (w.To - w.From) / 5
	isCrowded := func(s marginSpan) bool {
		return s.Length() == s.margin && s.margin < fifth && w.To-fifth < s.To && s.To <= w.To
	}
	if slices.ContainsFunc(b.marginSpans(), isCrowded) {
		return labelRow + textPitch + 0.2
	}
	return labelRow
}

// hasMarksBelow reports whether a close-up shows a check, a clock step, a delayed write or a note of a client.
func (b *leaseBuilder) hasMarksBelow(client string) bool {
	w, story := b.whole, b.whole.Story()
	isCheck := func(c trace.Check) bool { return c.Actor == client && w.Has(c.Seq) && b.matters(c) }
	isStep := func(s trace.ClockStep) bool { return s.Actor == client && b.decides(s) }
	isDelayed := func(x trace.Arrival) bool { return x.By == client && w.Has(x.Seq) && b.delayOf(&x) > 0 }
	return slices.ContainsFunc(story.Checks, isCheck) || slices.ContainsFunc(story.Steps, isStep) ||
		slices.ContainsFunc(story.Arrivals, isDelayed) ||
		slices.ContainsFunc(b.o.notes, func(n Note) bool { return n.Actor == client })
}

// longestBare returns the longest time in the window in which a client acts without a lease and is not paused. That is
// the longest hatching that shows. The client is "" if there is none.
func (b *leaseBuilder) longestBare() (client string, longest trace.Span) {
	story := b.whole.Story()
	try := func(actor string, from, to time.Duration) {
		s := trace.Span{From: max(from, b.whole.From), To: min(to, b.whole.To)}
		if s.To-s.From > longest.Length() {
			client, longest = actor, s
		}
	}
	for i := range story.Beliefs {
		x := &story.Beliefs[i]
		for _, s := range sliceutil.Where(x.Bare, b.overlaps) {
			for _, pause := range story.Pauses {
				if pause.Actor == x.Actor && pause.From < s.To && pause.To > s.From {
					try(x.Actor, s.From, pause.From)
					s.From = pause.To
				}
			}
			try(x.Actor, s.From, s.To)
		}
	}
	return client, longest
}

// inCloseUp changes the looks for a close-up.
func (k *leaseLooks) inCloseUp() {
	p := k.p
	for _, s := range []*subject{k.holds, k.expired, k.lost, k.leaseless} { // no text lies on hatching
		s.wordings, s.repeats, s.key.text = nil, nil, ""
	}
	k.bare = newSubject(p, k.expired.key.style, asBar, "no lease", "acts without a lease")
	k.bare.how = offBar
	k.paused.key.style, k.paused.wordings = tint(p, p.Muted, 0.12), []string{"paused for %s", "paused %s", "paused"}
	k.margin.key.style, k.margin.how = tint(p, p.Roles.Check.Color, 0.4), inOrOverBar
	k.expiry.key.style.Color, k.expiry.ink = p.Ink, p.Ink
	k.expiry.how, k.taken.how, k.freed.how = overLease, overLease, overLease
	k.regranted.wordings, k.regranted.outcome = []string{"token %s again", "%s again"}, false
	k.check.wordings = []string{"check passes", "check"}
	k.delayed = k.add(canvas.Style{Color: p.Ink}, asMark, "")
	k.delayed.wordings = []string{"%s in the network", "delay %s"}
	k.destroyed.key.text = "overwrites work" // it also stands for a lost update
	for _, s := range []*subject{k.destroyed, k.unlocked, k.refused, k.applied} {
		s.how, s.wordings = offLine, []string{"%s", s.key.text} // the value of a write is its whole label
	}
	k.applied.key.text, k.applied.wordings = "", []string{"%s"}
	for _, s := range k.all {
		if s.outcome { // in grey, the main label must not be the palest
			s.ink = canvas.Mix(s.ink, p.Ink, 0.4)
		}
	}
	// These two have fewer positions than the labels that they compete with.
	others := sliceutil.Where(k.all, func(s *subject) bool { return s != k.margin })
	k.all = slices.Concat([]*subject{k.margin, k.bare}, others)
}
