package renewal

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/recordings"
	"fence/internal/sliceutil"
)

// paretoQuantiles returns a recording without sampling error: n evenly spread quantiles of pareto(1s,2), one a minute.
func paretoQuantiles(n int) recordings.Stops {
	s := recordings.Stops{Name: "x.csv", AsFit: "fit(x.csv)", Over: time.Duration(n) * time.Minute}
	for i := range n {
		d := durationOf(math.Sqrt(float64(n) / (float64(i) + 0.5)))
		s.Stops = append(s.Stops, recordings.Stop{Least: d, Most: d, Count: 1})
	}
	return s
}

func fitted(s recordings.Stops) []recordings.Stops {
	s.Fitted = true
	return []recordings.Stops{s}
}

func jobsOf(t *testing.T, s recordings.Stops) dist.Dist {
	lengths := sliceutil.Map(s.Stops, func(p recordings.Stop) time.Duration { return p.Most })
	jobs, err := dist.Must(dist.Empirical(dist.Recording{Name: s.Name, Durations: lengths, Recorded: s.Over})).Fitted()
	if err != nil {
		t.Fatal(err)
	}
	return jobs
}

// The longest value is 141 s. One in 160,000 exceeds the limit of 400 s.
func TestEveryCauseGetsItsTail(t *testing.T) {
	const limit = 400 * time.Second
	const want = 525_600.0 / 160_000
	s := paretoQuantiles(10_000)
	renewed := askAbout(limit.Seconds(), 0, s, true)
	unrenewed := askAbout(limit.Seconds()+5, 5, s, true)
	outages := renewed
	outages.Stops = nil
	outages.Outages = fitted(s)
	jobs := askAbout(limit.Seconds(), 5, s, true)
	jobs.Stops = nil
	jobs.Lease.Work = jobsOf(t, s)
	session := renewed
	session.Lease.Section = 5 * time.Second
	session.Lease.MaxSection = 10 * time.Hour
	poll := session
	poll.Lease.Lasts = 10 * time.Hour
	poll.Lease.MaxSection = limit + 5*time.Second
	both := poll
	both.Lease.Lasts = limit
	for name, q := range map[string]Question{"renewed": renewed, "never renewed": unrenewed, "outages": outages,
		"jobs": jobs, "session": session, "poll interval": poll, "session and poll interval": both} {
		a := mustEstimate(t, q)
		lost := a.Options[0].Lost
		if math.Abs(lost.Estimate/want-1) > 0.2 {
			t.Errorf("%s: lost %v times a year, want about %.2f", name, lost.Estimate, want)
		}
		without := a.today.allLosses().withoutFit().High
		if lost.Low != 0 || lost.High < want || lost.High > without/2 {
			t.Errorf("%s: got %v, want limits of 0 and less than half of %.0f", name, lost, without)
		}
		if !a.HasOnlyLimits(lost) {
			t.Errorf("%s: the estimate is shown", name)
		}
	}
}

func TestAFitKeepsWhatTheRecordingShows(t *testing.T) {
	s := paretoQuantiles(2500)
	outlier := recordings.Stop{Least: 10 * time.Hour, Most: 10 * time.Hour, Count: 1}
	s.Stops = append(s.Stops, outlier)
	for _, section := range []float64{0, 5} {
		for _, lease := range []float64{12, 30, 100, 30_000} {
			recorded := mustEstimate(t, askAbout(lease, section, s, false)).Options[0].Lost
			a := mustEstimate(t, askAbout(lease, section, s, true))
			got := a.Options[0].Lost
			if alone := a.today.allLosses().withoutFit(); alone != recorded {
				t.Errorf("lease %v: without the fit %v, want %v as with file", lease, alone, recorded)
			}
			if got.Low != recorded.Low || got.High < recorded.Estimate {
				t.Errorf("lease %v: got %v, want the lower limit of %v, and room for its estimate", lease, got,
					recorded)
			}
			if hasEnoughLosses := lease == 12; hasEnoughLosses && got != recorded {
				t.Errorf("lease %v: got %v, want %v as with file", lease, got, recorded)
			}
		}
	}
}

func TestServersThatSawTheSameOutagesGiveNoTighterFit(t *testing.T) {
	q := askAbout(400, 0, recordings.Stops{}, false)
	q.Stops = nil
	file := recordings.Stops{AsFit: "fit(x.log)", Over: time.Hour}
	file.Processes = []recordings.Stops{paretoQuantiles(900)}
	q.Outages = fitted(file)
	one := mustEstimate(t, q).Options[0].Lost
	file.Processes = slices.Repeat(file.Processes, 3)
	q.Outages = fitted(file)
	if three := mustEstimate(t, q).Options[0].Lost; math.Abs(three.High/one.High-1) > 1e-6 {
		t.Errorf("three servers give %v, want %v as for one", three, one)
	}
}

func TestAProposalMeetsTheTargetWithTheFit(t *testing.T) {
	for _, section := range []float64{0, 5} {
		q := askAbout(20, section, paretoQuantiles(10_000), true)
		q.Target = 2
		a := mustEstimate(t, q)
		if a.Proposed == nil {
			t.Fatal("no proposal")
		}
		shorter := a.Proposed.scaled(a.Proposed.Lasts - time.Second)
		high := a.Options[len(a.Options)-1].Lost.High
		if before := a.try(shorter, few).allLosses().interval().High; high > 2 || before <= 2 {
			t.Errorf("a lease of %v has the upper limit %v, and a second less %v", a.Proposed.Lasts, high, before)
		}
	}
	// Another recording is too short, so nothing can be shown. The fit must still count.
	q := askAbout(20, 0, paretoQuantiles(10_000), true)
	q.Target = 2
	want := mustEstimate(t, q).Proposed.Lasts
	q.Outages = []recordings.Stops{{Name: "none.csv", Over: time.Hour}}
	if got := mustEstimate(t, q).Proposed.Lasts; got != want {
		t.Errorf("with a short recording of outages, the proposal is %v, want %v", got, want)
	}
}

func TestOnlyAShortRecordingThatCanBeFittedIsOfferedAFit(t *testing.T) {
	gauge := paretoQuantiles(400)
	gauge.AsFit = ""
	for name, c := range map[string]struct {
		stops            recordings.Stops
		target           float64
		isFitted, offers bool
	}{
		"short":       {paretoQuantiles(400), 1, false, true},
		"long enough": {paretoQuantiles(400), 10_000, false, false},
		"no target":   {paretoQuantiles(400), 0, false, false},
		"too few":     {paretoQuantiles(399), 1, false, false},
		"gauge":       {gauge, 1, false, false},
		"fitted":      {paretoQuantiles(400), 1, true, false},
	} {
		q := askAbout(20, 0, c.stops, c.isFitted)
		q.Target = c.target
		if hint := mustEstimate(t, q).fitHint(); strings.Contains(hint, "fit(x.csv)") != c.offers {
			t.Errorf("%s: the hint is %q", name, hint)
		}
	}
}

func TestAnOmissionBeyondTheLongestValueIsADoubtAboutAFit(t *testing.T) {
	s := paretoQuantiles(400) // up to 28 s
	for longest, want := range map[time.Duration]int{20 * time.Second: 0, time.Minute: 1} {
		s.Omitted = []dist.Omission{{What: "a line", Remedy: "repair it", Longest: longest}}
		if got := mustEstimate(t, askAbout(400, 0, s, true)).Doubts; len(got) != want {
			t.Errorf("an omission of %v gives the doubts %q, want %d", longest, got, want)
		}
	}
}

func TestAFitIsRefusedWhereItCannotBeRight(t *testing.T) {
	buckets := paretoQuantiles(400)
	buckets.Stops[0].Least = 0
	counted := paretoQuantiles(400)
	counted.Stops[399].Count = math.MaxInt64
	burst := paretoQuantiles(400)
	burst.Timed = true
	burst.Over = Year
	for i := range burst.Stops {
		burst.Stops[i].At = time.Duration(i) * 30 * time.Second
	}
	mixture := askAbout(20, 5, paretoQuantiles(400), false)
	read := func(string, string) (dist.Source, error) {
		return dist.Source{Recording: jobsOf(t, paretoQuantiles(400)).Recordings()[0]}, nil
	}
	mixture.Lease.Work = dist.Must(dist.Parser{Read: read}.Parse("mix(0.5:fit(x.csv),0.5:1s)"))
	for want, q := range map[string]Question{
		"histogram":  askAbout(20, 0, buckets, true),
		"too many":   askAbout(20, 0, counted, true),
		"399 values": askAbout(20, 0, paretoQuantiles(399), true),
		"no values":  askAbout(20, 0, recordings.Stops{Over: time.Hour}, true),
		"1 incident": askAbout(20, 0, burst, true),
		"mixture":    mixture,
	} {
		if _, err := Advise(q); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want one with %q", err, want)
		}
	}
}

func TestKeepPeaksAgreesWithComparingAllPairs(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	values := make([]time.Duration, 500)
	positions := make([]time.Duration, len(values))
	for i := range values {
		values[i] = time.Duration(1 + r.IntN(20))
		positions[i] = positions[max(0, i-1)] + time.Duration(r.IntN(4))
	}
	for _, gap := range []time.Duration{0, 1, 5, 50} {
		want := slices.Clone(values)
		for i := range values {
			for k := range values {
				isHigher := values[k] > values[i] || values[k] == values[i] && k < i
				if isHigher && (positions[k]-positions[i]).Abs() < gap {
					want[i] = 0
				}
			}
		}
		if got := keepPeaks(values, positions, gap); !slices.Equal(got, want) {
			t.Errorf("gap %d: got %v, want %v", gap, got, want)
		}
	}
}
