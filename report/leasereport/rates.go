package leasereport

import (
	"context"
	"html/template"
	"math"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/ratetext"
	"fence/internal/timetext"
	"fence/report/views"
)

// This file measures and describes the margins with rare sampling, if plain trials see too little damage for a curve.

// marginExperiment returns the experiment behind the curves of the margins.
func (r *Report) marginExperiment() fencekit.Experiment {
	e := r.experiment()
	e.Postures = []lease.Posture{lease.Check}
	if r.intro.rates != nil {
		e.Sampling = fencekit.RareSampling
	}
	return e
}

// measureRates sweeps the margins with rare sampling, if they need it.
func (r *Report) measureRates(ctx context.Context) error {
	e := r.marginExperiment()
	pilot := e
	pilot.Params.Margin = 0
	pilot.Sampling = r.asked.Sampling
	pilot.Trials = r.plannedTrials() // a limit on the trials must not change the kind of report
	sampling, err := fencekit.ChooseSampling(ctx, pilot)
	if err != nil || sampling == fencekit.PlainSampling {
		return err
	}
	e.Sampling = sampling
	f, err := fencekit.CompareMargins(ctx, e, r.intro.margins)
	if err != nil {
		return err
	}
	if fencekit.ReadRareRate(f, lease.NewerOverwritten, 0).IsKnown() { // the trials may end before any write
		r.intro.rates = views.Of(f)
	}
	return nil
}

// curves returns the sweep that the pictures of the margins draw.
func (in *intro) curves() frame.Frame {
	if in.rates != nil {
		return in.rates.Frame
	}
	return in.sweep.Frame
}

// harmRate returns the rate of outcome.harmful at one of the slider's margins.
func (in *intro) harmRate(i int) fencekit.RareRate {
	return fencekit.ReadRareRate(in.rates.Frame, lease.NewerOverwritten, i)
}

// harmEvent returns "newer work is destroyed", or the like.
func (in *intro) harmEvent() string {
	isSame := in.harmRate(0).PerWrite.High == fencekit.ReadRareRate(in.curves(), lease.WorkDestroyed, 0).PerWrite.High
	if isSame {
		return views.RareEvent(in.curves(), lease.WorkDestroyed)
	}
	return views.RareEvent(in.curves(), lease.NewerOverwritten)
}

// harmClause says how often newer work is lost at one of the slider's margins.
func (in *intro) harmClause(i int) template.HTML {
	rate := in.harmRate(i)
	if rate.PerWrite.High == 0 {
		return "no write can destroy newer work"
	}
	return sentence("%s <b>%s</b>", in.harmEvent(), rate.Often())
}

// abortShare returns the percentage of aborted writes at one of the slider's margins, or its upper limit.
func (in *intro) abortShare(i int) string {
	share := in.rates.Frame.Limits("abort_pct", i)
	switch {
	case math.IsNaN(share.Estimate):
		return "at most " + ratetext.Number(ratetext.RoundUp(share.High)) + " %"
	case share.Estimate > 99 && share.Estimate < 100:
		return "over 99 %"
	}
	return ratetext.Number(share.Estimate) + " %"
}

// rareTradeOff is like [Report.tradeOff] for rates.
func (in *intro) rareTradeOff(i int) template.HTML {
	const format = "%s the check aborts <b>%s</b> of the writes, and %s."
	if i == 0 {
		return sentence(format, "Without a margin", in.abortShare(0), in.harmClause(0))
	}
	return sentence(format+" Without a margin, %s.", "With this margin", in.abortShare(i), in.harmClause(i),
		in.harmClause(0))
}

// rareLimit says what damage the largest margin leaves.
func (in *intro) rareLimit() template.HTML {
	last := len(in.margins) - 1
	if in.harmRate(0).PerWrite.High == 0 {
		return "With these assumptions that does no harm: the longest faults fit into the lease."
	}
	return sentence("With a margin of %s, which aborts %s of all writes, %s. Such damage is too rare to count in "+
		"ordinary trials, so this section comes from trials with extra faults, and corrects for them. %s",
		timetext.Exact(in.margins[last]), in.abortShare(last), in.harmClause(last),
		evidence.TailSentence(in.curves(), "Its rates hold"))
}
