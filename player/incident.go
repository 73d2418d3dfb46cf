package player

import (
	"encoding/base64"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/lists"
	"fence/plots"
)

// How much of a story a page has, so that it can be mailed.
const mostCases, mostRows = 10, 50

// Incident is the page of a post-mortem: the story that [audit.Tell] gave for a log, with the picture of the case that [plots.Incident]
// draws for the number, the worst cases, the guards, holds and writes, and what was assumed. It has no script.
func Incident(l *trace.Log, s *audit.Story, number int, title string) (*Page, error) {
	picture := func() (*plots.Figure, error) { return plots.Incident(l, s, number) }
	f, err := picture()
	if err != nil {
		return nil, err
	}
	lead, _, alt := f.Words()
	f.Title = "" // as text it wraps and can be copied
	wide, err := f.Bytes("svg")
	f.Width = plots.SingleColumn
	narrow, errNarrow := f.Bytes("svg")
	var b report
	fmt.Fprintf(&b, `<p><strong>%s</strong><p>%s</p><picture><source media="(max-width:640px)" srcset="data:image/svg+xml;base64,%s">
<img alt="%s" src="data:image/svg+xml;base64,%s"></picture>`, escaped(lead), escaped(strings.Join(s.Summary, " ")),
		base64.StdEncoding.EncodeToString(narrow), escaped(alt), base64.StdEncoding.EncodeToString(wide))
	cases := s.Worst(mostCases)
	if number > 0 {
		cases = slices.Insert(lists.Where(cases, func(c audit.Case) bool { return c.Number != number }), 0, s.Cases[number-1])
	}
	for i, c := range cases {
		fmt.Fprintf(&b, "<details%s><summary>Case %d of %d</summary>", map[int]string{0: " open"}[i], c.Number, len(s.Cases))
		b.list("", c.Account)
		table(&b, "", "at|what happened|line", slices.Values(c.Steps), func(x audit.Step) (bool, []any) {
			return x.Counters != nil, []any{l.When(x.At), x.Sentence, x.Line}
		})
		b.list("What would have prevented it", c.Prevention)
		b.WriteString("</details>\n")
	}
	b.leases(l, s)
	b.list("Verdicts", lists.Map(s.Report.Verdicts, audit.Verdict.String))
	b.list("What was assumed", slices.Concat(l.Header.Remarks, lists.Map(s.Report.Remarks, func(r audit.Remark) string { return r.Sentence }),
		lists.Map(s.Report.Ignored, func(x audit.Ignored) string { return "no rule knows the event " + string(x.Kind) })))
	about := fmt.Sprintf("%s; %d of %s shown; %s",
		frame.Counted(len(l.Events), "event"), len(cases), frame.Counted(len(s.Cases), "case"), trace.Program)
	return &Page{heading: title, about: about, scenes: []*scene{{}}, report: b.String(), picture: picture},
		errors.Join(err, errNarrow)
}

// report is HTML. Its lists and tables escape their texts.
type report struct{ strings.Builder }

func (b *report) leases(l *trace.Log, s *audit.Story) {
	notes := lists.Map(s.Margins, func(m audit.Margin) string { return m.Sentence })
	table(b, "What each guard would have done", "guard|refused|of them good|unlocked let through|work destroyed|newer overwritten",
		slices.Values(s.Guards), func(g audit.Guard) (bool, []any) {
			if g.Note != "" {
				notes = append(notes, lists.Capital(g.Name)+": "+g.Note+".")
			}
			if g.Effect == nil {
				return false, []any{g.Name, "unknown", "", "", "", ""}
			}
			return g.UnlockedApplied+g.WorkDestroyed+g.NewerOverwritten > 0,
				[]any{g.Name, g.Refused, g.RefusedGood, g.UnlockedApplied, g.WorkDestroyed, g.NewerOverwritten}
		})
	b.list("", notes)
	table(b, "Who held what", "client|verdict|lock|token|lease from|to|acted from|to|line", s.Holds(), func(h audit.Hold) (bool, []any) {
		granted, ended := l.Between(h.Granted, h.Ended)
		began, stopped := l.Between(h.Began, h.Stopped)
		return h.Failed, []any{h.Client, h.Verdict, h.Lock, h.Token, granted, ended, began, stopped, h.Line}
	})
	table(b, "Writes", "at|verdict|write|client|object|token|line", s.Writes(), func(w audit.Write) (bool, []any) {
		return w.Failed, []any{l.When(w.At), w.Verdict, w.ID, w.Client, w.Object, w.Token, w.Line}
	})
}

func (b *report) list(title string, items []string) {
	if more := len(items) - mostRows; more > 0 {
		items = append(items[:mostRows:mostRows], fmt.Sprintf("And %d more.", more))
	}
	if len(items) > 0 {
		fmt.Fprintf(b, "<h2>%s</h2><ul><li>%s</ul>\n", title, strings.Join(lists.Map(items, escaped), "\n<li>"))
	}
}

// table writes the first rows that failed and the first that did not. Each cell carries its column's name, for a narrow screen.
func table[Row any](b *report, title, head string, rows iter.Seq[Row], read func(Row) (failed bool, cells []any)) {
	names, seen := strings.Split(head, "|"), map[bool]int{}
	for row := range rows {
		if len(seen) == 0 {
			fmt.Fprintf(b, "<h2>%s</h2><table><thead><tr><th>%s<tbody>", title, strings.Join(names, "<th>"))
		}
		failed, cells := read(row)
		if seen[failed]++; seen[failed] <= mostRows {
			fmt.Fprintf(b, "\n<tr data-failed=%t>", failed)
			for i, cell := range cells {
				fmt.Fprintf(b, `<td data-name="%s">%s</td>`, names[i], escaped(fmt.Sprint(cell)))
			}
		}
	}
	if len(seen) > 0 {
		b.WriteString("</table>\n")
	}
	if failed, sound := max(0, seen[true]-mostRows), max(0, seen[false]-mostRows); failed+sound > 0 {
		fmt.Fprintf(b, "<p>And %s, %d of them with findings; <code>fence audit --all</code> lists all.</p>",
			frame.Counted(failed+sound, "more row"), failed)
	}
}
