package causalview

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/report/document"
)

// Answer says in one sentence whether the timestamps of a log agree with the order of its events.
func (h *Log) Answer() string {
	if wrong := len(h.WrongStamps()); wrong > 0 {
		return "The log has " + frame.Counted(wrong, "wrong logical timestamp") + "."
	}
	if screen := h.Waterfall(); screen != nil {
		return screen.Answer
	}
	var most time.Duration
	answer := "No timestamp contradicts the order of the " + frame.Counted(len(h.log.Events), "event") + "."
	for _, x := range h.order.Contradictions() {
		if x.By <= most {
			continue
		}
		most = x.By
		by := timetext.Millis(x.By) + " ms"
		if x.By >= time.Second { // truncated, since it is a lower bound
			by = strconv.FormatFloat(float64(x.By.Milliseconds())/1000, 'f', -1, 64) + " s"
		}
		earlier, later := h.log.Events[x.From].Actor, h.log.Events[x.To].Actor
		answer = fmt.Sprintf("%s's clock is at least %s behind %s's.", later, by, earlier)
		if earlier == later {
			answer = fmt.Sprintf("%s's clock stepped back by at least %s.", later, by)
		}
	}
	return answer
}

// Brief returns the brief form of a log: the waterfall of a trace, or else the first rows of the table of all events.
func (h *Log) Brief() *document.Brief {
	if screen := h.Waterfall(); screen != nil {
		return screen
	}
	events := h.all()
	first := h.table(events[:min(len(events), document.BriefHeight)], false)
	listing := &document.Listing{Omitted: len(events) - len(first.Rows)}
	shown := sliceutil.Where(sliceutil.UpTo(len(first.Head)), func(k int) bool {
		return !slices.Contains(first.Shrink.First, k) // these columns have the details
	})
	for _, k := range shown {
		listing.Columns = append(listing.Columns, document.Column{Head: first.Head[k], Left: k > 0})
	}
	for _, row := range first.Rows {
		listing.Rows = append(listing.Rows,
			sliceutil.Map(shown, func(k int) document.Cell { return document.Cell{Text: row[k]} }))
	}
	b := &document.Brief{Answer: h.Answer(), Body: []document.Block{listing}, Ran: h.About(),
		More: "--all adds details and a timeline. --why EVENT shows the causes of an event."}
	if doubts := h.doubts(); len(doubts) > 0 {
		b.Body = append(b.Body, document.Prose{firstNote(doubts)})
	}
	return b
}

// BriefPath returns the brief form of a causal path, with a line for each event. A long path loses its middle.
func (h *Log) BriefPath(answer string, path []int) *document.Brief {
	const atEachEnd = 7
	listing := &document.Listing{Columns: []document.Column{{Head: "step"}, {Head: "event", Left: true},
		{Head: "follows by", Left: true}}}
	edges := h.order.Edges()
	for i := 0; i < len(path); i++ {
		row := []document.Cell{{Text: strconv.Itoa(i)}, {Text: h.order.Words(path[i : i+1])[0]}, {}}
		isStep := func(e logical.Edge) bool { return i > 0 && e.From == path[i-1] && e.To == path[i] }
		if omitted := len(path) - 2*atEachEnd; i == atEachEnd && omitted > 1 {
			row = []document.Cell{{Text: "…"}, {Text: frame.Counted(omitted, "more step")}, {}}
			i += omitted - 1
		} else if k := slices.IndexFunc(edges, isStep); k >= 0 {
			row[2].Text = edges[k].Why.String()
			if edges[k].Why == logical.ByProgram {
				row[2].Text = "program order"
			}
		}
		listing.Rows = append(listing.Rows, row)
	}
	b := &document.Brief{Answer: answer, Body: []document.Block{listing}, Ran: h.Name + "; " + trace.Program,
		More: "--all shows every step, with times and logical clocks."}
	from, to := path[0], path[len(path)-1]
	if slices.Equal(path, h.order.Path(from, to)) && h.also(from, to) != nil {
		b.Detail = "Another chain passes through other processes."
	}
	return b
}

// firstNote returns the first of some notes, and says how many more there are.
func firstNote(notes []string) document.Line {
	text := notes[0]
	if len(notes) > 1 {
		text += "; --all has " + frame.Counted(len(notes)-1, "more note")
	}
	return document.Doubt("Note:", text+".")
}
