package renewal

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/recordings"
	"fence/internal/cputime"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// askAbout returns a question about a lease that ends as soon as it expires. It is renewed if section is 0.
func askAbout(lease, section float64, file recordings.Stops, isFitted bool) Question {
	l := Lease{Lasts: durationOf(lease), Section: durationOf(section), Served: true, Replicas: 5,
		Look: dist.Must(dist.Constant(time.Millisecond))}
	if section == 0 {
		l.Retry = durationOf(renewEvery)
	}
	file.Fitted = isFitted
	return Question{Lease: l, Stops: []recordings.Stops{file}, WriteEvery: time.Second}
}

func mustEstimate(t testing.TB, q Question) *Advice {
	t.Helper()
	a, err := q.estimate(few)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// Each lease is truly lost once a year. Run the test with -v for the coverage of each truth.
func TestUpperLimitOfAFitHoldsTheTrueRate(t *testing.T) {
	testenv.Slow(t)
	sections := []float64{0, 10}
	if testenv.Long() {
		sections = append(sections, 120)
	}
	for _, section := range sections {
		leases := sliceutil.Map(truths, func(each truth) float64 { return each.yearlyLease(section) })
		for _, n := range []int{1000, 30_000} {
			t.Run(fmt.Sprintf("sections of %v s, %d pauses", section, n), func(t *testing.T) {
				var all fitScore
				for i, truth := range truths {
					r := rand.New(rand.NewPCG(uint64(i), uint64(n)))
					if !truth.hasSpells {
						all.add(t, truth.name+" without times", leases[i], section, func() recordings.Stops {
							return truth.record(r, n, false)
						})
					}
					all.add(t, truth.name, leases[i], section, func() recordings.Stops {
						return truth.record(r, n, true)
					})
				}
				held := countHolding(all.highs)
				t.Logf("holds in %d of %d; %.0f times as tight as file", held, len(all.highs), median(all.gains))
				if 10*held < 9*len(all.highs) {
					t.Errorf("the upper limit holds the truth in %d of %d recordings, want 90 %%", held, len(all.highs))
				}
				if n == 30_000 && median(all.gains) < 2 {
					t.Errorf("the upper limit is %.2f times as tight as that of file, want 2", median(all.gains))
				}
			})
		}
	}
}

// A fitScore holds the upper limit of each recording, and by what factor it is lower than without the fit.
type fitScore struct{ highs, gains []float64 }

// add asks about a lease with some recordings of one truth.
func (s *fitScore) add(t *testing.T, name string, lease, section float64, record func() recordings.Stops) {
	count := 10
	if testenv.Long() {
		count = 40
	}
	var highs []float64
	for range count {
		lost := mustEstimate(t, askAbout(lease, section, record(), true)).today.allLosses()
		highs = append(highs, lost.interval().High)
		s.gains = append(s.gains, lost.withoutFit().High/lost.interval().High)
	}
	s.highs = append(s.highs, highs...)
	t.Logf("%s, lease %.1f s: holds in %d of %d; median limit %.0f", name, lease, countHolding(highs), count,
		median(highs))
}

func countHolding(highs []float64) (held int) {
	for _, high := range highs {
		if high >= 1 {
			held++
		}
	}
	return held
}

// BenchmarkFit reports the CPU time of advice with a fit, over that without.
func BenchmarkFit(b *testing.B) {
	for _, c := range []struct{ preset, section string }{
		{"kubernetes", ""}, {"zookeeper", ""}, {"redlock", ""}, {"kafka", ""}, {"shedlock", "lognormal(20s,0.5)"},
	} {
		for _, isTimed := range []bool{false, true} {
			for _, target := range []float64{0, 1} {
				b.Run(fmt.Sprintf("%s/timed=%v/target=%v", c.preset, isTimed, target), func(b *testing.B) {
					q := askAbout(0, 0, truths[1].record(rand.New(rand.NewPCG(1, 1)), 30_000, isTimed), false)
					q.Lease = preset(b, c.preset)
					q.Target = target
					if c.section != "" {
						q.Lease.Work = dist.Must(dist.Parse(c.section))
					}
					advise := func() {
						if _, err := Advise(q); err != nil {
							b.Fatal(err)
						}
					}
					var recorded, fitted time.Duration
					for b.Loop() {
						q.Stops[0].Fitted = false
						recorded += cputime.Measure(advise)
						q.Stops[0].Fitted = true
						fitted += cputime.Measure(advise)
					}
					b.ReportMetric(float64(fitted)/float64(recorded), "fit/file")
				})
			}
		}
	}
}
