package leaders

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/display"
)

// errorPhrases mark a line as an error. A phrase below seven bytes would slow the search of large files.
var errorPhrases = []string{" error ", " error:", "error: ", "[error]", "=error ", "exception"}

// An errorFinder finds the errors of one source that are next to a loss and have no role. It keeps one on each side,
// since a file may have its newest line first.
type errorFinder struct {
	last         exhibit  // since the previous loss
	inner, outer lineTime // of the last line with a time; a traceback has none of its own
	followsLoss  bool
}

// take is given each line with its whole message and its role. It returns an error that is to be kept.
func (f *errorFinder) take(raw string, text *plainText, e entry, r role) (x exhibit, ok bool) {
	if e.inner != (lineTime{}) || e.outer != (lineTime{}) {
		f.inner, f.outer = e.inner, e.outer
	}
	if r == loses || r == demoted {
		x = f.last
		f.last, f.followsLoss = exhibit{}, true
		return x, x.writer != nil
	}
	i := slices.IndexFunc(errorPhrases, func(phrase string) bool { return text.index(phrase) >= 0 })
	isStackFrame := strings.HasPrefix(raw, "  ") || strings.HasPrefix(raw, "\t")
	if r != "" || i < 0 || isStackFrame {
		return x, false
	}
	quote := strings.Clone(display.Cut(text.text, 4*longestQuote))
	x = exhibit{writer: e.writer, number: e.number, inner: f.inner, outer: f.outer, nearRole: true,
		sign: sign{kind: errorSign, text: quote, start: min(text.index(errorPhrases[i])+1, len(quote))}}
	if f.followsLoss {
		f.followsLoss = false
		return x, true
	}
	f.last = x
	return x, false
}

// quoteLastError adds the last error before a loss whose cause is not proven. The errors after a pause are only its
// effects.
func (d diagnosis) quoteLastError() {
	if d.Proven || d.Cause == Silent || d.a.Ending != Lost {
		return
	}
	var last trace.Event
	for _, f := range d.facts {
		if f.kind == errorSign && d.isRecent(f) {
			last = f.Event
		}
	}
	for _, e := range d.lines {
		if e.Seq < last.Seq || !d.precedesLoss(e) {
			continue
		}
		if isRenewal(e) || isFailure(e) && d.Cause != Unknown { // the error did no harm, or is explained
			last = trace.Event{}
		} else if isFailure(e) {
			last = e
		}
	}
	if last.Actor == "" || slices.Contains(d.Evidence, last.Seq) {
		return
	}
	d.Because += fmt.Sprintf(" The last error before the loss is %q (%s).",
		display.CutMiddle(last.First("said"), 120, " … "), last.Place())
	d.Evidence = append(d.Evidence, last.Seq)
	if d.Cause == Unknown && d.hasNoClue && !d.keepsRemedy {
		d.Remedy = slices.Insert(d.Remedy, 0, "Read the error in "+last.Place()+".")
	}
}
