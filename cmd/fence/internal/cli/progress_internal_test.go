package cli

import (
	"bytes"
	"strings"
	"testing"
	"time"
)

func TestMeter(t *testing.T) {
	var b bytes.Buffer
	at := time.Unix(0, 0)
	m := &meter{w: &b, now: func() time.Time { return at }, start: at, what: "trials"}
	step := func(d time.Duration, done int) string {
		b.Reset()
		at = at.Add(d)
		m.report(done, 1000)
		return b.String()
	}
	for i, c := range []struct {
		after time.Duration
		done  int
		want  string
	}{
		{500 * time.Millisecond, 10, ""}, // nothing within the first second
		{500 * time.Millisecond, 0, ""},  // nothing is known yet
		{time.Second, 200, "\r200 of 1,000 trials, 8s left"},
		{100 * time.Millisecond, 210, ""}, // not more than five times a second
		{1900 * time.Millisecond, 800, "\r800 of 1,000 trials, 1s left"},
		{time.Second, 1000, "\r1,000 of 1,000 trials, 0s left"},
	} {
		if got := step(c.after, c.done); got != c.want {
			t.Errorf("report %d: got %q, want %q", i, got, c.want)
		}
	}
	m.what = pageByPage
	if got, want := step(time.Second, 500), "\rpage 500 of 1,000, 6s left"; strings.TrimRight(got, " ") != want {
		t.Errorf("pages: got %q, want %q", got, want)
	}
	m.width, m.what = len("1,000 of 1,000 trials, 0s left"), "trials"
	b.Reset()
	m.wipe()
	m.wipe()
	if got, want := b.String(), "\r"+strings.Repeat(" ", len("1,000 of 1,000 trials, 0s left"))+"\r"; got != want {
		t.Errorf("wipe: got %q, want %q", got, want)
	}
	if (&App{Stderr: &b}).Progress("trials") != nil {
		t.Error("progress where standard error is not a terminal")
	}
}

// TrialsRunning is exported for the tests that run whole commands.
func (a *App) TrialsRunning() bool { return a.running.Load() }
