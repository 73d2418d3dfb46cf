package picker

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/nb"
	"fence/fencekit/study"
)

// In seed 296 a margin of a quarter second saves the write that destroys, and one of a second costs seven good ones. In seed 289 no margin
// up to 2.5 s saves it.
func TestLanesCountWhatWasLost(t *testing.T) {
	for _, c := range []struct {
		seed   uint64
		margin time.Duration
		want   string
	}{
		{296, 0, "destroyed 1 time, and the check aborts 0 good writes"},
		{296, 250 * time.Millisecond, "destroyed 0 times, and the check aborts 2 good writes"},
		{296, time.Second, "destroyed 0 times, and the check aborts 7 good writes"},
		{289, 0, "destroyed 1 time,"},
		{289, time.Second, "destroyed 1 time,"},
		{289, 2500 * time.Millisecond, "destroyed 1 time,"},
	} {
		e := fencekit.New()
		e.Params.Margin = c.margin
		if title, _, _ := Lanes(e, c.seed, lease.Check).Words(); !strings.Contains(title, c.want) {
			t.Errorf("seed %d, margin %v: got %q, want %q", c.seed, c.margin, title, c.want)
		}
	}
	e := fencekit.New()
	e.Params.EarlyRelease = true // the check then changes who gets the lock, and when
	if title, _, _ := Lanes(e, 36, lease.Check).Words(); !strings.Contains(title, "aborts 0 good") {
		t.Errorf("early release: got %q", title)
	}
}

// The window is that of the late write, also where a margin prevents it and where nothing is written any more.
func TestLateWriteStaysInItsWindow(t *testing.T) {
	for seed, want := range map[uint64]string{296: "The timeline from 8.988 s to 15.143 s",
		289: "The timeline from 15.411 s to 33.729 s"} {
		for _, margin := range []time.Duration{0, 250 * time.Millisecond, 2500 * time.Millisecond} {
			e := fencekit.New()
			e.Params.Margin = margin
			if _, _, alt := late(e, seed, lease.Check).Words(); !strings.Contains(alt, want) {
				t.Errorf("seed %d, margin %v: got %q, want %q", seed, margin, alt, want)
			}
		}
	}
}

func TestControlsSetParameters(t *testing.T) {
	e := fencekit.New()
	e.Trials = 5
	nb.Interact(func(in nb.Values) []any {
		drawn := drawLease(e, in)
		caption := drawn[1].(study.Table).Frame().Caption()
		if want := "lease 5s, margin 250ms"; !strings.Contains(caption, want) {
			t.Errorf("got %q, want %q in it", caption, want)
		}
		return nil
	}, nb.DurationSlider("margin", 0, time.Second, 50*time.Millisecond, 250*time.Millisecond), nb.Selector("lease", "5s"),
		nb.Selector("posture", "fencing"), nb.Selector("seed", "7"))
}

func TestAControlMayGiveHalfOfAFault(t *testing.T) {
	for _, c := range []struct{ control, value, assumed string }{
		{"pause-p", "0.1", "pause uniform(1s,17s)"},
		{"pause-rate", "0.1", "pause uniform(1s,17s)"},
		{"pause", "5s", "pause-p 0.29"},
		{"step", "1s", "step-every exp(18s)"},
	} {
		e := fencekit.New()
		e.Trials = 5
		if c.control == "step" { // steps alone make no write late
			nb.Check(e.Set("sources", "all"))
		}
		caption := ""
		nb.Interact(func(in nb.Values) []any {
			caption = drawLease(e, in)[1].(study.Table).Frame().Caption()
			return nil
		}, nb.Selector(c.control, c.value))
		if !strings.Contains(caption, c.assumed) {
			t.Errorf("%s: got %q, want %q in it", c.control, caption, c.assumed)
		}
	}
}

func ExampleRace() {
	title, _, _ := Race(fencekit.New(), lease.Unprotected, lease.Fencing).Words()
	fmt.Println(title)
	// Output:
	// Client 3 wakes up after its lock expired and destroys newer work; a fence prevents it
}

func ExampleBest() {
	lanes, why := Best(fencekit.New(), fencekit.PauseWindow, lease.Check)
	title, _, _ := lanes.Words()
	fmt.Println(title)
	fmt.Println(why)
	// Output:
	// C3 makes an unlocked write, and the store applies it
	// C3 is granted the lock with token 7 at 30.034 s. Its check at 31.651 s passes with 1.383 s of the lease left. It then pauses for 2.756 s, so its write arrives 1.404 s after the lease has ended. The period shown has no other such pause.
}

func TestBestDescribesThePostureThatItDraws(t *testing.T) {
	for posture, want := range map[lease.Posture]string{
		lease.Unprotected: "and destroys the value of C2 (token 19)",
		lease.Check:       "under check, where that example does not occur: the write of C3 with token 18 is aborted.",
		lease.Fencing:     "the write of C3 with token 18 is refused.",
	} {
		lanes, why := Best(fencekit.New(), fencekit.Destroyed, posture)
		agree := strings.Contains(why, "destroys") == strings.Contains(lanes.Title, "destroys")
		if !agree || !strings.Contains(why, want) {
			t.Errorf("%s: the title is %q and the text %q, want %q in the text", posture.Name, lanes.Title, why, want)
		}
	}
}

func TestMessagesHaveEveryStamp(t *testing.T) {
	r := Scenario("three-processes")
	for stamp, want := range map[string]string{"clock": "10ms", "lamport": "2", "pair": "(2, 0)", "vector": "[2,0,0]"} {
		b, _ := r.Order.Find("B")
		if got := Messages(r, stamp).Values(r.Log.Events[b]); got != want {
			t.Errorf("%s of B: got %q, want %q", stamp, got, want)
		}
	}
	if Messages(r, "").Values != nil {
		t.Error("there are values without a stamp")
	}
}
