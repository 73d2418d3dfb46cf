package knobcheck

import (
	"fmt"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A Review returns warnings about knobs that do not fit each other. It receives the evaluated values of all knobs.
type Review func(a *protocol.Algorithm, knobs map[string]string) []string

// reviews is written only during initialization.
var reviews = map[string]Review{}

// RegisterReview is like [Register], for a family's review.
func RegisterReview(family string, review Review) { reviews[family] = review }

// reviewRun returns the family's warnings about the run that a log header describes.
func reviewRun(f *protocol.Family, h trace.Header) (lines []string) {
	name, s, _ := f.Logged(h)
	a, err := f.Algorithm(name)
	if err != nil || reviews[f.Name] == nil {
		return nil
	}
	for _, text := range reviews[f.Name](a, s.Knobs) {
		lines = append(lines, "warning: "+text)
	}
	return lines
}

// rateReviews is written only during initialization.
var rateReviews = map[string]func(protocol.Setting) []string{}

// RegisterRateReview is like [RegisterReview], for warnings about the rates of a sweep. A single run does not get them.
func RegisterRateReview(family string, review func(protocol.Setting) []string) {
	rateReviews[family] = review
}

func reviewRates(f *protocol.Family, h trace.Header) []string {
	_, s, err := f.Logged(h)
	if err != nil || rateReviews[f.Name] == nil {
		return nil
	}
	return sliceutil.Map(rateReviews[f.Name](s), func(text string) string { return "warning: " + text })
}

// reviewSweep returns, for each algorithm, the warnings about the first setting that has any. It skips the settings
// that are invalid, since Costs reports them.
func reviewSweep(f *protocol.Family, algorithms []string, settings []protocol.Setting,
	review func(*protocol.Family, trace.Header) []string) (lines []string) {
	for _, algorithm := range algorithms {
		var first []string
		more := 0
		for _, setting := range settings {
			config, err := f.Config(algorithm, setting)
			if err != nil {
				continue
			}
			warnings := review(f, config.Header)
			if first == nil {
				first = warnings
			} else if warnings != nil {
				more++
			}
		}
		where := algorithm
		if more > 0 {
			where += ", with warnings about " + textutil.Count(more, "more row")
		}
		for _, text := range first {
			lines = append(lines, fmt.Sprintf("%s (%s)", text, where))
		}
	}
	return lines
}
