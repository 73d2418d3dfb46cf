package player

import (
	"slices"
	"strings"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// An outcome is the fate of a race's write under one posture, at the margin From of the dial and above.
type outcome struct {
	From int    `json:"from"`
	Text string `json:"text"`
}

// notWritten is the outcome if the write is not in the picture. With early releases, each margin is another run.
const notWritten = "not written in this picture"

// score records the outcomes under the two postures that were run at margin k. The marks are those of that margin.
func (r *race) score(k int, marks []mark) {
	for fence, posture := range posturesAt(k) {
		text := notWritten
		isVerdict := func(m mark) bool { return m.shape == flag && m.lane == len(r.lanes)-2+fence }
		if i := slices.IndexFunc(marks, isVerdict); i >= 0 {
			text, _, _ = strings.Cut(marks[i].text, "|")
			text = strings.TrimSuffix(text, " here")
		} else if slices.ContainsFunc(r.stories[fence].Aborts, func(a trace.Abort) bool { return a.ID == r.write }) {
			text = "✓ aborted by the check"
		}
		if all := r.outcomes[posture.Name]; all == nil || all[len(all)-1].Text != text {
			r.outcomes[posture.Name] = append(all, outcome{k, text})
		}
	}
}

// scoreOthers records the outcomes under the postures that the table lists and the picture does not draw.
func (r *race) scoreOthers() error {
	for _, posture := range []lease.Posture{lease.Strict, lease.Validated} {
		l, err := r.logUpToEnd(posture, 0)
		if err != nil {
			return err
		}
		text := notWritten
		for _, a := range trace.ReadStory(l).Arrivals {
			switch {
			case a.ID != r.write:
			case a.Fate == trace.Refused:
				text = "✓ refused"
			case a.Live:
				text = "✓ written in time"
			default:
				text = "✗ written without the lock"
			}
		}
		r.outcomes[posture.Name] = []outcome{{off, text}}
	}
	return nil
}
