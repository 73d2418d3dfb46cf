package leasereport

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// isCustom reports whether any parameter differs from the published one.
func isCustom(p *lease.Params) bool {
	published, own := lease.Default(), *p
	own.Work = p.Work.Of(p.Lease) // a parameter file of version 0.10.0 has the same work as a share
	differs := func(a fencekit.Parameter) bool { return a.Get(&own) != a.Get(&published) }
	return slices.ContainsFunc(fencekit.Parameters(), differs)
}

// describeDestroyed returns the sentence on the work that is destroyed in a row. It gives a rate per hour only if the
// think time is the user's, or the experiment is the essay's.
func describeDestroyed(v *views.View, row int) string {
	with := "With " + phraseOf(v, row)
	hourly := v.Number("work_destroyed_per_hour", row)
	hasPace := evidence.HasPace(v.Frame)
	if v.IsExact("work_destroyed", row) {
		return with + ", no write can destroy newer work: that zero holds by construction."
	}
	if hourly == 0 {
		limit := views.Short(v.Number("work_destroyed_per_million_high", row)) + " per million writes"
		if hasPace {
			limit = views.Short(v.Number("work_destroyed_per_hour_high", row)) + " an hour"
		}
		return with + ", no write destroyed newer work. From these trials alone, the rate of such writes is at most " +
			limit + " (95 % confidence)."
	}
	often := views.Short(math.Round(v.Number("work_destroyed_per_million", row))) + " times per million writes"
	if hasPace {
		often = views.Short(hourly) + " times an hour (" + often + ")"
	}
	return with + ", newer work was destroyed " + often + "."
}

// addSummary adds the first section, with the main results and the assumptions.
func (r *Report) addSummary(ctx context.Context) error {
	e := r.experiment() // so that the counts are those at the top of the page
	f, err := fencekit.Compare(ctx, e)
	if err != nil {
		return err
	}
	v, rates := views.Of(f), []string{}
	for i := range v.Rows() {
		rates = append(rates, describeDestroyed(v, i))
	}
	r.Screen = screens.Of(screens.Compare, f, screens.Setup{Params: &e.Params})
	says := fmt.Sprintf("%s This rests on %s. %s %s%s", screens.Opening(r.Screen), frame.Counted(e.Trials, "trial"),
		strings.Join(rates, " "), otherDamage(v), r.describeAssumptions())
	r.Page.Add(document.Section("Summary"), document.Paragraph(says), r.assumptions())
	r.Brief = document.Of(document.Paragraph(says), views.Damage(f))
	r.Screen.Body = append(r.Screen.Body, document.Sentences(r.describeAssumptions()))
	return nil
}

// phraseOf returns the name that a row's posture has in a sentence.
func phraseOf(v *views.View, row int) string {
	return lease.PostureNamed(v.Plain("posture", row)).Phrase()
}

// otherDamage names the damage that the count of destroyed work leaves out, if there is any.
func otherDamage(v *views.View) (text string) {
	var overwritten, lost []string
	var differs, loses bool
	for row := range v.Rows() {
		o, where := outcomeOf(v, row), " with "+phraseOf(v, row)
		overwritten = append(overwritten, frame.Counted(o.harmful, "time")+where)
		lost = append(lost, frame.Counted(o.lost, "time")+where)
		differs = differs || o.harmful != o.destroyed
		loses = loses || o.lost > 0
	}
	runs := frame.Counted(int(v.Number("trials", 0)), "trial")
	if differs {
		text += fmt.Sprintf("Tokens repeat here, so that count misses some damage. In %s, newer work is "+
			"overwritten %s. ", runs, textutil.Join(overwritten, "and"))
	}
	if loses {
		text += fmt.Sprintf("In %s, an update is lost %s. ", runs, textutil.Join(lost, "and"))
	}
	return text
}

// assumptions returns the table of the parameters that have an effect.
func (r *Report) assumptions() *document.Table {
	s := &document.Table{Fit: true, Labels: 3, Head: []string{"assumed", "value", "what it is"}}
	used := r.base
	used.WarmUp = used.ChosenWarmUp()
	values := sliceutil.Map(fencekit.Parameters(), func(a fencekit.Parameter) string { return a.Get(&used) })
	for i, a := range fencekit.Parameters() {
		if a.Name == "warm-up" && used.WarmUp == 0 {
			continue
		}
		if why, _ := a.Idle(&r.base); why == "" && !(a.Name == "pause-p" && r.base.PauseRate > 0) { // which replaces it
			if a.Name == "horizon" && r.base.End == lease.EndCut {
				a.Meaning = "end of a trial; attempts that end later are not counted"
			}
			s.Rows = append(s.Rows, []string{a.Name, filename.RecordedIn(values[i], values...), a.Meaning})
		}
	}
	return s
}

// describeAssumptions returns the sentences on the assumptions that matter most.
func (r *Report) describeAssumptions() string {
	p := &r.base
	pauses := fmt.Sprintf("the client pauses in %s %% of its attempts. A pause lasts %s",
		views.Short(math.Round(1000*p.PauseP)/10),
		describeRange(p.Pause))
	if p.PauseRate > 0 {
		pauses = fmt.Sprintf("a client is paused %s times per second of running time, for %s", views.Short(p.PauseRate),
			describeRange(p.Pause))
	}
	if !p.Replay().IsZero() {
		pauses = "the client is paused as in a random stretch of the recording"
	}
	if p.Sources&lease.Pauses == 0 {
		pauses = "nothing is paused"
	}
	return fmt.Sprintf("These figures assume that %s. The work takes %s, and no lease is renewed. If your system "+
		"renews its leases, or you have recorded its pauses, run \"fence advise\".", pauses,
		describeRange(p.Work.Of(p.Lease)))
}

// describeRange returns the shortest and the longest value of a distribution as text, or its definition if it is
// unbounded.
func describeRange(d dist.Dist) string {
	if d.Max() > lease.Longest {
		return d.String()
	}
	return timetext.Exact(d.Min()) + " to " + timetext.Exact(d.Max())
}
