// Package measure records scheduling pauses on the local machine.
//
// A process that holds a lease can be stopped at any point without noticing, for example by another process on the same
// core or by the suspension of its virtual machine. How often and for how long depends on the machine and its load, so
// a recording is a better basis for choosing a lease than a guess.
//
// [Pauses] makes such a recording with the method of jHiccup: one thread repeatedly sleeps for a short time, and
// records how late it wakes up.
//
// The method has limits. Schedulers often wake a sleeping thread ahead of threads that have used up their time slice,
// so a busy thread may be stopped more often than this one. Each pause includes the timer's own latency. Two pauses
// within one sleep are recorded as one. On most systems the monotonic clock stops while the machine is asleep.
package measure

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"strings"
	"time"

	"fence/internal/sliceutil"
)

// maxPauses bounds the memory of a recording. A day of one pause every tenth of a second stays below it.
const maxPauses = 1_000_000

// Settings configures [Pauses].
type Settings struct {
	Duration  time.Duration         // how long to record
	Interval  time.Duration         // the sleep asked for
	Threshold time.Duration         // the shortest delay that is a pause
	Load      string                // one line on what else the machine is doing
	Progress  func(done, total int) // if not nil, is told the seconds
}

func (s Settings) validate() error {
	var errs []error
	if s.Interval <= 0 {
		errs = append(errs, fmt.Errorf("interval = %v: must be above 0", s.Interval))
	}
	if s.Duration < s.Interval {
		errs = append(errs, fmt.Errorf("duration = %v: must be at least the interval, %v", s.Duration, s.Interval))
	}
	if s.Threshold <= 0 {
		errs = append(errs, fmt.Errorf("threshold = %v: must be above 0", s.Threshold))
	}
	if strings.ContainsAny(s.Load, "\r\n") {
		errs = append(errs, fmt.Errorf("load = %.60q: must be one line", s.Load))
	}
	return errors.Join(errs...)
}

// A Pause is one late return from a sleep.
type Pause struct {
	start  time.Duration // when the sleep should have returned, since the recording began
	length time.Duration // how much later it did
}

// Recording is the result of [Pauses].
type Recording struct {
	Pauses  []Pause
	elapsed time.Duration
	running time.Duration // what of it was no pause: a rate of pauses is counted against this

	settings Settings
	began    time.Time
}

// Pauses records until the duration has passed, ctx ends or a million pauses are found, and returns what it has. Only wrong settings
// are an error.
func Pauses(ctx context.Context, s Settings) (Recording, error) {
	if err := s.validate(); err != nil {
		return Recording{}, err
	}
	timer := time.NewTimer(0) // one for all sleeps: garbage would cause pauses of its own
	defer timer.Stop()
	return record(ctx, s, time.Now, func(d time.Duration) {
		timer.Reset(d)
		select {
		case <-timer.C:
		case <-ctx.Done():
		}
	}), nil
}

func record(ctx context.Context, s Settings, now func() time.Time, sleep func(time.Duration)) Recording {
	r := Recording{settings: s, began: now()}
	var paused time.Duration
	for told := -1; r.elapsed < s.Duration && ctx.Err() == nil && len(r.Pauses) < maxPauses; {
		due := r.elapsed + s.Interval
		sleep(s.Interval)
		r.elapsed = now().Sub(r.began)
		if late := r.elapsed - due; late >= s.Threshold {
			r.Pauses, paused = append(r.Pauses, Pause{due, late}), paused+late
		}
		if done := int(min(r.elapsed, s.Duration).Seconds()); done > told && s.Progress != nil {
			s.Progress(done, int(s.Duration.Seconds()))
			told, r.elapsed = done, now().Sub(r.began) // a slow terminal is no pause of the machine
		}
	}
	r.running = r.elapsed - paused
	return r
}

// String returns a summary of the recording in one line.
func (r Recording) String() string {
	text := fmt.Sprintf("pauses of %v or more in %v: %d", r.settings.Threshold, r.elapsed.Round(time.Millisecond), len(r.Pauses))
	longest := sliceutil.MaxOf(r.Pauses, func(p Pause) time.Duration { return p.length })
	switch len(r.Pauses) {
	case 0:
		return text + "; record for longer, under load, or with a lower threshold"
	case maxPauses:
		text += " (the limit for one recording; raise the threshold to record for longer)"
	}
	return fmt.Sprintf("%s, the longest %v", text, longest.Round(time.Microsecond))
}

// WriteCSV writes the table that file(…) reads, after comments that describe the recording.
func (r Recording) WriteCSV(w io.Writer) error {
	b, s := bufio.NewWriter(w), r.settings
	fmt.Fprintln(b, "# Scheduling pauses: how much later than asked a short sleep returned (a hiccup loop, as jHiccup has it).")
	fmt.Fprintf(b, "# method: sleep %v, read the monotonic clock, write down what is late by %v or more\n", s.Interval, s.Threshold)
	fmt.Fprintf(b, "# machine: %d cores, %s/%s, %s\n", runtime.NumCPU(), runtime.GOOS, runtime.GOARCH, runtime.Version())
	fmt.Fprintf(b, "# date: %s\n", r.began.UTC().Format(time.DateOnly))
	fmt.Fprintf(b, "# load: %s\n", s.Load)
	fmt.Fprintf(b, "# elapsed: %v\n", r.elapsed.Round(time.Millisecond))
	fmt.Fprintf(b, "# recorded: %v\n", max(r.running.Round(time.Millisecond), time.Millisecond))
	fmt.Fprintf(b, "# threshold: %v\n", s.Threshold)
	fmt.Fprintln(b, "pause_ms,start_ms")
	for _, p := range r.Pauses {
		fmt.Fprintf(b, "%.3f,%.3f\n", p.length.Seconds()*1e3, p.start.Seconds()*1e3)
	}
	return b.Flush()
}
