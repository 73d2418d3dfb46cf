package fencekit

import (
	"fmt"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/recordings"
)

// Recorded reads a recording of pauses and returns it as a frame with the column pause_ms, a row a pause in the order of the
// file. It takes what the parameter pause does, file(pauses.csv) or file(pauses.csv,pause_ms), or the name of the file
// alone. The caption says how many there are and at which rate they came. The error for a file that is not there says where
// it was looked for.
func Recorded(path string) (frame.Frame, error) {
	r, remarks, err := recordings.Load(path, openFile, 0)
	if err != nil {
		return frame.Frame{}, pkg.Errorf("recording: %w", err)
	}
	column := frame.ColumnOf("pause_ms", r.Durations, func(d time.Duration) float64 { return milliseconds(float64(d)) })
	f := frame.Must(frame.New(column.WithMeta(frame.Meta{Unit: "ms", Meaning: "how long a thread was stopped"})))
	caption := fmt.Sprintf("%s pauses of %s", grouped(len(r.Durations)), r.Name)
	if rate := r.Rate(); rate > 0 {
		caption += fmt.Sprintf(", %.4g in a second of running time", rate)
	} else {
		caption += ", which does not say over which time it was recorded"
	}
	return f.WithCaption(strings.Join(append([]string{caption}, remarks...), "; ")), nil
}

// Remarks says what was assumed in reading the recordings that the parameter draws from.
func (a Parameter) Remarks(p *lease.Params) []string {
	if a.law == nil {
		return nil
	}
	return a.law(p).Remarks()
}

// RateOf returns how often recorded pauses come, as "pause-rate = 0.02", and which rate that is: the recorded, given or
// published one. Both are empty where pauses are not recorded.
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

// Unrated says which rate stays in force where recorded pauses bring none along, and what would give them one. It is empty
// where they do.
func Unrated(p *lease.Params) string {
	rate, which := RateOf(p)
	switch {
	case which == "" || p.Pause.Rate() > 0:
		return ""
	case strings.HasPrefix(p.Pause.String(), "file("):
		return fmt.Sprintf("%s stays in force: %v does not say over which time it was recorded; a line such as "+
			"\"# recorded: 600s\" in it, or the parameter pause-rate, gives pauses a rate", rate, p.Pause)
	}
	return rate + " stays in force: a recording inside a mixture brings no rate along; the parameter pause-rate gives pauses one"
}
