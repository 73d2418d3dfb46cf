package causalview

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/logical"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/views"
)

// About says in a line what the log is.
func (h *Log) About() string {
	inside := sliceutil.Count(h.all(), h.order.Has)
	events := textutil.Count(len(h.log.Events), "event")
	if inside < len(h.log.Events) {
		events += fmt.Sprintf(", %d of them", inside)
	}
	names := h.chains()
	if h.names != nil { // the names of spans are long
		names = textutil.Few(sliceutil.Map(h.procs, logical.Chain.String), 3, "")
	}
	return fmt.Sprintf("%s: %s in %s (%s); %s", h.Name, events,
		textutil.Count(len(h.procs), "sequential process"), names, trace.Program)
}

// Whole is the table of all events, what is to be said of them, and the lanes.
func (h *Log) Whole(lanes string) *document.Table {
	s := h.table(h.all(), true)
	s.Notes = append(h.contradictions(), h.doubts()...)
	if len(s.Notes) == 0 {
		s.Notes = []string{"timestamps agree with the order of events, and nothing had to be assumed"}
	}
	if h.names != nil && h.legend() != "" { // the caption of a trace does not give the order of a vector's entries
		s.Notes = append(s.Notes, h.legend())
	}
	s.Drawing = lanes
	return s
}

// doubts returns the notes on what the log lacks, and on what had to be assumed.
func (h *Log) doubts() []string {
	notes := h.noted()
	for _, r := range h.order.Remarks() {
		notes = append(notes, fmt.Sprintf("Fence made this assumption for %s: %s", h.log.Places(r.Event), r.Sentence))
	}
	return slices.Concat(notes, h.unclocked(), h.unknown(), h.stated())
}

// contradictions says of which steps the clock labels say the opposite.
func (h *Log) contradictions() (notes []string) {
	if h.names != nil { // the labels of spans are those of two services
		for _, sentence := range spans.Contradictions(h.order) {
			notes = append(notes, "clock skew: "+sentence)
		}
		return notes
	}
	for _, x := range h.order.Contradictions() {
		a, b := h.log.Events[x.From], h.log.Events[x.To]
		apart := fmt.Sprintf("the two clocks are at least %s ms apart", timetext.Millis(x.By))
		if a.Actor == b.Actor {
			apart = fmt.Sprintf("%s's own clock stepped back by at least %s ms between %s and %s",
				a.Actor, timetext.Millis(x.By),
				h.called(x.From), h.called(x.To))
		}
		notes = append(notes, fmt.Sprintf("clock skew: event %[1]s at %[2]s happened before event %[4]s at %[5]s "+
			"(reason: %[6]s). Yet the first has the timestamp %[3]s, and the second has %[7]s. "+
			"This means that %[8]s. The causal order is not affected",
			h.called(x.From), a.Actor, h.log.When(a.Clock), h.called(x.To), b.Actor, x.Why,
			h.log.When(b.Clock), apart))
	}
	return notes
}

// unclocked says whose events lack their clock in a log that a person wrote, though others of the same actor have it.
func (h *Log) unclocked() (notes []string) {
	if h.log.Header.Version != 0 || h.names != nil {
		return nil
	}
	without, wrong, stepped := map[string][]int{}, map[string]bool{}, map[string]bool{} // by actor
	for i, e := range h.log.Events {
		switch {
		case e.Kind == trace.KindClockStep:
			stepped[e.Actor] = true
		case e.Clock != e.At:
			wrong[e.Actor] = true
		default:
			without[e.Actor] = append(without[e.Actor], i)
		}
	}
	for _, a := range h.log.Actors() {
		if lacks := without[a.Name]; wrong[a.Name] && !stepped[a.Name] && lacks != nil {
			notes = append(notes, fmt.Sprintf("Fence assumed that the clock of %s was correct at the events without "+
				"a clock= field (%s), but wrong at other events",
				a.Name, h.log.Places(lacks...)))
		}
	}
	return notes
}

// unknown names the kinds that this program does not know, whose events are taken as steps of their processes.
func (h *Log) unknown() []string {
	var kinds []trace.Kind
	first, count := map[trace.Kind]int{}, map[trace.Kind]int{}
	for e := range h.log.Events {
		k := h.log.Events[e].Kind
		if k.Known() {
			continue
		}
		if count[k]++; count[k] == 1 {
			first[k], kinds = e, append(kinds, k)
		}
	}
	if kinds == nil {
		return nil
	}
	total := 0
	words := make([]string, len(kinds))
	for i, k := range kinds {
		total += count[k]
		words[i] = views.UnknownKind(h.log, k, count[k], first[k])
	}
	return []string{fmt.Sprintf("the log has %s of an unknown kind: %s. Fence treats such an event as a local step "+
		"of its process",
		textutil.Count(total, "event"), strings.Join(words, ", "))}
}

// noted says how the file was taken. The reader of traces says it in notes of the log, which a cell has no room for.
func (h *Log) noted() (notes []string) {
	if h.names == nil {
		return sliceutil.Map(h.log.Header.Remarks, func(remark string) string { return "note: " + remark })
	}
	servers := map[logical.Chain]bool{}
	for i := range h.log.Events {
		e := &h.log.Events[i]
		if kind, _ := e.Get("kind"); e.Kind == trace.KindBegin && kind == "server" {
			servers[h.procs[h.order.ChainOf(i)]] = true
		}
	}
	for _, e := range h.log.Events {
		if e.Kind != trace.KindNote {
			continue
		}
		text, _ := e.Get("text")
		whose := `the service "` + e.Actor + `"`
		if span, ok := e.Get("span"); ok {
			whose = `the span "` + span + `" of ` + e.Actor
		} else if e.First("input") == "file" {
			whose = "the file"
		}
		if span, _ := e.Get("span"); servers[logical.Chain{Actor: e.Actor, Thread: span}] && !h.Trusted &&
			(e.First("doubt") == "timestamps" || strings.Contains(text, ": by the timestamps")) { // older logs have only the words
			text += ". Add --trust-status to decide this by the call's status instead"
		}
		if e.First("doubt") != "" { // the span is the subject of the text
			notes = append(notes, whose+" "+text)
		} else {
			notes = append(notes, "for "+whose+", note that "+text)
		}
	}
	return notes
}

// Check checks the stamps that the log states. The participants, with commas between them, give the order of its vectors.
func (h *Log) Check(participants string) (err error) {
	var names []string
	if participants != "" {
		names = strings.Split(participants, ",")
	}
	if !h.numbersMessages() {
		h.found, err = logical.CheckStamps(h.order, names...)
	}
	return err
}

// WrongStamps says what is wrong with stamps that the log states.
func (h *Log) WrongStamps() (sentences []string) {
	return sliceutil.Map(h.found, func(f logical.StampFinding) string { return "logged timestamp: " + f.Sentence })
}

// numbersMessages reports whether the vectors that the log states number messages, as in causal delivery, and not events.
func (h *Log) numbersMessages() bool { return audit.FamilyOf(h.log) == "causal" }

// stated says what is to be said of the stamps that the log states, if it states any.
func (h *Log) stated() []string {
	if wrong := h.WrongStamps(); wrong != nil {
		return wrong
	}
	for _, e := range h.log.Events {
		for _, field := range []string{"lamport", "vc", "vector"} {
			switch _, ok := e.Get(field); {
			case ok && h.numbersMessages():
				return []string{"the logical timestamps in this log count messages, not events; " +
					"fence audit checks them"}
			case ok:
				return []string{"the logical timestamps in the log are correct"}
			}
		}
	}
	return nil
}
