package laws

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/study"
	"fence/internal/notebook/sweepcache"
	"fence/internal/testenv"
)

// A lengthLaw is a distribution of pauses in seconds. It shares no code with package dist.
type lengthLaw struct {
	draw func(*rand.Rand) float64
	tail func(x float64) float64
}

func logNormalLaw(median, sigma float64) lengthLaw {
	return lengthLaw{
		draw: func(r *rand.Rand) float64 { return median * math.Exp(sigma*r.NormFloat64()) },
		tail: func(x float64) float64 { return math.Erfc(math.Log(x/median)/sigma/math.Sqrt2) / 2 },
	}
}

func paretoLaw(least, exponent float64) lengthLaw {
	return lengthLaw{
		draw: func(r *rand.Rand) float64 { return least * math.Exp(r.ExpFloat64()/exponent) },
		tail: func(x float64) float64 { return math.Pow(least/max(x, least), exponent) },
	}
}

// with returns the law of which a share of the pauses follows another.
func (l lengthLaw) with(share float64, other lengthLaw) lengthLaw {
	return lengthLaw{
		draw: func(r *rand.Rand) float64 {
			if r.Float64() < share {
				return other.draw(r)
			}
			return l.draw(r)
		},
		tail: func(x float64) float64 { return (1-share)*l.tail(x) + share*other.tail(x) },
	}
}

const (
	tailRate  = 0.5 // pauses per second of running time
	tailHold  = 2.0 // seconds of running time before a write
	spellTime = 120 // seconds of running time in a spell, or in a stretch between spells
)

// exceeds returns the chance that the pauses of a hold add up to more than x. It conditions on all but the longest
// (Asmussen and Kroese), and so is precise however small the chance is.
func (l lengthLaw) exceeds(x float64) float64 {
	const samples = 50_000
	r := rand.New(rand.NewPCG(1, 1))
	sum := 0.0
	for range samples {
		count := poisson(r, tailRate*tailHold)
		var others, longest float64
		for range count - 1 {
			length := l.draw(r)
			others += length
			longest = max(longest, length)
		}
		if count > 0 {
			sum += float64(count) * l.tail(max(longest, x-others))
		}
	}
	return sum / samples
}

// A tailTruth is a system with a usual law of pauses. For a share of the time, another one holds.
type tailTruth struct {
	name       string
	lease      float64 // only a few writes in a million are late
	usual, bad lengthLaw
	badShare   float64
	hasSpells  bool // the bad times come at random, and not as one host
}

var (
	goodHost = logNormalLaw(0.05, 0.8)

	tailTruths = []tailTruth{
		{name: "lognormal", lease: 10, usual: logNormalLaw(0.1, 1)},
		{name: "pareto", lease: 15, usual: paretoLaw(0.04, 2.2)},
		{name: "body+pareto", lease: 8, usual: logNormalLaw(0.03, 0.6).with(0.05, paretoLaw(0.15, 2.5))},
		{name: "young+full", lease: 10, usual: logNormalLaw(0.03, 0.5).with(0.02, logNormalLaw(1.5, 0.5))},
		{name: "bad-host", lease: 16, usual: goodHost, bad: logNormalLaw(0.15, 1.1), badShare: 0.2},
		{name: "spells", lease: 20, usual: goodHost, bad: paretoLaw(0.15, 2.2), badShare: 0.1, hasSpells: true},
	}
)

// latePerWrite returns the true share of the writes that arrive after their lease.
func (s tailTruth) latePerWrite(lease float64) float64 {
	late := (1 - s.badShare) * s.usual.exceeds(lease-tailHold)
	if s.badShare > 0 {
		late += s.badShare * s.bad.exceeds(lease-tailHold)
	}
	return late
}

// record returns the text of a recording with about n pauses.
func (s tailTruth) record(r *rand.Rand, n int, hasTimes bool) []byte {
	running := float64(n) / tailRate
	text := fmt.Appendf(nil, "# recorded: %.0fs\n", running)
	if hasTimes {
		text = append(text, "start_s,"...)
	}
	text = append(text, "pause_s\n"...)
	var paused, spellEnd float64
	isBad := false
	for ran := r.ExpFloat64() / tailRate; ran < running; ran += r.ExpFloat64() / tailRate {
		if !s.hasSpells {
			isBad = ran < s.badShare*running
		} else if ran >= spellEnd {
			isBad = r.Float64() < s.badShare
			spellEnd += spellTime
		}
		length := s.usual.draw(r)
		if isBad {
			length = s.bad.draw(r)
		}
		if hasTimes {
			text = fmt.Appendf(text, "%.6f,", ran+paused)
		}
		text = fmt.Appendf(text, "%.6f\n", length)
		paused += length
	}
	return text
}

// A fitScore counts how often the intervals over some recordings hold the truth.
type fitScore struct {
	recordings, upper, both, difference int
	gains                               []float64 // by what factor each upper limit is below the least that file gives
}

func (s *fitScore) add(other fitScore) {
	s.recordings += other.recordings
	s.upper += other.upper
	s.both += other.both
	s.difference += other.difference
	s.gains = append(s.gains, other.gains...)
}

func (s fitScore) medianGain() float64 { return slices.Sorted(slices.Values(s.gains))[len(s.gains)/2] }

func (s fitScore) String() string {
	return fmt.Sprintf("of %d recordings, the upper limit holds in %d, both in %d, and those of the difference in %d; "+
		"the gain is %.2g", s.recordings, s.upper, s.both, s.difference, s.medianGain())
}

// score sweeps fresh recordings of n pauses.
func (s tailTruth) score(t *testing.T, r *rand.Rand, n int, hasTimes bool, recordings int) (score fitScore) {
	truth := s.latePerWrite(s.lease)
	ofBaseline := s.latePerWrite(2 * s.lease)
	for seed := range recordings {
		path := filepath.Join(t.TempDir(), "pauses.csv")
		if err := os.WriteFile(path, s.record(r, n, hasTimes), 0o666); err != nil {
			t.Fatal(err)
		}
		const job = "clients=1 think=exp(3s) work=2s gap=0s wire-off=0s horizon=10s postures=unprotected sampling=rare"
		words := fmt.Sprintf(job+" trials=4096 seed=%d lease=%gs,%gs versus=lease:%[3]gs", seed+1, s.lease, 2*s.lease)
		f := study.Sweep(append(strings.Fields(words), "pause=fit("+path+")")...).Frame()

		late := f.Limits("unlocked_applied_per_write", 0)
		writes := f.Float("unlocked_applied_per_trial_high", 0) / late.High
		difference := f.Limits("unlocked_applied_diff", 0)
		trueDifference := (truth - ofBaseline) * writes

		score.recordings++
		if truth <= late.High {
			score.upper++
		}
		if late.Low <= truth && truth <= late.High {
			score.both++
		}
		if difference.Low <= trueDifference && trueDifference <= difference.High {
			score.difference++
		}
		// However many trials it has, file allows for three harmful pauses that the recording lacks.
		leastOfFile := 3 * tailRate * tailHold / float64(n)
		score.gains = append(score.gains, leastOfFile/late.High)
	}
	return score
}

func TestIntervalsOfAFitHoldTheTruth(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(sweepcache.Env, "off")
	recordings := map[int]int{1000: 5, 30_000: 2}
	if testenv.Long() {
		recordings = map[int]int{1000: 20, 30_000: 20}
	}
	r := rand.New(rand.NewPCG(1, 2))
	for _, n := range []int{1000, 30_000} {
		var all fitScore
		for _, truth := range tailTruths {
			for _, hasTimes := range []bool{false, true} {
				score := truth.score(t, r, n, hasTimes, recordings[n])
				t.Logf("%d pauses, %s, times %v: %v", n, truth.name, hasTimes, score)
				all.add(score)
			}
		}
		t.Logf("%d pauses: %v", n, all)
		if 10*min(all.upper, all.difference) < 9*all.recordings {
			t.Errorf("%d pauses: the intervals hold the truth in less than 90 %% of the recordings", n)
		}
		if n >= 30_000 && all.medianGain() < 2 {
			t.Errorf("%d pauses: the upper limit is not twice as tight as that of file", n)
		}
	}
}
