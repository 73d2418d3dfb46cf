package renewal

import (
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	notes "fence/fencekit/frame/evidence"
	"fence/fencekit/interval"
	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Frame returns the options as rows. Figures on what was not looked at are missing.
func (a *Advice) Frame() (frame.Frame, error) {
	stale, steps := a.KnowsStale(), a.KnowsStepDowns()
	column := func(name, label, unit, meaning string, known bool, value func(Option) float64) frame.Column {
		return frame.ColumnOf(name, a.Options, func(o Option) float64 {
			if !known {
				return math.NaN()
			}
			return value(o)
		}).WithMeta(frame.Meta{Unit: unit, Meaning: meaning}).WithLabel(label)
	}
	rate := func(name, label, meaning string, known bool, of func(Option) interval.Interval) []frame.Column {
		const unit = "times a year"
		estimate := column(name, label, unit, meaning, known, func(o Option) float64 { return of(o).Estimate })
		low := column(name+"_low", colname.Suffixed(label, "_low"), unit, "lower limit of "+name+", 95 %", known,
			func(o Option) float64 { return of(o).Low })
		high := column(name+"_high", colname.Suffixed(label, "_high"), unit, "upper limit of "+name+", 95 %", known,
			func(o Option) float64 { return of(o).High })
		limit := frame.Role{Kind: frame.RoleEstimate, Level: 0.95, Limit: true}
		return []frame.Column{estimate.WithRole(frame.Role{Kind: frame.RoleEstimate, Level: 0.95}), low.WithRole(limit),
			high.WithRole(limit)}
	}
	f, err := frame.New(slices.Concat(
		[]frame.Column{frame.ColumnOf("option", a.Options, func(o Option) string { return o.Name }),
			column("takeovers_per_year", "takeovers per year", "a year",
				"times that another replica takes the lease from a holder that is paused or at work",
				stale, func(o Option) float64 { return o.Takeovers })},
		rate("stale_writes_per_year", "stale-write incidents per year", "times that stale writes reach the store", stale,
			func(o Option) interval.Interval { return o.Stale }),
		[]frame.Column{column("writes_each", "writes per incident", "writes", "stale writes each time", stale,
			func(o Option) float64 { return o.Each }),
			column("leaderless_s", "median takeover", "s", "time without a holder after a crash, median", true,
				func(o Option) float64 { return o.Leaderless.Seconds() })},
		rate("step_downs_per_year", "step-downs per year",
			"times that the holder loses the lease and stops before another has it", steps,
			func(o Option) interval.Interval { return o.StepDowns }),
		[]frame.Column{column("without_leader_s_per_year", "no leader (s per year)", "s a year",
			"time without a holder after step-downs; missing if it is unbounded",
			steps, func(o Option) float64 { return o.Without })},
		rate("lost_per_year", "leases lost per year",
			"takeovers, step-downs, and sections that outlast the lease", true,
			func(o Option) interval.Interval { return o.Lost }),
		[]frame.Column{column("lost_per_year_least", "fewest leases lost per year", "times a year",
			"lost_per_year if all stops were as short as their recording allows", true,
			func(o Option) float64 { return o.Least }),
		}, a.textColumns())...)
	if err != nil {
		return f, err
	}
	f = notes.Add(f, caveatNotes(a.allDoubts())...)
	return withRisks(notes.Add(f, a.fitNotes()...), a.Assessment)
}

// withRisks adds the last column of an answer's frame, and a caveat for each risk of a row. The first row also gets
// the risks of the remedy that it names.
func withRisks(f frame.Frame, a *Assessment) (frame.Frame, error) {
	f, err := f.With(frame.ColumnOf("risks", a.Rows, Risks.Names).
		WithMeta(frame.Meta{Meaning: "the risks of the option, as severity:name; the worst comes first"}))
	texts := sliceutil.Map(a.Rows, Risks.Sentences)
	for _, text := range a.Stated.Sentences() {
		if !slices.Contains(slices.Concat(texts...), text) {
			texts[0] = append(texts[0], text)
		}
	}
	return f.WithNotes(func(row int) []frame.Note { return caveatNotes(texts[row]) }), err
}

func caveatNotes(texts []string) []frame.Note { return notes.CaveatNotes(notes.AsCaveats(texts...)...) }

// textColumns returns the settings of each option and the doubts. While evidence is passed over there are no settings.
func (a *Advice) textColumns() []frame.Column {
	leases := sliceutil.Map(a.tried, (*Lease).asConfigured)
	column := func(name, meaning string, value func(*Lease) string) frame.Column {
		return frame.ColumnOf(name, leases, value).WithMeta(frame.Meta{Meaning: meaning})
	}
	settings := (*Lease).settingsLine
	destination := (*Lease).instructions
	if a.Doubts != nil {
		settings = func(*Lease) string { return "" }
		destination = settings
	}
	doubt := strings.Join(a.allDoubts(), " ")
	return []frame.Column{
		column("settings", "the lease of the option, in the syntax of its system", settings),
		column("settings_where", "where the settings go", destination),
		column("doubt", "why the figures may be too low; empty if there is no doubt",
			func(*Lease) string { return doubt }),
	}
}

// settingsLine returns the Settings on one line.
func (l *Lease) settingsLine() string {
	return strings.Join(strings.Fields(strings.Join(l.Settings(), " ")), " ")
}

// instructions says where the Settings go, and what else they need.
func (l *Lease) instructions() string { return textutil.Paragraph(l.destination(), l.extension()) }

// KnowsStale reports whether anything was looked at that can lead to stale writes.
func (a *Advice) KnowsStale() bool {
	return a.pauses.records != nil || a.work.records != nil || a.Lease.Section > 0
}

// KnowsStepDowns reports whether anything was looked at that can lead to a step-down.
func (a *Advice) KnowsStepDowns() bool {
	return a.outages.records != nil || a.pauses.records != nil && a.today.pauses.canStop
}

// ByLength returns what leases of other lengths come to, up to beyond the longest stretch: rows for a chart. The series
// "stale writes" has today's other settings in proportion, "as proposed" has the proposed ones if they differ from
// that, and the longest pause is a series of its own that goes straight up. For a lease that is never renewed, that is
// [Advice.LongestTotal] if it is set.
func (a *Advice) ByLength() (frame.Frame, error) {
	type row struct {
		series string
		lease  time.Duration
		Option
	}
	var rows []row
	top := 1.0
	add := func(series string, like *Lease, known Option) {
		for _, l := range a.otherLengths(like) {
			o := known // so that the picture has the figures of the table
			if l.Lasts != like.Lasts {
				o = a.asItIs(a.try(l, few), "")
			}
			rows, top = append(rows, row{series, l.Lasts, o}), max(top, o.Stale.High)
		}
	}
	add("stale writes", &a.Lease, a.Options[0])
	if l := a.Proposed; l != nil && l.second() != nil && *l.second() > roundUp(*a.Lease.scaled(l.Lasts).second(), l.step()) {
		add("as proposed", l, a.Options[len(a.Options)-1])
	}
	mark, paused := "longest pause, ", a.Longest
	if a.Lease.Retry == 0 && a.LongestTotal > 0 {
		mark, paused = "longest total of pauses, ", a.LongestTotal
	}
	if a.pauses.records != nil && paused != never {
		for _, end := range []float64{0, top} {
			at, none := interval.Interval{Estimate: end, Low: end, High: end}, math.NaN()
			rows = append(rows, row{mark + ratetext.Span(paused), paused,
				Option{Stale: at, Lost: interval.Interval{Estimate: none, Low: none, High: none}}})
		}
	}
	column := func(name string, value func(row) float64) frame.Column { return frame.ColumnOf(name, rows, value) }
	f, err := frame.New(column("lease_s", func(r row) float64 { return r.lease.Seconds() }),
		column("stale_writes_per_year", func(r row) float64 { return r.Stale.Estimate }),
		column("stale_writes_per_year_low", func(r row) float64 { return r.Stale.Low }),
		column("stale_writes_per_year_high", func(r row) float64 { return r.Stale.High }),
		frame.ColumnOf("series", rows, func(r row) string { return r.series }),
		column("lost_per_year", func(r row) float64 { return r.Lost.Estimate }),
		column("lost_per_year_low", func(r row) float64 { return r.Lost.Low }),
		column("lost_per_year_high", func(r row) float64 { return r.Lost.High }),
		column("leaderless_s", func(r row) float64 {
			if r.Leaderless == 0 {
				return math.NaN()
			}
			return r.Leaderless.Seconds()
		}))
	return f.WithCaption(a.Summary()), err
}

// otherLengths returns a lease with up to thirty lengths in even steps that its system takes, and with today's and the proposed one.
func (a *Advice) otherLengths(like *Lease) (all []*Lease) {
	const steps = 30
	lengths, reach := []time.Duration{a.Lease.Lasts}, 2*a.Lease.Lasts
	beyond := func(d time.Duration) {
		if d < longest {
			reach = max(reach, d+d/4)
		}
	}
	if a.Proposed != nil {
		lengths = append(lengths, a.Proposed.Lasts)
		beyond(a.Proposed.Lasts)
	}
	beyond(a.Longest)
	if a.Lease.Retry == 0 && a.LongestTotal > 0 {
		beyond(arith.Plus(a.Lease.longestFit(a.lengths), a.LongestTotal))
	}
	beyond(a.outages.longest.lasts)
	for i := range time.Duration(steps) {
		lengths = append(lengths, (reach / steps * (i + 1)).Round(100*time.Millisecond))
	}
	slices.Sort(lengths)
	for _, lasts := range lengths {
		asked := like.scaled(lasts)
		if asked.lenient = true; asked.Validate() != nil {
			continue
		}
		granted, _ := asked.granted()
		if l := like.scaled(granted.Lasts); len(all) == 0 || l.Lasts > all[len(all)-1].Lasts {
			granted, _ = l.granted()
			all = append(all, &granted)
		}
	}
	return all
}
