package report

import (
	"bufio"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
	"fence/report/document"
	"fence/report/views"
)

// Audit reports the stories that [audit.Tell] gave for the logs of a file: what went wrong, the rows that show it, what
// would have prevented it, the verdicts, and what was assumed. HTML has the picture of a case, and is short enough to be
// mailed. The logs must not change meanwhile. Nil stands for a timeline that is left out.
func Audit(name string, stories ...*audit.Story) *Report {
	told := sliceutil.Count(stories, func(s *audit.Story) bool { return s != nil })
	compose := func(r *Report, format string) (*document.Document, error) {
		d := &document.Document{}
		if format == "html" {
			d.Title, d.Command = r.Title, r.Command
		}
		if told > 1 {
			d.Add(document.Lines{views.TimelinesAnswer(stories)})
		}
		for i, s := range stories {
			if s == nil {
				continue
			}
			title := name
			if len(stories) > 1 {
				title = fmt.Sprintf("%s, timeline %d", name, i+1)
			}
			title += fmt.Sprintf(": %s%s; %s", textutil.Count(len(s.Log().Events), "event"),
				views.FamilyPhrase(s.Log()), trace.Program)
			parts, err := telling{s, s.Log(), math.MaxInt}.parts(r, format, title, told > 1)
			if err != nil {
				return nil, err
			}
			d.Add(parts...)
		}
		return d, nil
	}
	return &Report{Title: "Audit of " + filepath.Base(name), compose: compose,
		json: func(w *bufio.Writer) error { return auditJSON(w, stories, "") }}
}

// telling is a story, and how much of it is told.
type telling struct {
	*audit.Story
	log  *trace.Log
	rows int // of each table and list
}

// parts tells as much as a form has room for. The answer comes before the title, unless that tells several logs apart.
func (t telling) parts(r *Report, format, title string, several bool) (parts []document.Part, err error) {
	above, below := document.Section(""), title
	if several {
		above, below = document.Section(title), ""
	}
	switch {
	case format == "html":
		parts, err = t.page(r.Case)
		parts = append(parts, document.Caption{Text: below})
	case format == "txt" && !r.All:
		parts = t.brief(strings.TrimPrefix(below+"; --all shows every finding in full", "; "),
			r.Command)
	default:
		top := []document.Part{document.Section(title), document.Caption{Command: r.Command}}
		answer, _ := views.AuditAnswer(t.Story)
		return append(withAnswer(top, document.Lines{answer}, format == "txt" && !several), t.whole(t.Cases)...), nil
	}
	return append([]document.Part{above}, parts...), err
}

// withAnswer puts the answer above the title, as in plain text, or else below it.
func withAnswer(title []document.Part, answer document.Part, above bool) []document.Part {
	if above {
		return slices.Insert(title, 0, answer)
	}
	return append(title, answer)
}

// openWith replaces the first paragraph of a story by the opening of its digest.
func openWith(summary *audit.Digest, lines document.Lines) document.Lines {
	return slices.Concat(document.Lines(summary.Opening), lines[1:])
}

// page is the story below its picture, with the worst cases.
func (t telling) page(number int) ([]document.Part, error) {
	const mostCases, mostRows = 10, 50
	f, err := plots.Incident(t.log, t.Story, number)
	if err != nil {
		return nil, err
	}
	lead, _, _ := f.Words()
	f.Title = "" // as text it wraps and can be copied
	if number == 0 && len(t.Cases) > 0 {
		lead, _ = views.AuditAnswer(t.Story)
	}
	cases := t.Worst(mostCases)
	if number > 0 {
		cases = slices.Insert(sliceutil.Where(cases, func(c audit.Case) bool { return c.Number != number }), 0, t.Cases[number-1])
	}
	t.rows = mostRows
	return append([]document.Part{document.Heading(lead), document.Figure{Figure: f}}, t.whole(cases)...), nil
}

// whole is the summary, some cases, the tables of leases, the judgement, and last what was not judged.
func (t telling) whole(cases []audit.Case) []document.Part {
	parts := []document.Part{document.Lines{strings.Join(t.Summary, " ")}}
	for i, c := range cases {
		parts = append(parts, document.Fold{Title: t.numbered(c), Open: i == 0, Parts: []document.Part{
			document.List{Items: first(c.Account, t.rows)}, stepRows(c.Steps, t.rows, t.log.When),
			document.Lines{"The table at the end of the report explains each counter. This case counts towards " +
				textutil.Join(c.Counters, "and") + "."}, t.prevention(c)}})
	}
	if more := len(t.Cases) - len(cases); more > 0 {
		parts = append(parts, document.Notes{"And " + andMore(more, "case")})
	}
	parts = slices.Concat(parts, t.guards(), t.holds(), t.writes())
	notes := t.notes()
	if views.IsUnjudged(t.log, &t.Report) {
		return append(parts, document.Lines{nothingJudged}, notes)
	}
	return append(parts, document.Fold{Title: "Findings", Parts: []document.Part{t.findings()}},
		document.Heading("Verdicts and counters"), t.verdicts("", t.Report.Verdicts), t.counters(), notes)
}

func (t telling) numbered(c audit.Case) string {
	return fmt.Sprintf("Case %d of %d", c.Number, len(t.Cases))
}

func (t telling) prevention(c audit.Case) document.List {
	return document.List{Title: "What would have prevented it:", Items: first(c.Prevention, t.rows)}
}

// notes says what the reader of the file assumed, and what the rules assumed or passed over.
func (t telling) notes() document.Lines {
	return slices.Concat(readerNotes(t.log.Header.Remarks), views.AuditNotes(t.log, &t.Report),
		views.FamilyHints(t.log))
}

// readerNotes lists the remarks of a file's reader under a sentence that introduces them.
func readerNotes(remarks []string) []string {
	if len(remarks) == 0 {
		return nil
	}
	items := sliceutil.Map(remarks, func(remark string) string { return "- " + remark })
	return append([]string{"This is what Fence skipped or assumed when reading the log:"}, items...)
}

// nothingJudged is said in place of findings, so that nobody takes a log without a verdict for a sound one.
const nothingJudged = "findings: none, because no rule applies to any event of this log"

// found is the line that scripts look for, above the listed findings.
func (t telling) found(listed int) string {
	switch r := &t.Report; {
	case r.Found == 0 && r.Unless != "":
		return "findings: none, unless " + r.Unless
	case r.Found == 0:
		return "findings: none"
	case r.Found > listed && listed > 0:
		return fmt.Sprintf("findings: %d in total, of which the first %d are listed below", r.Found, listed)
	}
	return fmt.Sprintf("findings: %d", t.Report.Found)
}

func (t telling) findings() document.Part {
	listed := t.Report.Findings[:min(len(t.Report.Findings), t.rows)]
	if len(listed) == 0 {
		return document.Lines{t.found(0)}
	}
	rows := rowsOf(slices.Values(listed), math.MaxInt, "at|counter|what happened|where", nil, func(f audit.Finding) []string {
		return []string{t.log.When(f.At), label.Rule(f.Counter), f.Sentence, views.FirstPlaces(t.log, f.Events)}
	})
	rows.Title, rows.Hang = t.found(len(listed)), func(c []string) (string, string) {
		return fmt.Sprintf("%16s  ", c[0]), fmt.Sprintf("%s: %s (%s)", c[1], c[2], c[3])
	}
	return rows
}

func (t telling) verdicts(title string, all []audit.Verdict) document.Rows {
	width := sliceutil.MaxOf(all, func(v audit.Verdict) int { return len(label.Rule(v.Property)) })
	violated := func(v audit.Verdict) bool { return v.Outcome == audit.Violated }
	rows := rowsOf(slices.Values(all), math.MaxInt, "property|verdict|because", violated, func(v audit.Verdict) []string {
		return []string{label.Rule(v.Property), v.Outcome.String(), v.Sentence}
	})
	rows.Title, rows.Hang = title, func(c []string) (string, string) { return fmt.Sprintf("%-*s %-9s ", width, c[0], c[1]), c[2] }
	return rows
}

// allZero is said in place of the counters, of which those that are not 0 are shown.
const allZero = "counters: all 0"

func (t telling) counted() []audit.Counter {
	return sliceutil.Where(t.Report.Counters, func(c audit.Counter) bool { return c.Value != 0 })
}

func (t telling) counters() document.Part {
	if t.counted() == nil {
		return document.Lines{allZero}
	}
	rows := rowsOf(slices.Values(t.counted()), math.MaxInt, "counter|count|meaning", nil, func(c audit.Counter) []string {
		return []string{c.Name, views.Short(c.Float()), c.Meaning}
	})
	rows.Hang = func(c []string) (string, string) { return fmt.Sprintf("%-21s %10s  ", c[0], c[1]), c[2] }
	return rows
}
