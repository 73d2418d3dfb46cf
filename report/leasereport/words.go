package leasereport

import (
	"fmt"
	"html"
	"html/template"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/lazyregexp"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/report/views"
)

// This file has the sentences of the introduction. Each follows from the counts, so it stays true for any parameters.
// TestClaimsAgreeWithTheTables checks them against the commands that the page names.

// outcome is what happened to the writes in one row of an experiment.
type outcome struct {
	attempts, aborted, refused int64
	refusedGood                int64 // refused within the time that the lease promised
	late, lateApplied          int64
	harmful                    int64 // applied over a newer grant's work
	destroyed, sameToken       int64 // applied over a higher token, and over an equal one
	lost, cancelled            int64 // lost updates and cancelled margins
}

func outcomeOf(v *views.View, row int) outcome {
	n := func(k lease.Counter) int64 { return int64(v.Number(k.String(), row)) }
	return outcome{
		attempts: n(lease.Sent) + n(lease.Aborted), aborted: n(lease.Aborted), refused: n(lease.Refused),
		refusedGood: n(lease.RefusedLive), late: n(lease.UnlockedArrived), lateApplied: n(lease.UnlockedApplied),
		harmful: n(lease.NewerOverwritten), destroyed: n(lease.WorkDestroyed), sameToken: n(lease.SameToken),
		lost: n(lease.LostUpdates), cancelled: n(lease.MarginsCancelled),
	}
}

func outcomeUnder(v *views.View, p lease.Posture) outcome {
	return outcomeOf(v, v.Find("posture", p.Name))
}

// atMargin returns the outcome of the check at one of the slider's margins. Those are the first rows of the sweep.
func (in *intro) atMargin(i int) outcome { return outcomeOf(in.sweep, i) }

// hasDamage reports whether the curves show damage without a margin.
func (in *intro) hasDamage() bool {
	if in.rates != nil {
		return in.harmRate(0).IsFirm()
	}
	return in.atMargin(0).harmful > 0
}

// harmWords name the count outcome.harmful.
type harmWords struct{ verb, column string }

// harm returns the words of the tables. They say "destroyed" for writes over a higher token. Where tokens repeat, that
// differs from the writes over a newer grant, which they call "overwritten".
func (in *intro) harm() harmWords {
	for row := range in.sweep.Rows() {
		if o := outcomeOf(in.sweep, row); o.harmful != o.destroyed {
			return harmWords{"overwrite", "Newer work overwritten"}
		}
	}
	return harmWords{"destroy", "Newer work destroyed"}
}

// clause returns "3 writes destroy newer work", or the like.
func (h harmWords) clause(n int64) template.HTML {
	if n == 0 {
		return sentence("no write %ss newer work", h.verb)
	}
	return sentence("%s %s newer work", formatBoldCount(n, "write"), plural(n, h.verb+"s", h.verb))
}

// formatBoldCount returns a count in bold with its noun.
func formatBoldCount(n int64, noun string) template.HTML {
	return sentence("%s %s", n, plural(n, noun, noun+"s"))
}

// numberAndUnit matches a value that must not be broken across lines.
var numberAndUnit = lazyregexp.New(`^([\d.]+) (s|%)$`)

// sentence formats HTML. Counts are grouped and bold, and arguments that are not HTML already are escaped.
func sentence(format string, args ...any) template.HTML {
	texts := make([]any, len(args))
	for i, arg := range args {
		switch arg := arg.(type) {
		case template.HTML:
			texts[i] = arg
		case int64:
			texts[i] = "<b>" + frame.Grouped(arg) + "</b>"
		default:
			texts[i] = html.EscapeString(numberAndUnit.ReplaceAllString(fmt.Sprint(arg), "$1\u00a0$2"))
		}
	}
	return template.HTML(fmt.Sprintf(format, texts...))
}

// plural returns the word that agrees with a count.
func plural(n int64, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

var term = lazyregexp.New(`(: (?:a|its) |With )(lease|token|fencing)\b`)

// emphasize returns a step of a race as HTML, with the terms that it defines in bold.
func emphasize(step string) template.HTML {
	return template.HTML(term.ReplaceAllString(html.EscapeString(step), "$1<b>$2</b>"))
}

// sliderValue formats a margin with as many decimals as any of the margins needs.
func sliderValue(d time.Duration, all []time.Duration) string {
	decimals := 0
	for _, m := range all {
		_, fraction, _ := strings.Cut(strconv.FormatFloat(m.Seconds(), 'f', -1, 64), ".")
		decimals = max(decimals, len(fraction))
	}
	return strconv.FormatFloat(d.Seconds(), 'f', decimals, 64) + " s"
}

// answer answers the question in the page's title.
func (r *Report) answer() string {
	bare, fenced := outcomeUnder(r.intro.sweep, lease.Unprotected), outcomeUnder(r.intro.sweep, lease.Fencing)
	switch {
	case bare.attempts == 0:
		return "These trials cannot tell: they end before any client writes."
	case bare.lateApplied == 0 && bare.harmful == 0:
		return "Not in these trials: every write arrived while its client still had the lock."
	case bare.harmful == 0 && bare.lost > 0:
		return "Yes. In these trials no such write wiped out newer work, but updates were lost."
	case bare.harmful == 0:
		return "Yes, although in these trials no such write wiped out newer work."
	case fenced.harmful > 0:
		return "Yes, and it can wipe out newer work. In these trials even a store that checks each write lets " +
			"some through."
	case fenced.lost > 0:
		return "Yes, and it can wipe out newer work. " +
			"A store that checks each write prevents that, but still loses updates."
	}
	return "Yes, and it can wipe out newer work. To rule that out, the store must check each write."
}

// tradeOff says what one of the slider's margins leaves, and what it saves and costs against no margin.
func (r *Report) tradeOff(i int) template.HTML {
	in := &r.intro
	if in.rates != nil {
		return in.rareTradeOff(i)
	}
	none, this := in.atMargin(0), in.atMargin(i)
	left := in.harm().clause(this.harmful)
	if limit := evidence.UnseenLimit(in.sweep.Frame, lease.NewerOverwritten.String(), i); limit > 0 {
		left += sentence(" (95\u00a0%% upper limit: %v)", limit)
	}
	if i == 0 {
		return sentence("Without a margin the check aborts %s, and %s.", formatBoldCount(this.aborted, "write"), left)
	}
	saved := none.harmful - this.harmful
	if r.base.EarlyRelease || saved < 0 { // the runs differ, or a stopped write has exposed another
		return sentence("With this margin the check aborts %s of %s, and %s. Without a margin, %s.",
			this.aborted, formatBoldCount(this.attempts, "write"), left, in.harm().clause(none.harmful))
	}
	good := this.aborted - none.aborted - (none.late - this.late)
	gain, cost := template.HTML("as without a margin"), template.HTML("no good write")
	if saved > 0 {
		gain = sentence("%s fewer than without a margin", saved)
	}
	if good > 0 {
		cost = formatBoldCount(good, "good write")
	}
	return sentence("With this margin %s, %s. The margin aborts %s.", left, gain, cost)
}

// marginLimit says why no margin rules out damage.
func (r *Report) marginLimit() template.HTML {
	const why = "The check and the write are two steps. Once a write has passed the check, nothing stops it, " +
		"however long it is held up. A clock that is set back can also fool the check. "
	in := &r.intro
	if in.rates != nil {
		return why + in.rareLimit()
	}
	last := len(in.margins) - 1
	for last > 0 && in.atMargin(last).harmful+in.atMargin(last-1).harmful == 0 {
		last-- // to the smallest margin from which on there is no damage
	}
	o, margin := in.atMargin(last), timetext.Exact(in.margins[last])
	if last == 0 {
		return sentence(why+"In these trials that did no harm: at every margin, %s.", in.harm().clause(0))
	}
	percent := math.Round(100 * float64(o.aborted) / float64(max(o.attempts, 1)))
	if o.aborted < o.attempts {
		percent = min(percent, 99)
	}
	share := fmt.Sprintf("%.0f %%", percent)
	if o.harmful == 0 {
		return sentence(why+"In these trials a margin of %s, which aborts %s of all writes, left no damage. "+
			"More trials or longer delays could still show some.", margin, share)
	}
	return sentence(why+"Even with a margin of %s, which aborts %s of all writes, %s. "+
		"A larger margin only leaves fewer writes to which this can happen.", margin, share,
		in.harm().clause(o.harmful))
}

// fencingInstead says what fencing does to the runs of the slider.
func (r *Report) fencingInstead() template.HTML {
	in := &r.intro
	bare, o := outcomeUnder(in.sweep, lease.Unprotected), outcomeUnder(in.sweep, lease.Fencing)
	if bare.harmful == 0 && o.refused == 0 && o.lost == 0 {
		return ""
	}
	trials := "the same trials"
	if in.rates != nil {
		trials = "the trials of the table at the top"
	}
	text := sentence("Fencing aborts nothing. In %s its store refuses %s", trials, formatBoldCount(o.refused, "write"))
	if o.refusedGood > 0 {
		text += sentence(", %s of them under a valid lease", o.refusedGood)
	} else if o.refused > 0 {
		text += ", all unlocked"
	}
	text += sentence(", and %s.", in.harm().clause(o.harmful))
	if o.lost > 0 {
		text += sentence(` But it <a href="#lost-updates">loses %s</a>.`, formatBoldCount(o.lost, "update"))
	}
	return text
}

// fencingLimit says that fencing applies late writes.
func (r *Report) fencingLimit() template.HTML {
	const why = "Fencing puts writes in order; it does not know when a lease ends. " +
		"An unlocked write is applied if no newer holder has written yet. "
	o := outcomeUnder(r.intro.sweep, lease.Fencing)
	if o.late == 0 {
		return why + "No write was unlocked in the trials of the table at the top."
	}
	return sentence(why+"In the trials of the table at the top, that happened to %s of %s.", o.lateApplied,
		formatBoldCount(o.late, "unlocked write"))
}

// lostUpdates says what fencing does for clients that read, modify and write.
func (r *Report) lostUpdates() template.HTML {
	const why = "A client may read a value, change it and write it back. If an unlocked write lands in between, " +
		"the client overwrites an update that it never saw. The tokens are in order, so the fence allows it. "
	writes, both := r.intro.rmw[lease.OnWrites], r.intro.rmw[lease.OnReadsAndWrites]
	fenced, checked := outcomeUnder(writes, lease.Fencing).lost, outcomeUnder(writes, lease.Check).lost
	if fenced == 0 {
		return why + "When all clients in these trials work like that, fencing loses no update."
	}
	return sentence(why+"When all clients work like that, a fence on writes alone loses %s, and the expiry check %s. "+
		"A fence that also checks reads loses %s.", formatBoldCount(fenced, "update"), checked,
		formatBoldCount(outcomeUnder(both, lease.Fencing).lost, "update"))
}

// repeatedTokens says what a lossy failover does to fencing.
func (r *Report) repeatedTokens() template.HTML {
	const why = "If the lock service forgets its last tokens in a failover, two clients can get the same one. "
	const remedy = " Keep the counter in a store that uses consensus."
	o := outcomeOf(r.intro.failover, 0)
	var effects []string
	add := func(n int64, format string) {
		if n > 0 {
			effects = append(effects, string(sentence(format, formatBoldCount(n, "write"))))
		}
	}
	add(o.sameToken, "lets %s overwrite another client's value with the same token")
	add(o.harmful, "lets %s overwrite newer work")
	add(o.refusedGood, "refuses %s under a valid lease")
	if effects == nil {
		return why + "In trials with such failovers, fencing still held." + remedy
	}
	text := why + "In trials with such failovers, fencing " + textutil.Join(effects, "and") + "."
	if r.intro.repeated != nil {
		text += " The write below counts twice: it has the same token, and it overwrites newer work."
	}
	return template.HTML(text + remedy)
}
