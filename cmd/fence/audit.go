package main

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit/audit"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

func auditCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "audit FILE",
		Short: "Show what went wrong in a log: findings, verdicts and counters",
		Long: `Audit says what went wrong in a log: each finding with its time and the lines of the file that show it, then a verdict
on each property, the counters, and the events that no rule judges. On a terminal it shows the first findings; --all
shows every one. Times are milliseconds.

The file is text, NDJSON, or Markdown with one or more timeline blocks; - is standard input. A text has lines like
these, and docs/logs.md shows how to write a log for each family:

  0  | Ann | create  | msg=question
  10 | Bob | create  | msg=answer deps=question
  20 | Cy  | deliver | msg=answer

The family of a log decides which rules judge it. It is in the header, or written family= after the word timeline of a
block. A log that names none is judged by every family that has rules for its events:

` + familiesHelp() + `
For a lock that is never granted, and for a span, the rules of leases find clients that hold it at once, and old tokens
written over newer ones. A verdict that depends on what a misspelt word means is Unknown.

The exit code is 1 if there is any finding, which includes every violated verdict. Counters of volume (grants, attempts,
sent, aborted, refused, deliveries, stamps, puts, acked) and maxima (max_…) are not findings, except max_holders from 2
on. A write that arrived without a lease is a finding even if the resource refused it.`,
		Example: `  fence lanes --seed 7 -o run.log && fence audit run.log
  fence audit postmortem.md
  fence lanes --seed 7 --posture fencing -f ndjson | fence audit - -f json`,
		Args: oneFile,
	}
	o := addOutput(a, cmd, "table", "json", "md")
	addAll(o, cmd, "every finding, and what the counters mean")
	a.addMap(cmd.Flags())
	cmd.RunE = func(_ *cobra.Command, args []string) error { return a.audit(o, args[0]) }
	return cmd
}

// familiesHelp has a line for each family.
func familiesHelp() string {
	var b strings.Builder
	for _, family := range audit.Families() {
		fmt.Fprintf(&b, "  %-9s %s\n", family, audit.About(family))
	}
	return b.String()
}

// audit judges the logs of a file.
func (a *app) audit(o *output, name string) error {
	if err := o.ready("table", "json", "md"); err != nil {
		return err
	}
	defer o.close()
	logs, err := a.readLogs(name, spans.Options{})
	if err != nil {
		return err
	}
	reports := make([]audit.Report, len(logs))
	found := 0
	for i, l := range logs {
		if len(l.Events) == 0 {
			return fmt.Errorf("%s: timeline %d has no events; must have one at least", name, i+1)
		}
		if reports[i], err = audit.Of(l); err != nil {
			if !slices.Contains(audit.Families(), audit.FamilyOf(l)) {
				err = fmt.Errorf("%w; %s", err, whatCausalityDoes)
			}
			return fmt.Errorf("%s: %w", name, err)
		}
		found += reports[i].Found
	}
	if err := o.whole(func(w io.Writer) error { return o.audit(w, name, logs, reports) }); err != nil {
		return err
	}
	if err := o.commitAlone(); err != nil { // what made an audit is the log, whose header stands in it
		return err
	}
	return o.found(!o.isFile(), found, auditFindings(logs, reports))
}

func (o *output) audit(w io.Writer, name string, logs []*trace.Log, reports []audit.Report) error {
	if o.format == "json" {
		return auditJSON(w, logs, reports)
	}
	for i := range reports {
		title := name
		if len(reports) > 1 {
			title = fmt.Sprintf("%s, timeline %d", name, i+1)
		}
		title += fmt.Sprintf(": %s%s; %s", several(len(logs[i].Events), "event"), ofFamily(logs[i]), trace.Program)
		if i > 0 {
			fmt.Fprintln(w)
		}
		if err := o.auditText(w, title, logs[i], &reports[i]); err != nil {
			return err
		}
	}
	if !o.full() {
		fmt.Fprintln(w, "\n--all shows every finding, and explains the counters")
	}
	return nil
}

// ofFamily names the families that a log was judged by, unless it is the usual one.
func ofFamily(l *trace.Log) string {
	names := audit.FamiliesOf(l)
	switch {
	case len(names) > 1:
		return " of the families " + strings.Join(names, ", ")
	case names[0] != audit.Families()[0]:
		return " of family " + names[0]
	}
	return ""
}

// auditText writes the findings first, then the verdicts and the counters that are not 0, and last what was not judged.
func (o *output) auditText(w io.Writer, title string, l *trace.Log, r *audit.Report) error {
	if o.format == "md" {
		return auditMarkdown(w, title, o.a.command(), l, r)
	}
	var b strings.Builder
	across := o.width()
	b.WriteString(wrapped(title, across) + o.a.command() + "\n\n")
	if unjudged(l, r) {
		b.WriteString(nothingJudged + "\n")
	} else {
		o.judgement(&b, l, r)
	}
	if notes := auditNotes(l, r); notes != nil {
		b.WriteByte('\n')
		for _, n := range notes {
			shell.Hang(&b, across, "", n)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// judgement writes the findings, the verdicts and the counters: on a terminal the first findings, and no meanings.
func (o *output) judgement(b *strings.Builder, l *trace.Log, r *audit.Report) {
	across, shown := o.width(), r.Findings
	if len(shown) > mostSaid+1 && !o.full() {
		shown = shown[:mostSaid]
	}
	b.WriteString(findingsTitle(r, len(shown)) + "\n")
	for _, f := range shown {
		shell.Hang(b, across, fmt.Sprintf("%13s ms  ", millis(f.At)), foundIn(l, f))
	}
	b.WriteByte('\n')
	width := 0
	for _, v := range r.Verdicts {
		width = max(width, len(v.Property))
	}
	for _, v := range r.Verdicts {
		shell.Hang(b, across, fmt.Sprintf("%-*s %-9s ", width, v.Property, v.Outcome), v.Sentence)
	}
	b.WriteByte('\n')
	said := allZero
	for _, c := range r.Counters {
		if isCounted(c) && o.full() {
			shell.Hang(b, across, fmt.Sprintf("%-21s %10s  ", c.Name, short(c.Float())), c.Meaning)
			said = ""
		} else if isCounted(c) {
			said = strings.TrimSuffix(said, " all 0") + " " + c.Name + "=" + short(c.Float())
		}
	}
	if said != "" {
		shell.Hang(b, across, "", said)
	}
}

// auditFindings says the findings of all timelines, a line each.
func auditFindings(logs []*trace.Log, reports []audit.Report) (out []string) {
	for i := range reports {
		for _, f := range reports[i].Findings {
			out = append(out, "at "+millis(f.At)+" ms, "+foundIn(logs[i], f))
		}
	}
	return out
}

// foundIn says a finding, and where in the file it is.
func foundIn(l *trace.Log, f audit.Finding) string {
	return fmt.Sprintf("%s: %s (%s)", f.Counter, f.Sentence, l.Places(f.Events...))
}

// allZero is said in place of the counters, of which those that are not 0 are shown.
const allZero = "counters: all 0"

func isCounted(c audit.Counter) bool { return c.Value != 0 }

// millis writes a time as logs and the sentences of the audit do.
func millis(d time.Duration) string { return trace.D("", d).Value }

// auditNotes says what of a log was passed over, and what was assumed; mostly there is nothing to say.
func auditNotes(l *trace.Log, r *audit.Report) []string {
	var notes, words []string
	passed := 0
	for _, x := range r.Ignored {
		passed += x.Count
		words = append(words, unknownKind(l, x.Kind, x.Count, x.First))
	}
	if passed > 0 {
		notes = append(notes, fmt.Sprintf("ignored: %s of unknown kinds: %s",
			several(passed, "event"), strings.Join(words, ", ")))
	}
	for _, x := range r.Remarks {
		notes = append(notes, fmt.Sprintf("assumed: %s (%s)", x.Sentence, places(l, x.Count, x.First)))
	}
	words = nil
	for _, x := range r.Unjudged {
		word := fmt.Sprintf("%d %s", x.Count, x.Kind)
		if x.Family != "" {
			word += " (judged with family=" + x.Family + ")"
		} else if x.Lacks != "" {
			word += " (without the field " + x.Lacks + ")"
		}
		words = append(words, word)
	}
	if words != nil {
		notes = append(notes, "events that no rule judges: "+strings.Join(words, ", "))
	}
	if unjudged(l, r) && slices.ContainsFunc(l.Events, hasMessage) {
		notes = append(notes, "this log has messages but no lease events, and names no family; "+whatCausalityDoes+
			"; to judge the order of its deliveries, write family=causal after the word timeline, or in the header")
	}
	return notes
}

const whatCausalityDoes = "fence causality says what happened before what"

func hasMessage(e trace.Event) bool {
	_, ok := e.Get("msg")
	return ok
}

// nothingJudged is said in place of findings, so that nobody takes a log without a verdict for a sound one.
const nothingJudged = "findings: none, because no rule judges any event of this log"

// unjudged reports whether a log that names no family has no event that a rule reads.
func unjudged(l *trace.Log, r *audit.Report) bool {
	read := len(l.Events)
	for _, x := range r.Ignored {
		read -= x.Count
	}
	for _, x := range r.Unjudged {
		read -= x.Count
	}
	return read == 0 && l.Header.Family == ""
}

// unknownKind names a kind of event that no rule knows, says where it stands, and suggests the nearest known one.
func unknownKind(l *trace.Log, k trace.Kind, count, first int) string {
	where := places(l, count, first)
	if near := audit.Nearest(k); near != "" {
		where += "; perhaps " + string(near)
	}
	return fmt.Sprintf("%s (%s)", k, where)
}

// places says where events stand of which only the first is known.
func places(l *trace.Log, count, first int) string {
	if count == 1 {
		return l.Places(first)
	}
	return fmt.Sprintf("%s, the first in %s", several(count, "event"), l.Places(first))
}

func several(n int, what string) string { return plural(n, what, "s") }

// plural is several for a word with another ending.
func plural(n int, what, ending string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %s%s", n, what, ending)
}

func auditMarkdown(w io.Writer, title, command string, l *trace.Log, r *audit.Report) error {
	findings := &sheet{title: title, command: command, caption: []string{command, findingsTitle(r, len(r.Findings))}, labels: 4,
		head: []string{"at", "counter", "what happened", "where"}}
	if unjudged(l, r) {
		findings.caption[1], findings.notes, findings.head = nothingJudged, auditNotes(l, r), nil
		return findings.markdown(w)
	}
	counters := &sheet{caption: []string{""}, head: []string{"counter", "meaning", "count"}, labels: 2, notes: auditNotes(l, r)}
	for _, c := range r.Counters {
		if isCounted(c) {
			counters.rows = append(counters.rows, []string{c.Name, c.Meaning, short(c.Float())})
		}
	}
	verdicts := &sheet{caption: []string{""}, head: []string{"property", "verdict", "because"}, labels: 3}
	if counters.rows == nil {
		counters.head, counters.caption = nil, []string{"", allZero}
	}
	for _, v := range r.Verdicts {
		verdicts.rows = append(verdicts.rows, []string{v.Property, v.Outcome.String(), v.Sentence})
	}
	for _, f := range r.Findings {
		findings.rows = append(findings.rows,
			[]string{millis(f.At) + " ms", f.Counter, f.Sentence, l.Places(f.Events...)})
	}
	if len(r.Findings) == 0 {
		findings.head, verdicts.caption = nil, nil
	}
	for _, s := range []*sheet{findings, verdicts, counters} {
		if err := s.markdown(w); err != nil {
			return err
		}
	}
	return nil
}

func findingsTitle(r *audit.Report, shown int) string {
	switch {
	case r.Found == 0 && r.Unless != "":
		return "findings: none, unless " + r.Unless
	case r.Found == 0:
		return "findings: none"
	case r.Found > shown:
		return fmt.Sprintf("findings: %d, of which the first %d follow", r.Found, shown)
	}
	return fmt.Sprintf("findings: %d", r.Found)
}

// auditRow is one timeline in JSON. Events are numbered from 0; a line of the file stands beside them.
type auditRow struct {
	Timeline int             `json:"timeline"`
	Family   string          `json:"family"`
	Counters json.RawMessage `json:"counters"`
	Verdicts []verdictRow    `json:"verdicts"`
	Found    int             `json:"found"`
	Findings []findingRow    `json:"findings"`
	Ignored  []ignoredRow    `json:"ignored"`
	Unjudged []unjudgedRow   `json:"unjudged"`
	Remarks  []remarkRow     `json:"remarks"`
}

type ignoredRow struct {
	Kind    trace.Kind `json:"kind"`
	Count   int        `json:"count"`
	First   int        `json:"first"`
	Line    int        `json:"line"`
	Nearest trace.Kind `json:"nearest,omitempty"`
}

type unjudgedRow struct {
	Kind   trace.Kind `json:"kind"`
	Count  int        `json:"count"`
	First  int        `json:"first"`
	Line   int        `json:"line"`
	Family string     `json:"family,omitempty"` // whose rules judge it
	Lacks  string     `json:"lacks,omitempty"`  // the fields of which it needs one to be judged
}

type remarkRow struct {
	Remark string `json:"remark"`
	Count  int    `json:"count"`
	First  int    `json:"first"`
	Line   int    `json:"line"`
}

type verdictRow struct {
	Property string `json:"property"`
	Verdict  string `json:"verdict"`
	Because  string `json:"because"`
	Witness  []int  `json:"witness,omitempty"`
}

type findingRow struct {
	Counter  string `json:"counter"`
	AtNS     int64  `json:"at_ns"`
	Sentence string `json:"sentence"`
	Events   []int  `json:"events"`
	Lines    []int  `json:"lines"`
}

// auditJSON writes an array with an object a timeline.
func auditJSON(w io.Writer, logs []*trace.Log, reports []audit.Report) error {
	rows := []auditRow{}
	for i, r := range reports {
		row, err := newAuditRow(logs[i], &r)
		if err != nil {
			return err
		}
		row.Timeline, row.Family = i+1, audit.FamilyOf(logs[i])
		rows = append(rows, row)
	}
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(rows)
}

func newAuditRow(l *trace.Log, r *audit.Report) (auditRow, error) {
	row := auditRow{Found: r.Found, Findings: []findingRow{}, Verdicts: []verdictRow{}, Ignored: []ignoredRow{},
		Unjudged: []unjudgedRow{}, Remarks: []remarkRow{}}
	var counters []string
	for _, c := range r.Counters {
		value, err := json.Marshal(c.Float())
		if err != nil {
			return row, err
		}
		counters = append(counters, fmt.Sprintf("%q:%s", c.Name, value))
	}
	row.Counters = json.RawMessage("{" + strings.Join(counters, ",") + "}")
	for _, v := range r.Verdicts {
		row.Verdicts = append(row.Verdicts, verdictRow{v.Property, v.Outcome.String(), v.Sentence, v.Witness})
	}
	for _, f := range r.Findings {
		lines := lists.Map(f.Events, func(seq int) int { return l.Events[seq].Line })
		row.Findings = append(row.Findings, findingRow{f.Counter, f.At.Nanoseconds(), f.Sentence, f.Events, lines})
	}
	for _, x := range r.Ignored {
		row.Ignored = append(row.Ignored, ignoredRow{x.Kind, x.Count, x.First, l.Events[x.First].Line, audit.Nearest(x.Kind)})
	}
	for _, x := range r.Unjudged {
		row.Unjudged = append(row.Unjudged, unjudgedRow{x.Kind, x.Count, x.First, l.Events[x.First].Line, x.Family, x.Lacks})
	}
	for _, x := range r.Remarks {
		row.Remarks = append(row.Remarks, remarkRow{x.Sentence, x.Count, x.First, l.Events[x.First].Line})
	}
	return row, nil
}
