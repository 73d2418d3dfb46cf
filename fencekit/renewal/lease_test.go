package renewal

import (
	"math"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

func preset(t testing.TB, name string) Lease {
	for _, p := range Presets() {
		if p.Name == name {
			return p.Lease
		}
	}
	t.Fatalf("no preset %q", name)
	return Lease{}
}

// The chances that client-go itself lost its lease with, in 40,000 runs a pause.
func TestCurveOfClientGo(t *testing.T) {
	l := preset(t, "kubernetes")
	c := l.Curve(samples)
	for _, w := range []struct {
		pause time.Duration
		lost  float64
	}{{12400, 0}, {14200, 0.028}, {15100, 0.139}, {16000, 0.362}, {17300, 0.729}, {21000, 1}} {
		if got := c.Loses(w.pause * time.Millisecond); math.Abs(got-w.lost) > 0.006 {
			t.Errorf("a pause of %d ms: got %.3f, want %.3f", w.pause, got, w.lost)
		}
	}
}

// relationsOf returns the promises of a lease as lines.
func relationsOf(l *Lease) []string {
	return sliceutil.Map(l.Promises(), func(row []string) string { return strings.Join(row, ": ") })
}

// The figures that library-go's source gives for its settings, and the wait for the release, which it omits.
func TestRelationsOfOpenShift(t *testing.T) {
	l := preset(t, "openshift")
	text := strings.Join(relationsOf(&l), "\n")
	for _, want := range []string{"ReleaseOnCancel 107 s = 240 s", "an outage of 104 s", "= 163 s: a takeover",
		"26 s after a release"} {
		if !strings.Contains(text, want) {
			t.Errorf("got\n%s\nwant it to say %q", text, want)
		}
	}
}

func TestPresetsAreValid(t *testing.T) {
	for _, p := range Presets() {
		if err := p.Validate(); err != nil || len(p.Promises()) == 0 || !strings.HasPrefix(p.Source, "https://") {
			t.Errorf("%s: %v", p.Name, err)
		}
		c := p.Curve(2000)
		if c[0] <= 0 || c[0] > p.Lasts+p.Delay || c[len(c)-1] > 3*(p.Lasts+p.Delay) {
			t.Errorf("%s, a lease of %v: lost by pauses from %v to %v", p.Name, p.Lasts, c[0], c[len(c)-1])
		}
	}
}

func TestWrongSettings(t *testing.T) {
	const s = time.Second
	for want, change := range map[string]func(*Lease){
		"retry = 20s: must be below lease = 15s": func(l *Lease) { l.Retry = 20 * s },

		"lease = 15s: must be above deadline = 16s": func(l *Lease) { l.Deadline = 16 * s },

		"lease = 15s: must be above deadline = 15s; there is no margin at all":       func(l *Lease) { l.Deadline = 15 * s },
		"deadline = 2s: must be above 2.4s":                                          func(l *Lease) { l.Deadline = 2 * s },
		"replicas = 0: must be within [1, 1000]":                                     func(l *Lease) { l.Replicas = 0 },
		"lock-delay = -1s: must be 0 or more":                                        func(l *Lease) { l.Delay = -s },
		"request-timeout + retry = 14s + 5s + 1s = 20s; there is no margin at all":   func(l *Lease) { l.Lasts, l.Deadline, l.Timeout, l.Retry = 20*s, 14*s, 5*s, s },
		"retry = 0s: must be above 0, or section must say how long the lock is held": func(l *Lease) { l.Retry, l.Deadline, l.Look = 0, 0, dist.Must(dist.Constant(s)) },
		"section = 9s: must be below 7.918s, the time for which a lease of 8s is": func(l *Lease) {
			*l = preset(t,
				"redlock")
			l.Section = 9 * s
		},
		"deadline = 3s: must be 0s when retry = 0s": func(l *Lease) {
			*l = preset(t,
				"redlock")
			l.Deadline = 3 * s
		},
		"look = 0s: must be a time above 0":                                          func(l *Lease) { l.Retry = 0 },
		"lease = 1h0m0s: must be above deadline = 1h0m0s; there is no margin at all": func(l *Lease) { l.Lasts, l.Deadline = time.Hour, time.Hour },
	} {
		l := preset(t, "kubernetes")
		change(&l)
		if err := l.Validate(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want it to say %q", err, want)
		}
	}
	l := preset(t, "dynamodb")
	l.Lasts, l.Retry = 10*s, 10*s/3
	if got := relationsOf(&l)[0]; !strings.HasSuffix(got, ": 1 renewal in a row may fail") {
		t.Errorf("got %s", got)
	}
	l = preset(t, "kubernetes")
	if l.Lasts, l.Deadline, l.Timeout, l.Retry = 20*s, 10*s, 5*s, s; l.Validate() != nil {
		t.Errorf("with a deadline of 10 s: got %v", l.Validate())
	}
}

func TestAdviceWithoutALongPause(t *testing.T) {
	testenv.Slow(t)
	r := recording(t, "../../data/pauses.csv")
	a, err := Advise(ask(preset(t, "kubernetes"), r))
	if err != nil {
		t.Fatal(err)
	}
	if a.Deciding != 0 || a.Options[0].Stale.Estimate != 0 || math.Abs(a.Options[0].Stale.High*a.Over.Seconds()/Year.Seconds()-3) > 1e-9 {
		t.Errorf("got %+v", a.Options[0])
	}
	q := ask(preset(t, "kubernetes"), r)
	q.WriteEvery = time.Hour // which a pause of an hour would make late as surely
	if rare, err := Advise(q); err != nil || rare.Options[0].Stale.High != a.Options[0].Stale.High {
		t.Errorf("with rare writes: got %+v, %v", rare.Options[0], err)
	}
	for _, want := range []string{"cannot show whether a lease of 15 s", "Three months with no such pause",
		"three years"} {
		if !strings.Contains(a.Sentence(), want) {
			t.Errorf("got %q, want it to say %q", a.Sentence(), want)
		}
	}
}

// Processes that were never stopped are a recording too.
func TestAdviceWithoutAnyPause(t *testing.T) {
	testenv.Slow(t)
	a, err := Advise(ask(preset(t, "kubernetes"), dist.Recording{Name: "a.log", Recorded: 90 * 24 * time.Hour}))
	const summary = "The recording shows no pause in 90 days. The lease is at risk from pauses of 13 s or longer."
	if err != nil || !strings.HasPrefix(a.Summary(), summary) {
		t.Fatalf("got %v, %v", a, err)
	}
	if _, err := a.ByLength(); err != nil {
		t.Error(err)
	}
	for days, want := range map[time.Duration]string{
		90:      "every 30 days. A recording of three years with no such pause would lower that limit to once a year.",
		4 * 365: "every 16 months.",
	} {
		a, err := Advise(ask(preset(t, "kubernetes"), dist.Recording{Recorded: days * 24 * time.Hour}))
		if err != nil || !strings.HasSuffix(a.Sentence(), want) {
			t.Errorf("after %d days: got %v, %v, want %q", days, a.Sentence(), err, want)
		}
	}
}

func TestWrongQuestions(t *testing.T) {
	const s = time.Second
	few := func(recorded time.Duration) dist.Recording {
		return dist.Recording{Name: "a.csv", Durations: []time.Duration{20 * s, 30 * s}, Recorded: recorded}
	}
	for want, change := range map[string]func(*Question){
		`pauses = "a.csv": does not say how long the recording lasted`: func(q *Question) { q.Recordings = []dist.Recording{few(0)} },
		`pauses = "a.csv": ` +
			`50s of pauses exceed ` +
			`recorded = 10s`: func(q *Question) { q.Recordings = []dist.Recording{few(10 * s)} },
		"pauses: no recording":                                                 func(q *Question) { q.Recordings = nil },
		"write-every = 0s: must be above 0":                                    func(q *Question) { q.WriteEvery = 0 },
		"write-takes = 2s: must be within [0s, 1s]":                            func(q *Question) { q.WriteTakes = 2 * s },
		"margin = 15s: must be at least 0s and below lease = 15s":              func(q *Question) { q.Margin = 15 * s },
		"with the lease to try: renewal: retry = 2s: must be below lease = 1s": func(q *Question) { q.Longer = s },
	} {
		q := ask(preset(t, "kubernetes"), few(time.Hour))
		change(&q)
		if _, err := Advise(q); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want it to say %q", err, want)
		}
	}
}

// exactly returns a preset for the modelled client alone.
func exactly(t *testing.T, name string) Lease {
	l := preset(t, name)
	for _, v := range l.rules().variants {
		if err := l.RuleOut(v.option()); err != nil {
			t.Fatal(err)
		}
	}
	return l
}
