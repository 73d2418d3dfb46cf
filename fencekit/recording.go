package fencekit

import (
	"fmt"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/recordings"
	"fence/internal/input/filename"
)

// Recorded reads a recording of pauses and returns a frame with the column pause_ms and one row per pause, in file
// order. The path is a file name, or has the syntax of the pause parameter: file(pauses.csv) or
// file(pauses.csv,pause_ms). The caption gives the number of pauses and their rate. If the file does not exist, the
// error gives the path that was tried.
func Recorded(path string) (frame.Frame, error) {
	r, remarks, err := recordings.Load(path, openFile, 0)
	if err != nil {
		return frame.Frame{}, pkg.Errorf("recording: %w", err)
	}
	column := frame.ColumnOf("pause_ms", r.Durations, func(d time.Duration) float64 { return milliseconds(float64(d)) })
	f := frame.Must(frame.New(column.WithMeta(frame.Meta{Unit: "ms", Meaning: "how long a thread was stopped"})))
	caption := fmt.Sprintf("%s pauses of %s", grouped(len(r.Durations)), filename.Recorded(r.Name))
	if rate := r.Rate(); rate > 0 {
		caption += fmt.Sprintf(", %.4g per second of running time", rate)
	} else {
		caption += ", which does not say how long the recording lasted"
	}
	return f.WithCaption(strings.Join(append([]string{caption}, remarks...), "; ")), nil
}

// Remarks returns the assumptions that were made while reading the recordings that the parameter uses in p.
func (a Parameter) Remarks(p *lease.Params) []string {
	if a.law == nil {
		return nil
	}
	return a.law(p).Remarks()
}

// RateOf describes how often pauses occur when their lengths come from a recording. rate is the setting in effect, such
// as "pause-rate = 0.02", and which is its origin: "recorded", "given" or "published". Both are empty if p.Pause uses
// no recording.
func RateOf(p *lease.Params) (rate, which string) {
	rate, which = fmt.Sprintf("pause-rate = %.4g", p.PauseRate), "given"
	switch {
	case p.Pause.Recordings() == nil:
		return "", ""
	case p.PauseRate > 0 && p.PauseRate == p.Pause.Rate():
		which = "recorded"
	case p.PauseRate == 0:
		rate = fmt.Sprintf("pause-p = %v", p.PauseP)
		if p.PauseP == lease.Default().PauseP {
			which = "published"
		}
	}
	return rate, which
}

// rateForCaption is like [RateOf], but calls the default rate "default", because the essay published no parameters.
func rateForCaption(p *lease.Params) (rate, which string) {
	rate, which = RateOf(p)
	if which == "published" {
		which = "default"
	}
	return rate, which
}

// Unrated returns a warning if p.Pause uses a recording that does not provide a pause rate. The warning names the rate
// that is used instead and explains how to supply one. Otherwise Unrated returns "".
func Unrated(p *lease.Params) string {
	rate, which := RateOf(p)
	switch {
	case which == "" || p.Pause.Rate() > 0:
		return ""
	case strings.HasPrefix(p.Pause.String(), "file("):
		return fmt.Sprintf("%s still applies: %v does not say how long the recording lasted; "+
			"add a line such as \"# recorded: 600s\" to it, or set the parameter pause-rate", rate, p.Pause)
	}
	return rate + " still applies: a recording inside a mixture does not set the pause rate; " +
		"use the parameter pause-rate"
}
