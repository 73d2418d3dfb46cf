package plots

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/numfmt"
)

// title returns the title that was given, or else the finding of a lease log, or else the source.
func (l *Lanes) title(charts *chartOnce) string {
	if l.Title == "" && l.log.IsLease() {
		return canvas.Literal(charts.plain().Finding())
	}
	return cmp.Or(l.Title, l.source())
}

// source says which run the log is. A run of a schedule that was made by hand has the seed 0, which is none.
func (l *Lanes) source() string {
	h := l.log.Header
	var parts []string
	if !l.log.IsLease() {
		parts = append(parts, h.Family)
	}
	if h.Version > 0 && h.Seed > 0 {
		parts = append(parts, seedOf(h))
	}
	var params struct{ Algorithm string }
	if l.log.IsLease() && json.Unmarshal(h.Params, &params) == nil {
		parts = append(parts, params.Algorithm)
	}
	parts = slices.DeleteFunc(append(parts, h.Posture), func(s string) bool { return s == "" })
	return canvas.Literal(textutil.Capitalize(strings.Join(parts, ", ")))
}

// originOf returns what a log's header says of where it comes from.
func originOf(h trace.Header) Origin {
	o := Origin{Program: h.Program, Command: h.Command, Params: string(h.Params)}
	if h.Version > 0 && h.Seed > 0 {
		o.Seed = strconv.FormatUint(h.Seed, 10)
	}
	return o
}

// called is the name at a lane: one that was given, what a lease log's service and store are, or the actor's own.
func (l *Lanes) called(actor string) string {
	usual := ""
	if l.log.IsLease() {
		usual = map[string]string{"svc": "lock service", "S": "store"}[actor]
	}
	return cmp.Or(l.Names[actor], usual, actor)
}

// caption says what to see first, which run it is, which part of it, and what its parameters are.
func (l *Lanes) caption(charts *chartOnce) string {
	w := charts.w
	events := counted(w.Drawn, "event")
	if w.More > 0 {
		events = numfmt.Fixed(float64(w.Drawn), 0) + " of " + counted(w.Drawn+w.More, "event")
	}
	shown := fmt.Sprintf("The lanes show %s from %s to %s", events, w.When(w.From), w.When(w.To))
	if l.ByOwnClocks {
		shown += " of the log's time"
	}
	first := ""
	if l.log.IsLease() {
		first = canvas.Literal(l.staleWrite(w))
	} else if l.ByOwnClocks {
		first = canvas.Literal(charts.plain().Backwards())
	}
	return sentences(append(notesOf(l.log.Header), first, shown, canvas.Literal(textutil.Capitalize(l.Legend)),
		madeOf(l.log.Header, l.log.Header.Posture))...)
}

// madeOf says which run a log is of, under which posture if it is named, what its parameters are, and by which program.
func madeOf(h trace.Header, posture string) string {
	text := "This is one run"
	switch {
	case h.Version == 0:
		text = "The events come from a timeline"
	case h.Seed > 0 && h.Posture != "":
		text = "This is the trial with " + seedOf(h)
	case h.Seed > 0:
		text = "This is the run with " + seedOf(h)
	}
	if posture != "" {
		text += ", under the posture “" + canvas.Literal(posture) + "”"
	}
	if params := parameters(h); params != "" {
		text += ". It used " + canvas.Literal(params)
	}
	text = textutil.Sentences(text, canvas.Literal(extraOf(h).Model))
	if h.Program != "" {
		text += "; " + canvas.Literal(h.Program)
	}
	return text
}

// leaseExtra holds the optional fields in the header of a lease log.
type leaseExtra struct {
	Model    string // how the model differs from the built-in one
	Sampling string // empty for plain sampling
	About    string // sentences on what the run shows, and how rare that is
}

func extraOf(h trace.Header) (extra leaseExtra) {
	if h.Family != "lease" || json.Unmarshal(h.Extra, &extra) != nil {
		return leaseExtra{}
	}
	return extra
}

// seedOf names the seed of a log, with its sampling unless that is plain.
func seedOf(h trace.Header) string {
	if sampling := extraOf(h).Sampling; sampling != "" {
		return fmt.Sprintf("seed %d of %s sampling", h.Seed, canvas.Literal(sampling))
	}
	return fmt.Sprintf("seed %d", h.Seed)
}

// notesOf returns the text that a picture of a log shows even if its caption is not drawn.
func notesOf(h trace.Header) []string {
	if about := extraOf(h).About; about != "" {
		return []string{canvas.Literal(about)}
	}
	return nil
}

// parameters returns the parameters of a lease log that are not the defaults, and those of another that a caption has room
// for: numbers and words. What has parts, such as the steps of a scenario, is in the figure's origin.
func parameters(h trace.Header) string {
	var set map[string]json.RawMessage
	if json.Unmarshal(h.Params, &set) != nil {
		return ""
	}
	var usual map[string]json.RawMessage
	if h.Family == "lease" && set["algorithm"] == nil { // the family locks has other parameters
		if b, err := json.Marshal(lease.Default()); err != nil || json.Unmarshal(b, &usual) != nil {
			usual = nil
		}
	}
	var parts []string
	for _, key := range sortedKeys(set) {
		value := string(set[key])
		bulky := usual == nil && (strings.ContainsAny(value, "[{") || key == "title")
		switch {
		case value != string(usual[key]) && !bulky:
			parts = append(parts, key+"="+strings.Trim(value, `"`))
		case key == "pause-p" && strings.Contains(string(set["pause"]), "file(") && string(set["pause-rate"]) == "0":
			parts = append(parts, key+"="+value+" by default") // which a recording should replace
		}
	}
	text := strings.Join(parts, ", ")
	switch {
	case usual == nil:
		return text
	case text == "":
		return "default parameters"
	}
	return text + ", and otherwise default parameters"
}
