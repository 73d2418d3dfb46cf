package measure

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

const ms = time.Millisecond

// scripted is a clock whose sleeps return late by the next entry of a list, and in time once the list is used up.
type scripted struct {
	at   time.Time
	late []time.Duration
}

func (s *scripted) now() time.Time { return s.at }

func (s *scripted) sleep(d time.Duration) {
	if len(s.late) > 0 {
		d, s.late = d+s.late[0], s.late[1:]
	}
	s.at = s.at.Add(d)
}

func TestExactlyTheLateReturnsAreWrittenAndReadBack(t *testing.T) {
	c := &scripted{late: []time.Duration{0, ms - 1000, ms, 0, 5 * ms}}
	r := record(t.Context(), Settings{Duration: 20 * ms, Interval: ms, Threshold: ms}, c.now, c.sleep)
	if want := []Pause{{4*ms - 1000, ms}, {7*ms - 1000, 5 * ms}}; !slices.Equal(r.Pauses, want) || r.elapsed != 21*ms-1000 {
		t.Errorf("got %v in %v, want %v", r.Pauses, r.elapsed, want)
	}
	var text strings.Builder
	if err := r.WriteCSV(&text); err != nil {
		t.Fatal(err)
	}
	_, rows, _ := strings.Cut(text.String(), "pause_ms,start_ms\n1.000,")
	if !strings.Contains(rows, "\n5.000,") || !strings.Contains(text.String(), "# recorded: 15ms\n") {
		t.Errorf("got\n%s", &text)
	}
}

func TestInterruptionKeepsThePausesAndProgressIsNone(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	c := &scripted{late: []time.Duration{2 * ms}}
	slow := func(done, _ int) {
		if c.sleep(50 * ms); done == 2 {
			cancel()
		}
	}
	r := record(ctx, Settings{Duration: time.Hour, Interval: ms, Threshold: ms, Progress: slow}, c.now, c.sleep)
	if want := "pauses of 1ms or more in 2.05s: 1, the longest 2ms"; r.String() != want {
		t.Errorf("got %v, want %s", r, want)
	}
}

func TestMemoryIsBounded(t *testing.T) {
	var c scripted
	r := record(t.Context(), Settings{Duration: time.Hour, Interval: ms, Threshold: ms}, c.now, func(d time.Duration) { c.sleep(2 * d) })
	if len(r.Pauses) != maxPauses || r.running != maxPauses*ms || !strings.Contains(r.String(), "raise the threshold") {
		t.Errorf("got %v", r)
	}
}

func ExamplePauses() {
	r, err := Pauses(context.Background(), Settings{Duration: 5 * time.Millisecond, Interval: time.Millisecond, Threshold: time.Hour})
	fmt.Println(len(r.Pauses), err)
	// Output: 0 <nil>
}
