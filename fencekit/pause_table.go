package fencekit

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/internal/input/duration"
	"fence/internal/input/filename"
)

// Recorded reads a recording of pauses and returns its [PauseTable]. The path is a file name, or has the syntax of the
// pause parameter: file(pauses.csv) or file(pauses.csv,pause_ms). The caption gives the number of pauses and their
// rate. If the file does not exist, the error gives the path that was tried.
func Recorded(path string) (frame.Frame, error) {
	r, err := recordings.Load(path, openFile, 0)
	if err != nil {
		return frame.Frame{}, pkg.Errorf("recording: %w", err)
	}
	caption := fmt.Sprintf("%s pauses of %s", grouped(len(r.Durations)), filename.Recorded(r.Name))
	if rate := r.Rate(); rate > 0 {
		caption += fmt.Sprintf(", %.4g per second of running time", rate)
	} else {
		caption += ", which does not say how long the recording lasted"
	}
	return PauseTable(r).WithCaption(strings.TrimSuffix(caption+"; "+r.Remark, "; ")), nil
}

// PauseTable returns a row for each pause of a recording, with the column pause_ms. If the recording has them, the
// columns time or time_s, and host follow.
func PauseTable(r dist.Source) frame.Frame {
	lengths := frame.ColumnOf("pause_ms", r.Durations, func(d time.Duration) float64 { return milliseconds(float64(d)) })
	columns := []frame.Column{lengths.WithMeta(frame.Meta{Unit: "ms", Meaning: "how long a thread was stopped"})}
	const longestUptime, began = 10 * duration.Year, "when the pause began"
	if len(r.Starts) > 0 && slices.Min(r.Starts) > longestUptime {
		layout := dateLayout(r.Starts)
		date := func(at time.Duration) string { return time.Unix(0, int64(at)).UTC().Format(layout) }
		columns = append(columns, frame.ColumnOf("time", r.Starts, date).WithMeta(frame.Meta{Meaning: began}))
	} else if r.Starts != nil {
		seconds := frame.ColumnOf("time_s", r.Starts, func(at time.Duration) float64 { return float64(at) / 1e9 })
		columns = append(columns, seconds.WithMeta(frame.Meta{Unit: "s", Meaning: began}))
	}
	if r.Hosts != nil {
		columns = append(columns, frame.Strings("host", r.Hosts))
	}
	return frame.Must(frame.New(columns...))
}

// dateLayout returns a layout with as many digits as the times need: milliseconds, microseconds or nanoseconds.
func dateLayout(times []time.Duration) string {
	fraction := ".000"
	for _, unit := range []time.Duration{time.Millisecond, time.Microsecond} {
		if slices.ContainsFunc(times, func(at time.Duration) bool { return at%unit != 0 }) {
			fraction += "000"
		}
	}
	return "2006-01-02T15:04:05" + fraction + "Z"
}
