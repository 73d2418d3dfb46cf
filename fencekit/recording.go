package fencekit

import (
	"errors"
	"fmt"
	"strings"

	"fence/fencekit/lease"
	"fence/internal/input/filename"
)

// Remarks returns the assumptions that were made while reading the recordings that the parameter uses in p.
func (a Parameter) Remarks(p *lease.Params) []string {
	if a.law == nil {
		return nil
	}
	return a.law(p).Remarks()
}

// RateOf describes how often pauses occur when their lengths come from a recording. rate is the setting in effect, such
// as "pause-rate = 0.02", and which is its origin: "recorded" or "given". Both are empty if p.Pause uses no recording.
func RateOf(p *lease.Params) (rate, which string) {
	switch {
	case p.Pause.Recordings() == nil:
		return "", ""
	case p.PauseRate == 0:
		return fmt.Sprintf("pause-p = %v", p.PauseP), "given"
	case p.PauseRate == p.Pause.Rate():
		return fmt.Sprintf("pause-rate = %.4g", p.PauseRate), "recorded"
	}
	return fmt.Sprintf("pause-rate = %.4g", p.PauseRate), "given"
}

// ErrNoRate is the error for recorded pauses of which nothing says how often they come.
var ErrNoRate = errors.New("give pause-p or pause-rate")

// UseRecordedRate sets the rate of pauses to that of their recording, if they come from one. The error is an
// [ErrNoRate].
func UseRecordedRate(p *lease.Params) error {
	text := filename.RecordedIn(p.Pause.String())
	switch recorded := p.Pause.Recordings(); {
	case p.Pause.Rate() > 0:
		p.PauseRate = p.Pause.Rate()
	case recorded == nil:
	case strings.HasPrefix(text, "mix("):
		return fmt.Errorf("pause = %s: a recording inside a mixture does not say how often pauses come; %w", text,
			ErrNoRate)
	default:
		return fmt.Errorf("pause = %s: the file does not say how long the recording lasted, so the rate of pauses is "+
			"unknown; add a line such as \"# recorded: 24h\" to it, or %w", text, ErrNoRate)
	}
	return nil
}
