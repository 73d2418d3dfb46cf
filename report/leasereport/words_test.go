package leasereport

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/testenv"
	"fence/report/views"
)

// setFlags applies flags of the form "name=value name=value".
func setFlags(t *testing.T, p *lease.Params, flags string) {
	t.Helper()
	for flag := range strings.FieldsSeq(flags) {
		name, value, _ := strings.Cut(flag, "=")
		parameter, err := fencekit.LookupParameter(name)
		if err == nil {
			err = parameter.Set(p, value)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// claimChecker compares the text of a report's introduction with the tables of fence compare.
type claimChecker struct {
	*testing.T
	r *Report
}

// table returns the cells of fence compare for the report's parameters and some more flags.
func (c claimChecker) table(flags string) func(posture, column string) int64 {
	e := c.r.experiment()
	setFlags(c.T, &e.Params, flags)
	f, err := fencekit.Compare(c.Context(), e)
	if err != nil { // where no warm-up is enough, the report counts from the start
		setFlags(c.T, &e.Params, "warm-up=0s")
		f, err = fencekit.Compare(c.Context(), e)
	}
	v := views.Of(frame.Must(f, err))
	return func(posture, column string) int64 { return int64(v.Number(column, v.Find("posture", posture))) }
}

// says checks that a text has a phrase exactly if the tables support it.
func (c claimChecker) says(text, phrase string, supported bool) {
	c.Helper()
	if strings.Contains(text, phrase) != supported {
		c.Errorf("support for %q is %v, but the page says %q", phrase, supported, text)
	}
}

// counts checks the number that a text has in the place of # in a pattern. A text without the pattern claims 0.
func (c claimChecker) counts(text, pattern string, want int64) {
	c.Helper()
	var got int64
	if m := regexp.MustCompile(strings.Replace(pattern, "#", `([\d,]+)`, 1)).FindStringSubmatch(text); m != nil {
		got = frame.Must(strconv.ParseInt(strings.ReplaceAll(m[1], ",", ""), 10, 64))
	}
	if got != want {
		c.Errorf("%q: the table has %d, but the page says %q", pattern, want, text)
	}
}

func TestClaimsAgreeWithTheTables(t *testing.T) {
	testenv.Slow(t)
	for _, flags := range []string{
		"", "rmw=true", "rmw=true fence=reads+writes", "rmw=true sources=delay", "rmw=true failover=lossy",
		"lease=300ms horizon=20s", "lease=100ms work=200ms horizon=20s", "lease=10s", "sources=none", "sources=steps",
		"horizon=2s", "horizon=1ms", "margin=1s clock=monotonic", "failover=lossy", "clients=1", "writes=3",
		"early-release=true horizon=10s",
	} {
		t.Run(flags, func(t *testing.T) {
			c := claimChecker{t, introduced(t, func(p *lease.Params) { setFlags(t, p, flags) })}
			c.checkAnswer()
			c.checkMargins()
			c.checkFaults()
			c.checkFencingLimits()
		})
	}
}

func (c claimChecker) checkAnswer() {
	cell, answer := c.table(""), c.r.answer()
	harm, left := cell("unprotected", "newer_overwritten"), cell("fencing", "newer_overwritten")
	c.says(answer, "Yes", cell("unprotected", "unlocked_applied")+harm > 0)
	c.says(answer, "it can wipe out", harm > 0)
	c.says(answer, "To rule that out", harm > 0 && left+cell("fencing", "lost_updates") == 0)

	summary := fmt.Sprint(c.r.Brief.Parts[0]) // its runs are the first of the introduction's
	if cell("unprotected", "lost_updates") == 0 || cell("fencing", "lost_updates") > 20 {
		c.says(summary, "an update is lost", cell("fencing", "lost_updates") > 0)
	}
	c.says(summary, "newer work is overwritten", c.r.base.Failover == lease.Lossy)

	score := c.r.scoreboard()
	columns := map[string]string{
		"Newer work destroyed": "work_destroyed", "Newer work overwritten": "newer_overwritten",
		"Unlocked writes applied": "unlocked_applied", "Lost updates": "lost_updates",
	}
	for i, posture := range []string{"unprotected", "check", "fencing"} {
		for k, name := range score.Columns {
			if column, ok := columns[name]; ok {
				c.counts(score.Rows[i].Cells[k].Count, "#", cell(posture, column))
			}
		}
	}
	c.says(strings.Join(score.Columns, ", "), "Lost updates", c.r.base.ReadModifyWrite)

	text := plainText(string(c.r.fencingInstead()))
	c.counts(text, "refuses # write", cell("fencing", "refused"))
	c.counts(text, "# of them under a valid lease", cell("fencing", "refused_live"))
	c.counts(text, "# writes? overwrites?", left)
	c.counts(text, "loses # update", cell("fencing", "lost_updates"))
}

func (c claimChecker) checkMargins() {
	in := &c.r.intro
	for _, i := range []int{0, 10, len(in.margins) - 1} {
		cell := c.table("margin=" + in.margins[i].String())
		text, _, _ := strings.Cut(plainText(string(c.r.tradeOff(i))), ". Without")
		if in.rates != nil {
			e := c.r.marginExperiment()
			e.Params.Margin = in.margins[i]
			rate := fencekit.ReadRareRate(frame.Must(fencekit.Compare(c.Context(), e)), lease.NewerOverwritten, 0)
			c.says(text, "destroyed at most", rate.PerWrite.High > 0 && !rate.IsFirm())
			if rate.IsFirm() {
				c.says(text, rate.Often(), true)
			}
			continue
		}
		if strings.Contains(text, "destroy") {
			c.counts(text, "# writes? destroy", cell("check", "work_destroyed"))
		} else {
			c.counts(text, "# writes? overwrite", cell("check", "newer_overwritten"))
		}
		if i == len(in.margins)-1 {
			c.counts(plainText(string(c.r.marginLimit())), `Even with .* # writes? \w+ newer work`,
				cell("check", "newer_overwritten"))
		}
	}
}

func (c claimChecker) checkFaults() {
	none, note := c.table("sources=none failover=none"), plainText(string(c.r.faultsNote()))
	c.counts(note, "too short for # write", none("unprotected", "unlocked_arrived"))
	c.counts(note, "# writes? destroy", none("unprotected", "work_destroyed"))
	for _, source := range faults {
		cell := c.table("failover=none sources=" + source.String())
		adds := func(column string) bool { return cell("unprotected", column) > none("unprotected", column) }
		c.says(plainText(string(c.r.faultText(source))), "adds no unlocked write", !adds("unlocked_arrived"))
		if lead := strings.ToLower(c.r.faultsLead()); !strings.HasPrefix(lead, "each") {
			c.says(lead, describeFault(source).Noun, adds("work_destroyed"))
		}
		c.says(note, describeFault(source).Noun, c.r.base.Sources&source == 0)
	}
	steps := c.table("failover=none sources=steps margin=" + c.r.intro.stepMargin(&c.r.base).String())
	text := plainText(string(c.r.faultText(lease.Steps)))
	c.counts(text, "passes # write", steps("check", "margins_cancelled"))
	c.says(text, "Use a monotonic clock", steps("check", "margins_cancelled") > 0)
}

func (c claimChecker) checkFencingLimits() {
	cell, text := c.table(""), plainText(string(c.r.fencingLimit()))
	c.counts(text, "happened to #", cell("fencing", "unlocked_applied"))
	c.counts(text, "of # unlocked", cell("fencing", "unlocked_arrived"))

	cell, text = c.table("rmw=true fence=writes"), plainText(string(c.r.lostUpdates()))
	c.counts(text, "writes alone loses #", cell("fencing", "lost_updates"))
	if cell("fencing", "lost_updates") > 0 {
		c.counts(text, "the expiry check #", cell("check", "lost_updates"))
		c.counts(text, "checks reads loses #", c.table("rmw=true fence=reads+writes")("fencing", "lost_updates"))
	}

	cell, text = c.table("failover=lossy"), plainText(string(c.r.repeatedTokens()))
	c.counts(text, "# writes? overwrite another", cell("fencing", "same_token"))
	c.counts(text, "# writes? overwrite newer", cell("fencing", "newer_overwritten"))
	c.counts(text, "refuses #", cell("fencing", "refused_live"))
	c.says(text, "destroy", false)
}
