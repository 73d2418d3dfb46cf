package main

import (
	"bufio"
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"fence/cmd/shell"
	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/lists"
)

// How much of a story a terminal shows without --all.
const (
	mostCases = 3
	mostSteps = 20
	mostRows  = 6
)

// leastWrapped is the least room for a text that wraps.
const leastWrapped = 15

// storyPage writes a story for a terminal or as Markdown. All text passes through line or a writer of rows, which escape it.
type storyPage struct {
	w              *bufio.Writer
	log            *trace.Log
	width          int
	markdown, full bool
}

func (p storyPage) story(s *audit.Story) {
	p.paragraph(strings.Join(s.Summary, " "))
	cases, brief := s.Cases, !p.full && len(s.Cases) > mostCases
	if brief {
		cases = s.Worst(mostCases)
		p.paragraph(fmt.Sprintf("These are the worst %d of %s; --all shows every one in full.", mostCases, frame.Counted(len(s.Cases), "case")))
	}
	for i, c := range cases {
		p.heading(fmt.Sprintf("Case %d of %d", c.Number, len(s.Cases)))
		if brief && i > 0 {
			p.list(c.Account[:min(2, len(c.Account))])
		} else {
			p.oneCase(c)
		}
	}
	p.guards(s)
	storyRows(p, "Who held what", s.Holds(), func(x audit.Hold) bool { return x.Failed },
		[]string{"line", "client", "lock", "token", "lease from", "to", "acted from", "to", "verdict"}, func(x audit.Hold) []string {
			granted, ended := p.log.Between(x.Granted, x.Ended)
			began, stopped := p.log.Between(x.Began, x.Stopped)
			return []string{strconv.Itoa(x.Line), x.Client, x.Lock, x.Token, granted, ended, began, stopped, x.Verdict}
		})
	storyRows(p, "Writes", s.Writes(), func(w audit.Write) bool { return w.Failed },
		[]string{"line", "at", "write", "client", "object", "token", "verdict"}, func(w audit.Write) []string {
			return []string{strconv.Itoa(w.Line), p.log.When(w.At), w.ID, w.Client, w.Object, w.Token, w.Verdict}
		})
}

func (p storyPage) oneCase(c audit.Case) {
	if more := len(c.Account) - mostSaid; !p.full && more > 0 {
		c.Account = append(c.Account[:mostSaid:mostSaid], fmt.Sprintf("And %s more.", frame.Grouped(int64(more))))
	}
	p.list(c.Account)
	storyRows(p, "", slices.Values(c.Steps), func(s audit.Step) bool { return s.Counters != nil },
		[]string{"line", "at", "what happened"}, func(s audit.Step) []string {
			return []string{strconv.Itoa(s.Line), p.log.When(s.At), s.Sentence}
		})
	p.paragraph("Counts as: " + strings.Join(c.Counters, ", ") + ".")
	if len(c.Prevention) > 0 {
		p.line("", "What would have prevented it:")
		p.list(c.Prevention)
	}
}

func (p storyPage) guards(s *audit.Story) {
	if s.Guards == nil {
		return
	}
	t := &sheet{labels: 1, head: []string{"guard", "refused", "of them good", "unlocked let through", "work destroyed", "newer overwritten"}}
	for _, g := range s.Guards {
		counts := slices.Repeat([]string{"-"}, len(t.head)-1)
		if g.Effect != nil {
			counts = lists.Map([]int64{g.Refused, g.RefusedGood, g.UnlockedApplied, g.WorkDestroyed, g.NewerOverwritten}, frame.Grouped)
		}
		t.rows = append(t.rows, append([]string{g.Name}, counts...))
	}
	p.heading("What each guard would have done")
	if p.markdown {
		p.markdownRows(t.head, slices.Values(t.rows))
	} else {
		_ = t.text(p.w, p.width) // the writer keeps its error for the last Flush
	}
	p.w.WriteByte('\n')
	notes := lists.Map(s.Margins, func(m audit.Margin) string { return m.Sentence })
	for _, g := range s.Guards {
		if g.Note != "" {
			notes = append(notes, lists.Capital(g.Name)+": "+g.Note+".")
		}
	}
	p.list(notes)
}

// storyRows writes a table, unless it has no rows. Of a long one a terminal shows the first rows that matter, filled up with others.
func storyRows[Row any](p storyPage, title string, rows iter.Seq[Row], matters func(Row) bool, head []string, cells func(Row) []string) {
	most, total, mattering := mostRows, 0, 0
	if title == "" {
		most = mostSteps
	}
	var few []Row // all that a terminal may show, so that a million rows are made only once
	for row := range rows {
		if total++; p.full {
			break
		}
		if matters(row) {
			mattering++
		}
		if total <= most || mattering <= most && matters(row) {
			few = append(few, row)
		}
	}
	if !p.full {
		rows = slices.Values(few)
	}
	if total == 0 {
		return
	}
	p.heading(title)
	write := p.textRows
	if p.markdown {
		write = p.markdownRows
	}
	write(head, func(yield func([]string) bool) {
		shown, others := 0, most-mattering
		for row := range rows {
			if !p.full && !matters(row) {
				if others--; others < 0 {
					continue
				}
			}
			if shown++; !yield(cells(row)) || !p.full && shown == most {
				return
			}
		}
	})
	if total > most {
		p.line("  ", fmt.Sprintf("and %s more with --all", frame.Grouped(int64(total-most))))
	}
	p.w.WriteByte('\n')
}

// markdownRows writes a table row by row, which a sheet cannot do.
func (p storyPage) markdownRows(head []string, rows iter.Seq[[]string]) {
	fmt.Fprintf(p.w, "| %s |\n%s|\n", strings.Join(head, " | "), strings.Repeat("| :--- ", len(head)))
	for row := range rows {
		for _, cell := range row {
			if !isOrdinary(cell) {
				cell = display.Markdown(cell)
			}
			p.w.WriteString("| " + cell + " ")
		}
		p.w.WriteString("|\n")
	}
}

// textRows is markdownRows for a terminal. The first rows set the widths and wrap their last column; a later row may widen a column.
func (p storyPage) textRows(head []string, rows iter.Seq[[]string]) {
	const fitted, widest = 1000, 40 // a longer cell moves only its own row
	last, n := len(head)-1, 0
	widths, prefix := make([]int, last), []byte("  ")
	fit := func(row []string) bool {
		prefix = prefix[:2]
		for i, cell := range row[:last] {
			cell = cmp.Or(cell, "-")
			width := len(cell)
			if !isOrdinary(cell) {
				cell = display.Line(cell)
				width = display.Width(cell)
			}
			widths[i] = max(widths[i], min(widest, width))
			prefix = append(append(prefix, cell...), strings.Repeat(" ", 2+max(0, widths[i]-width))...)
		}
		n++
		return n < fitted
	}
	rows(fit)
	long := n == fitted // it is for a file or a pager
	n = 0
	fit(head)
	if display.Width(string(prefix))+leastWrapped > p.width && !long {
		p.namedRows(head, rows)
		return
	}
	p.line(string(prefix), head[last])
	for row := range rows {
		if fit(row) || !isOrdinary(row[last]) {
			p.line(string(prefix), row[last])
		} else {
			p.w.Write(append(append(prefix, row[last]...), '\n'))
		}
	}
}

// namedRows writes a table that is too wide for the terminal as a list, each cell behind its name.
func (p storyPage) namedRows(head []string, rows iter.Seq[[]string]) {
	last := len(head) - 1
	for row := range rows {
		var cells []string
		for i, cell := range row[:last] {
			if cell != "" {
				cells = append(cells, head[i]+" "+cell)
			}
		}
		p.line("- ", strings.Join(cells, ", ")+": "+row[last])
	}
}

// isOrdinary reports whether a cell needs neither escaping nor measuring, which would take most of the time for a million rows.
func isOrdinary(cell string) bool {
	for _, c := range []byte(cell) {
		if (c < 'a' || c > 'z') && (c < '+' || c > ';') && (c < 'A' || c > 'Z') && c != ' ' && c != '\'' {
			return false
		}
	}
	return true
}

func (p storyPage) heading(text string) {
	switch {
	case text == "":
	case p.markdown:
		p.w.WriteString("### " + text + "\n\n")
	default:
		p.w.WriteString(text + "\n")
	}
}

func (p storyPage) paragraph(text string) {
	if text != "" {
		p.line("", text)
		p.w.WriteByte('\n')
	}
}

func (p storyPage) list(items []string) {
	for _, item := range items {
		p.line("- ", item)
	}
	if len(items) > 0 {
		p.w.WriteByte('\n')
	}
}

// line writes a text that may hold anything behind a prefix that is safe.
func (p storyPage) line(prefix, text string) {
	if p.markdown {
		p.w.WriteString(prefix + paragraph(text) + "\n")
		return
	}
	var b strings.Builder
	shell.Hang(&b, max(p.width, display.Width(prefix)+leastWrapped), prefix, text)
	p.w.WriteString(b.String())
}
