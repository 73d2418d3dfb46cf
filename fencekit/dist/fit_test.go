package dist

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"
)

// sampleOf returns a recording of n draws, ten seconds apart, each changed by observe.
func sampleOf(truth string, n int, seed uint64, observe func(time.Duration) time.Duration) Source {
	d := Must(Parse(truth))
	stream := NewStream(seed, truth)
	s := Source{Recording: Recording{Name: "a.csv", Recorded: time.Duration(n) * 10 * time.Second}}
	var at time.Duration
	for range n {
		length := observe(d.Draw(&stream))
		s.Durations = append(s.Durations, length)
		s.Starts = append(s.Starts, at)
		at += length + 10*time.Second
	}
	return s
}

func asDrawn(d time.Duration) time.Duration { return d }

func fitOf(s Source) (Dist, error) {
	return Parser{Read: func(string, string) (Source, error) { return s, nil }}.Parse("fit(a.csv)")
}

func TestAFitKeepsTheBodyTheRateAndItsText(t *testing.T) {
	s := sampleOf("pareto(40ms,2.2)", 2500, 1, asDrawn)
	recorded := parseSource(t, s, "file(a.csv)")
	fitted := parseSource(t, s, "fit(a.csv)")
	threshold := fitted.rec.FittedAbove()
	if got := recorded.Tail()(threshold); got != 50.0/2500 {
		t.Errorf("the tail replaces a share of %v, want the 50 longest values", got)
	}
	for _, x := range []time.Duration{0, threshold / 2, threshold} {
		if got, want := fitted.Tail()(x), recorded.Tail()(x); got != want {
			t.Errorf("the tail at %v is %v, want the recorded %v", x, got, want)
		}
	}
	if fitted.Rate() != recorded.Rate() || fitted.Replay().Running() != recorded.Replay().Running() {
		t.Errorf("the rate is %v, want %v", fitted.Rate(), recorded.Rate())
	}
	if fitted.Equal(recorded) || !fitted.Unfitted().Equal(recorded) {
		t.Error("only the unfitted distribution must equal the recording")
	}
	for _, text := range []string{"fit(a.csv)", "fit(a.csv)*2", "mix(0.5:fit(a.csv),0.5:1s)"} {
		if got := parseSource(t, s, text).String(); got != text {
			t.Errorf("%s is written as %s", text, got)
		}
	}
	doubled := parseSource(t, s, "fit(a.csv)*2")
	if got, want := doubled.Tail()(20*time.Second), fitted.Tail()(10*time.Second); math.Abs(got/want-1) > 1e-9 {
		t.Errorf("with a factor, the tail is %v, want %v", got, want)
	}
}

func TestDrawsOfAFitFollowItsTail(t *testing.T) {
	const draws = 400_000
	s := sampleOf("pareto(40ms,2.2)", 400, 2, asDrawn)
	fitted := parseSource(t, s, "fit(a.csv)")
	replay := fitted.Replay()
	stream := NewStream(1, "draws")
	ways := map[string]func(i int) time.Duration{
		"independent": func(int) time.Duration { return fitted.Draw(&stream) },
		"replayed":    func(i int) time.Duration { return replay.Draw(i%400, &stream) },
	}
	for _, name := range []string{"independent", "replayed"} {
		lengths := make([]time.Duration, draws)
		sum := 0.0
		for i := range lengths {
			lengths[i] = ways[name](i)
			sum += float64(min(lengths[i], time.Second))
		}
		slices.Sort(lengths)
		for _, longer := range []int{20_000, 4000, 400} {
			got := fitted.Tail()(lengths[draws-1-longer]) * draws
			if math.Abs(got-float64(longer)) > 4*math.Sqrt(float64(longer)) {
				t.Errorf("%s: the tail expects %.0f draws where there are %d", name, got, longer)
			}
		}
		if got, want := sum/draws, float64(fitted.MeanUpTo(time.Second)); math.Abs(got/want-1) > 0.01 {
			t.Errorf("%s: the mean is %v, want %v", name, got, want)
		}
	}
}

// Rare sampling draws a length first, and then needs a pause that may have it.
func TestPickInvertsTheDrawOfAFit(t *testing.T) {
	fitted := parseSource(t, sampleOf("pareto(40ms,2.2)", 900, 3, asDrawn), "fit(a.csv)")
	replay := fitted.Replay()
	stream := NewStream(1, "draws")
	for range 20 {
		for i := range 900 {
			if length := replay.Draw(i, &stream); replay.Pick(length, &stream) != i {
				t.Fatalf("pause %d got the length %v, which leads to another pause", i, length)
			}
		}
	}
}

// The limits are checked at a length that is 100 times rarer than one value of the recording.
func TestLimitsOfAFitHoldTheTrueTail(t *testing.T) {
	const n, recordings = 1000, 60
	const share = 0.01 / n
	truth := Must(Parse("pareto(40ms,2.2)"))
	far := time.Duration(float64(40*time.Millisecond) * math.Pow(share, -1/2.2))
	timeout := time.Duration(float64(40*time.Millisecond) * math.Pow(0.008, -1/2.2))
	for name, observe := range map[string]func(time.Duration) time.Duration{
		"exact":        asDrawn,
		"milliseconds": func(d time.Duration) time.Duration { return d.Truncate(time.Millisecond) },
		"timeout":      func(d time.Duration) time.Duration { return min(d, timeout) },
	} {
		held := 0
		for seed := range uint64(recordings) {
			fitted := Must(fitOf(sampleOf(truth.String(), n, seed, observe)))
			if fitted.Lightest().Tail()(far) <= share && share <= fitted.Heaviest(0).Tail()(far) {
				held++
			}
		}
		if held < recordings*85/100 {
			t.Errorf("%s: the limits hold the truth in %d of %d recordings", name, held, recordings)
		}
	}
}

func TestAFitIsRefusedWithoutEnoughValues(t *testing.T) {
	coarse := func(d time.Duration) time.Duration { return d.Round(time.Second) }
	for want, s := range map[string]Source{
		"399 values":        sampleOf("exp(1s)", 399, 1, asDrawn),
		"different lengths": sampleOf("uniform(0s,5s)", 1000, 1, coarse),
	} {
		if _, err := fitOf(s); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want one with %q", err, want)
		}
		if parseSource(t, s, "file(a.csv)").rec.CanBeFitted() {
			t.Errorf("%s: CanBeFitted is true", want)
		}
	}
}
