package leaders

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/display"
)

// errorMarks returns phrases and words of which every line that [findError] accepts has one, so that no error is passed
// over in a large file.
func errorMarks() (phrases, words []string) {
	for _, level := range slices.Sorted(maps.Keys(isErrorLevel)) {
		if isErrorLevel[level] {
			words = append(words, level)
		}
	}
	phrases = []string{"exception"}
	// klog's level is one letter before the date, and a phrase must be literal.
	const leapYear = 2000
	for date := time.Date(leapYear, 1, 1, 0, 0, 0, 0, time.UTC); date.Year() == leapYear; date = date.Add(day) {
		monthAndDay := date.Format("0102 ")
		phrases = append(phrases, "E"+monthAndDay, "F"+monthAndDay)
	}
	return phrases, words
}

// isErrorLevel has the levels of loggers.
var isErrorLevel = map[string]bool{"trace": false, "debug": false, "info": false, "notice": false, "warn": false,
	"warning": false, "error": true, "severe": true, "critical": true, "fatal": true, "panic": true}

// findError reports whether a line has the level of an error, or has no level and names an exception. Start is a
// position in its message.
func findError(raw string, text *plainText) (start int, ok bool) {
	if klogProcess(raw) != "" {
		return strings.Index(text.text, "] ") + len("] "), raw[0] == 'E' || raw[0] == 'F'
	}
	for _, key := range []string{"level=", "levelname=", "severity="} {
		if i := text.index(key); i >= 0 {
			level, _, _ := strings.Cut(text.lower[i+len(key):], " ")
			if isError, isLevel := isErrorLevel[level]; isLevel {
				return 0, isError
			}
		}
	}
	const longestHeader = 100
	for word := range strings.SplitSeq(text.text[:min(len(text.text), longestHeader)], " ") {
		level := strings.ToLower(strings.Trim(word, "[]:"))
		// Capitals, punctuation or a tab set a level apart from prose.
		if isError, isLevel := isErrorLevel[level]; isLevel && (word != level || strings.Contains(raw, word+"\t")) {
			return start, isError
		}
		start += len(word) + 1
	}
	return 0, strings.Contains(raw, "Exception") || strings.Contains(raw, "Error: ")
}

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
	isStackFrame := strings.HasPrefix(raw, "  ") || strings.HasPrefix(raw, "\t")
	if r != "" || isStackFrame {
		return x, false
	}
	start, isError := findError(raw, text)
	if !isError {
		return x, false
	}
	quote := strings.Clone(display.Cut(text.text, 4*longestQuote))
	x = exhibit{writer: e.writer, number: e.number, inner: f.inner, outer: f.outer, nearRole: true,
		sign: sign{kind: errorSign, text: quote, start: min(start, len(quote))}}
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
