package renewal

import (
	"cmp"
	"slices"
	"strings"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Severity ranks a [Risk] by its effect on an answer.
type Severity int

// These are the severities, the worst first.
const (
	Unsafe     Severity = iota // the settings allow two leaders without a pause, and others would not
	NeedsFence                 // a holder that is cut off, paused or slow is not stopped in time
	MayOverlap                 // two replicas can lead under a condition that the question does not settle
	Changed                    // the answer does not use a value as it was given, or assumes one
	MayLose                    // under a condition, the lease is lost sooner than the figures say
)

// String returns the name that data files use.
func (s Severity) String() string {
	return [...]string{"unsafe", "needs-fence", "may-overlap", "changed", "may-lose"}[s]
}

// A Risk is one way in which lease settings can do worse than their figures say.
type Risk struct {
	Name     string // stable, since data files have it
	Severity Severity
	Mark     string // the condition for two leaders in a few words, such as "on ZooKeeper"; otherwise ""
	Text     string // a sentence with the condition and the harm
	Remedy   string // a sentence, or ""
	detail   string // sentences that only the full forms show
	requires string // a clause that must hold for the lease to survive the fault, or ""

	Proposed bool // the proposed settings already contain the remedy
}

// String returns the risk and its remedy.
func (r Risk) String() string { return textutil.Sentences(r.Text, r.Remedy) }

// Risks lists the risks of one set of settings, or of a whole answer. The worst comes first.
type Risks []Risk

// sortBySeverity returns a copy of the risks, the worst first.
func (all Risks) sortBySeverity() Risks {
	bySeverity := func(a, b Risk) int { return cmp.Compare(a.Severity, b.Severity) }
	return slices.SortedStableFunc(slices.Values(all), bySeverity)
}

// IsUnsafe reports whether a risk has the severity Unsafe.
func (all Risks) IsUnsafe() bool {
	return slices.ContainsFunc(all, func(r Risk) bool { return r.Severity == Unsafe })
}

// TwoLeaders returns the value of the column "two_leaders".
func (all Risks) TwoLeaders() bool {
	return slices.ContainsFunc(all, func(r Risk) bool { return r.Severity == Unsafe || r.Severity == NeedsFence })
}

// Names returns the value of the column "risks", such as "unsafe:cut-off may-lose:old-client-go".
func (all Risks) Names() string {
	return strings.Join(sliceutil.Map(all, func(r Risk) string { return r.Severity.String() + ":" + r.Name }), " ")
}

// requires returns the value of the column "requires".
func (all Risks) requires() string {
	return cmp.Or(sliceutil.Map(all, func(r Risk) string { return r.requires })...)
}

// Marks returns the conditions for two leaders, as a cell of a table.
func (all Risks) Marks() string {
	marked := sliceutil.Where(all, func(r Risk) bool { return r.Mark != "" })
	return strings.Join(sliceutil.Map(marked, func(r Risk) string { return r.Mark }), ", ")
}

// Sentences returns each risk with its remedy. An answer proposes settings, so even its saved forms need the remedies.
func (all Risks) Sentences() []string { return sliceutil.Map(all, Risk.String) }

// details returns the sentences that only the full forms show.
func (all Risks) details() string {
	return textutil.Sentences("", sliceutil.Distinct(sliceutil.Map(all, func(r Risk) string { return r.detail }))...)
}

// Assessment holds the risks of an answer. Every form of the answer takes them from here.
type Assessment struct {
	Rows   []Risks // for each row of the answer's table; the first has the current settings
	Stated Risks   // those of all rows, each only once

	Headline string // a sentence if the current settings are unsafe; otherwise ""
	client   string // the client that the answer is for, such as "client-go 0.34"; "" without a preset
	Settings string // the current settings in words
	Omitted  string // sentences on what the figures leave out, if they come from recordings

	Promises [][]string // what the current settings promise, as rows of a table

	ApplyWith  string // how to apply the settings, if there is a proposal to paste
	IfRuledOut string // a sentence on the client option that would shorten the proposal, or ""

	FitCaveat string // sentences on what a fitted tail assumes, with the upper limit without it; "" without a fit
	FitHint   string // a sentence that offers fit(X) for a recording that is too short for the target, or ""

	MissesDeadline bool // a recorded pause loses the current lease if it begins during a renewal request
	Corrected      bool // the system does not use the current settings as they are
}

// Add adds risks to every row.
func (a *Assessment) Add(more ...Risk) {
	with := func(all Risks) Risks { return slices.Concat(all, more).sortBySeverity() }
	a.Rows, a.Stated = sliceutil.Map(a.Rows, with), with(a.Stated)
}

// WithClient returns a sentence that states a clause for the modelled client.
func (a *Assessment) WithClient(clause string) string {
	if a.client == "" {
		return textutil.Capitalize(clause) + "."
	}
	return "With " + a.client + ", " + clause + "."
}
