package snapshot

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Steps returns the reasoning, a paragraph each: spurious tokens, speeds, the number of outcomes, and what the first one assumes.
func (s *Solution) Steps() []string {
	x := s.x
	steps := sliceutil.Map(x.channels(x.spurious), func(c int) string {
		sender := x.net.Edges[c].From
		return fmt.Sprintf("The token on %s is spurious. A process sends tokens (snapshot markers) only when it "+
			"saves its state. %s cannot have saved its state yet: it did not start the snapshot, "+
			"and no token has reached it on %s. The spurious token is removed.",
			x.channel(c), x.name(sender), textutil.Join(sliceutil.Map(x.into(sender), x.channel), "or"))
	})
	if steps == nil {
		steps = []string{"No token is spurious: each comes from a process that has saved its state."}
	}
	steps = append(steps, x.markerLikeNames()...)
	if speeds := x.speedsInWords(); speeds != "" {
		steps = append(steps, speeds)
	}
	total := s.Outcomes[0].Total()
	if len(s.Outcomes) == 1 {
		return append(steps, fmt.Sprintf("There is 1 outcome, so no assumption is needed. It adds up to %d.", total))
	}
	assumption := "The table shows one outcome. It assumes that each process gets its first token by the shortest path"
	if s.races != nil {
		assumption += ". It also assumes that the messages on " + textutil.Join(sliceutil.Map(s.races, x.channel),
			"and") + " arrive after the receiving process has saved its state"
	}
	return append(steps, fmt.Sprintf("There are %d outcomes, depending on the order of arrivals. In "+
		"each, the saved values and the values in transit add up to the same total, %d.", len(s.Outcomes), total),
		assumption+".")
}

// markerLikeNames returns a remark on each message whose name suggests that a marker was meant.
func (x *Exercise) markerLikeNames() (remarks []string) {
	for c, q := range x.queues {
		for _, name := range sliceutil.Distinct(q.names) {
			if name == "M" || strings.EqualFold(name, "marker") || strings.EqualFold(name, "token") {
				remarks = append(remarks, fmt.Sprintf("%q on %s is read as an ordinary message. "+
					"A marker is written T.", name, x.channel(c)))
			}
		}
	}
	return remarks
}

func (x *Exercise) speedsInWords() string {
	unusual := x.channels(func(c int) bool { return x.queues[c].slowness != 0 })
	if unusual == nil {
		return ""
	}
	return "A channel delivers only while all faster ones are empty: " +
		strings.Join(sliceutil.Map(unusual, func(c int) string { return x.channel(c) + " is " + x.queues[c].speed() }), ", ") + "."
}

// recorded returns the incoming channels of a node: B→C={}, F→C={9,2}.
func (s *Solution) recorded(o Outcome, node int) string {
	return strings.Join(sliceutil.Map(s.x.into(node), func(c int) string {
		words, ahead := sliceutil.Map(o.Recorded[c], strconv.Itoa), len(s.x.ahead(c))
		if s.x.queues[c].names != nil && len(words) <= ahead { // what is recorded is the end of what is ahead
			for i, name := range s.x.queues[c].names[ahead-len(words) : ahead] {
				words[i] = cmp.Or(name, words[i])
			}
		}
		return s.x.channel(c) + "={" + strings.Join(words, ",") + "}"
	}), ", ")
}

// Table returns an outcome, a line for each node: its name, what it saved, and what it recorded.
func (s *Solution) Table(o Outcome) string {
	var b strings.Builder
	for node, saved := range o.Saved {
		fmt.Fprintf(&b, "%s %-2d %s\n", s.x.name(node), saved, s.recorded(o, node))
	}
	return b.String()
}

// String returns the steps and the table of the first outcome.
func (s *Solution) String() string {
	return strings.Join(s.Steps(), "\n") + "\n\n" + s.Table(s.Outcomes[0])
}

// Frame returns a row for each node in each outcome.
func (s *Solution) Frame() (frame.Frame, error) {
	n := len(s.x.states)
	rows := sliceutil.UpTo(n * len(s.Outcomes))
	f, err := frame.New(frame.ColumnOf("outcome", rows, func(i int) int64 { return int64(i/n + 1) }),
		frame.ColumnOf("node", rows, func(i int) string { return s.x.name(i % n) }).WithLabel("process"),
		frame.ColumnOf("saved", rows, func(i int) int64 { return int64(s.Outcomes[i/n].Saved[i%n]) }),
		frame.ColumnOf("recorded", rows, func(i int) string { return s.recorded(s.Outcomes[i/n], i%n) }).
			WithLabel("recorded in transit"),
		frame.ColumnOf("assumed", rows, func(i int) bool { return i < n }))
	return f.WithCaption(strings.Join(s.Steps(), " ")), err
}

// Markdown returns the question, with its graph as a Mermaid diagram, and below it the solution.
func (s *Solution) Markdown() string {
	var b strings.Builder
	g := s.x.Graph()
	fmt.Fprintf(&b, "%s\n\n%s has started a Chandy-Lamport snapshot. Channels are FIFO. A process adds each number "+
		"that it receives to its state, and sends no further numbers. Nothing has been recorded yet. "+
		"A channel lists its messages in order of arrival; T is a token. %s\n\n",
		display.Heading(1, g.Title), s.x.name(s.x.initiator), s.x.speedsInWords())
	b.WriteString("```mermaid\nflowchart LR\n")
	for i, n := range g.Nodes {
		fmt.Fprintf(&b, "  n%d((\"%s<br>%s\"))\n", i, n.Name, n.Note)
	}
	for _, e := range g.Edges {
		if e.Label != "" {
			e.Label = `|"` + e.Label + `"|`
		}
		fmt.Fprintf(&b, "  n%d -->%s n%d\n", e.From, e.Label, e.To)
	}
	b.WriteString("```\n\n1. Is one of the tokens spurious? If so, say why, and remove it.\n2. Complete the " +
		"snapshot: what does each process save, and what does it record? State your assumptions.\n\n## Solution\n\n")
	b.WriteString(strings.Join(s.Steps(), "\n\n") + "\n\n| node | saved | recorded channels |\n|---|--:|---|\n")
	for node, saved := range s.Outcomes[0].Saved {
		fmt.Fprintf(&b, "| %s | %d | %s |\n", s.x.name(node), saved, s.recorded(s.Outcomes[0], node))
	}
	return b.String()
}
