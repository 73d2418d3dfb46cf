package nb

import (
	"strings"
	"testing"
	"time"
)

// manualProgress returns a progress whose clock is *now and whose timer never fires.
func manualProgress(now *time.Time) *progress {
	return &progress{label: "trials", id: "p", now: func() time.Time { return *now },
		after: func(time.Duration, func()) *time.Timer { return nil }}
}

func TestProgressAppearsOnlyForSlowWork(t *testing.T) {
	f := &fake{}
	at(t, f)
	now := time.Unix(0, 0)
	p := manualProgress(&now)
	var fire func()
	p.after = func(_ time.Duration, call func()) *time.Timer {
		fire = call
		return nil
	}
	p.tell(0, 2)
	now = now.Add(progressDelay / 2)
	p.tell(1, 2)
	p.flush()
	p.tell(2, 2)
	now = now.Add(progressDelay)
	fire()
	p.tell(0, 3)
	if len(f.shown) != 0 {
		t.Fatalf("quick work shows %v", f.shown)
	}
	now = now.Add(progressDelay)
	fire()
	if len(f.shown) != 1 || f.last() != "trials: 0 of 3" {
		t.Errorf("a slow first step shows %v, want one bar", f.shown)
	}
}

func TestProgressIsRenewedDuringALongStep(t *testing.T) {
	f := &fake{}
	at(t, f)
	now := time.Unix(0, 0)
	p := manualProgress(&now)
	var timers []func()
	p.after = func(_ time.Duration, call func()) *time.Timer {
		timers = append(timers, call)
		return nil
	}
	p.tell(0, 2)
	const seconds = 30
	for i := range seconds {
		now = now.Add(time.Second)
		timers[i]()
	}
	if len(f.shown) != seconds {
		t.Errorf("%d updates in %d s, want one a second", len(f.shown), seconds)
	}
	p.tell(2, 2)
	timers[seconds]()
	if f.last() != "" || len(timers) != seconds+1 {
		t.Errorf("after the work, the bar is %q, and there were %d timers", f.last(), len(timers))
	}
}

func TestProgressIsToldTenTimesASecondAtMost(t *testing.T) {
	f := &fake{}
	at(t, f)
	now := time.Unix(0, 0)
	p := manualProgress(&now)
	const total = 5000
	for done := 1; done < total; done++ {
		now = now.Add(time.Millisecond)
		p.tell(done, total)
	}
	if most := int((total*time.Millisecond-progressDelay)/every) + 1; len(f.shown) > most || len(f.shown) < most-2 {
		t.Errorf("%d updates in 5 s, want about %d and no more", len(f.shown), most)
	}
	for _, id := range f.ids {
		if id != "p" {
			t.Fatalf("an update has the id %q: it would be an output of its own", id)
		}
	}
	if text := f.shown[len(f.shown)/2].data[plainText].(string); !strings.Contains(text, " left") {
		t.Errorf("half-way it says %q, and not how long it will take", text)
	}
	running.all = append(running.all, p)
	stopProgress()
	p.flush()
	if text := f.last(); text != "trials: 4999 of 5000" {
		t.Errorf("after an interruption the last state is %q", text)
	}
	p.tell(total, total)
	if text := f.last(); text != "" {
		t.Errorf("the last state is %q, want the bar removed", text)
	}
	before := len(f.shown)
	p.flush()
	if len(f.shown) != before {
		t.Error("a state that was shown is shown again")
	}
}

func (f *fake) last() string { return f.shown[len(f.shown)-1].data[plainText].(string) }

func TestProgressIsFlushedBeforeWhatFollows(t *testing.T) {
	f := &fake{}
	at(t, f)
	t.Cleanup(func() { running.all = nil })
	tell := Progress("trials")
	now := time.Unix(0, 0)
	p, manual := running.all[len(running.all)-1], manualProgress(&now)
	p.now, p.after = manual.now, manual.after
	tell(0, 10)
	now = now.Add(progressDelay)
	tell(1, 10)
	tell(2, 10) // too soon to be shown
	Say("after")
	if len(f.shown) != 3 || f.shown[1].data[plainText] == f.shown[0].data[plainText] || f.last() != "after" {
		t.Errorf("shown were %d outputs, the last %q; want the second state before the sentence", len(f.shown), f.last())
	}
}

func TestProgressOutsideANotebookIsSilent(t *testing.T) {
	t.Chdir(t.TempDir())
	at(t, newPlace())
	Progress("trials")(1, 1)
	if out.(*folder).count != 0 {
		t.Error("a file was written")
	}
}
