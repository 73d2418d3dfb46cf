package leasecmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/fencekit"
	"fence/fencekit/audit"
	"fence/fencekit/claims"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/report/views"
)

// Columns returns the command fence columns.
func Columns(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{Use: "columns", Short: "Explain every column of the experiments' results",
		Args: cmdline.NoArgs,
		Long: `Columns explains every column in the results of the lease experiments. With -f md it also lists the
rules and counters of the audit, and the events of a log.`,
		Example: "  fence columns -f md -o columns.md"}
	o := cli.NewOutput(a, cmd, cli.TableFormats...)
	cmd.RunE = o.RunE(func([]string) error {
		f := fencekit.Columns()
		switch o.Format() {
		case "md":
			return o.WriteText(resultsPage())
		case "table":
			return o.WriteFunc(f.WriteText)
		}
		return o.WriteRows(views.Origin{}, f, views.Wide(len(f.Columns())))
	})
	return cmd
}

const pageHead = `# Results: columns, counters and events

This page explains the columns of the lease experiments, what the audit counts and judges, and the events of a log.
"fence columns" prints every column with its unit and method, and "fence columns -f md" generates this page.
docs/reference/sweeps-and-tables.md has the columns of protocol families.

## Columns of the experiments

The first columns identify the row. In the output of "fence grid" they are the parameters that vary, named like their
flags. Durations are in milliseconds, and their column names end in _ms. Counts are sums over the trials. A missing
value is an empty field in CSV and null in JSON.

With --versus, the _diff columns of a grid or of "fence costs" are relative to the chosen baseline. With --precision,
rows differ in their number of trials, and the column "precise" says which rows reached the target; see
docs/reference/sweeps-and-tables.md#questions-to-a-sweep.

`

// pageSuffixes explains the columns that [isDerived] leaves out of the page.
const pageSuffixes = `
Further columns add a suffix to one of these names, as in work_destroyed_per_trial_high:

| suffix | meaning | interval for many events |
| :--- | :--- | :--- |
| _low, _high | the limits of the 95 % confidence interval over trials | |
| _pct | for a column trials_…: its share of all trials | Wilson |
| _per_trial | the mean over the trials | Student's t |
| _per_hour, _per_million | the rate in an hour of a long run, or in a million writes sent | the same, scaled |
| _diff | the mean difference from the group's first row, on the same seeds; missing in that row | paired t |
| _ratio | the mean as a multiple of that row's; computed only for "fence grid --heat" and in a study | Fieller |

abort_pct, refused_pct and applied_pct are ratios of sums, with intervals by the delta method.

Those intervals would be too narrow for few events. Up to 100 effective events, a mean therefore has the
gamma interval of Fay and Feuer on the trials' own variance, a share has a beta interval (Clopper-Pearson for trials),
and a difference combines two gamma intervals. One event in 4,000 trials has the upper limit 0.00139.

A cluster of events in one trial counts as about one effective event. For a share near 100 %, the events are the trials
or writes that are not in the share. For a difference, they are the events that one row has and the other lacks.
"go doc fence/fencekit/interval" has the details and the measured coverage. Your own metrics and the measures of
families follow the rule in "go doc fence/fencekit/frame.Mean".

If something happened in none of n trials, its upper limit is 3m/n, where m is --writes: the rule of three, for a fault
that affects a whole hold. With m = 1 and no abort among 12,000 writes, abort_pct_high is 0.025 %. The same width
applies below a share of writes of 100 %, and on both sides of a difference where no trial differed.
A time that is always 0 has no upper limit, and neither has a count of writes in the family locks.
Screens, tables and pictures show an exact 0 for an impossible event, such as work_destroyed under fencing. CSV and JSON
keep its upper limit.
`

const pageAudit = `
## Counters and verdicts of the audit

A verdict is OK (the rule held throughout the log), Violated (with the events that show it) or Unknown (with what
the log lacks). The family of a log decides which rules are checked and what is counted. "fence audit --all" prints
each counter with its meaning, and "fence audit --help" says which events each family reads.

`

const pageTail = `
## Files of the report

fence report writes these files into the folder fence-report, or the one given with -o:

- index.html: an introduction with a margin slider, and all tables and figures folded below it; it needs only figures/
  and no network, and without scripts it shows one margin
- report.md: all tables and figures in Markdown, with the lanes of the first race as text
- NAME.csv, NAME.json, NAME.md: each table; NAME.csv.meta.json and NAME.json.meta.json say how it was made and what its
  columns mean
- figures/NAME.png, .svg, .txt: each figure at 300 pixels per inch and as vectors, and its title, caption and description
- report.meta.json: the command, seed, trials, postures and parameters of every table and figure

## Columns and verdicts of the claims

fence claims writes a row for each claim. A structural or exact claim holds if it matches the expected value. A sampled
claim holds if the essay's figure lies in the model's 99.9 % prediction interval, and this engine's mean over 12
blocks of trials, from the seed on, lies within six standard errors of the mean stored with that interval. The column
"ours" shows the first block. If a claim fails, a sentence says why.

`

// resultsPage returns the output of fence columns -f md.
func resultsPage() string {
	var b strings.Builder
	columns := fencekit.Columns()
	names := frame.Must(frame.Col[string](columns, "column"))
	basic := frame.Must(frame.Where(columns, "column", func(name string) bool { return !isDerived(name, names) }))
	b.WriteString(pageHead + markdownOf(basic.Select("column", "meaning")) + pageSuffixes + pageAudit)
	auditMeanings(&b)
	eventWords(&b)
	ofClaims := frame.Must(claims.Frame(nil)).Info().WithCaption("")
	return b.String() + pageTail + markdownOf(ofClaims.Select("column", "meaning", "method"))
}

// isDerived reports whether a column is another one of all with a suffix.
func isDerived(name string, all []string) bool {
	suffixes := []string{"_low", "_high", "_pct", "_per_trial", "_per_hour", "_per_million", "_diff"}
	return slices.ContainsFunc(suffixes, func(suffix string) bool {
		stem, found := strings.CutSuffix(name, suffix)
		return found && slices.Contains(all, stem)
	})
}

// markdownOf returns a table of the page. These depend on no input, so an error is a mistake in the program.
func markdownOf(f frame.Frame, err error) string {
	return string(frame.Must(frame.Must(f, err).Bytes("md")))
}

// eventWords writes the closed list of words for events, with their fields.
func eventWords(b *strings.Builder) {
	table := markdownOf(frame.New(frame.ColumnOf("event", trace.Kinds(), func(k trace.Kind) string { return string(k) }),
		frame.ColumnOf("sign", trace.Kinds(), func(k trace.Kind) string { return string(k.Glyph()) }),
		frame.ColumnOf("meaning and fields", trace.Kinds(), trace.Kind.Doc)))
	b.WriteString("\n## Events of a log\n\ndocs/reference/file-formats.md shows how to write a log. " +
		"The sign is the character that marks the event in lanes drawn as text.\n\n")
	b.WriteString(table)
}

// auditMeanings writes the properties and counters of each family, and what the counters of leases mean.
func auditMeanings(b *strings.Builder) {
	empty := func(family string) audit.Report { return frame.Must(audit.Of(trace.New(trace.Header{Family: family}))) }
	name := func(c audit.Counter) string { return c.Name }
	b.WriteString("| family | rules | counters |\n| :--- | :--- | :--- |\n")
	for _, family := range audit.Families() {
		r := empty(family)
		properties := sliceutil.Map(r.Verdicts, func(v audit.Verdict) string { return v.Property })
		counters := strings.Join(sliceutil.Map(r.Counters, name), ", ")
		if family == "lease" {
			counters = "see below"
		}
		fmt.Fprintf(b, "| %s | %s | %s |\n", family, strings.Join(properties, "; "), counters)
	}
	counters := empty("lease").Counters
	b.WriteString("\n### Counters of leases\n\n" + markdownOf(frame.New(frame.ColumnOf("counter", counters, name),
		frame.ColumnOf("what it counts", counters, func(c audit.Counter) string { return c.Meaning }))))
}
