package renewal

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/testenv"
)

const secondsPerDay = 86400

// A pause of a drawn host begins at some running time. Both values are seconds.
type drawnPause struct{ ran, lasts float64 }

// A hostKind draws the pauses of a host within a running time.
type hostKind func(r *rand.Rand, running float64) []drawnPause

func between(r *rand.Rand, low, high float64) float64 { return low + (high-low)*r.Float64() }

// spells returns a host on which spells come at random, each with some pauses at random gaps.
func spells(every float64, pauses int, gap, shortest, longest float64) hostKind {
	return func(r *rand.Rand, running float64) (all []drawnPause) {
		for start := every * r.ExpFloat64(); start < running; start += every * r.ExpFloat64() {
			for i, ran := 0, start; i < pauses && ran < running; i++ {
				all = append(all, drawnPause{ran, between(r, shortest, longest)})
				ran += between(r, gap/2, 3*gap/2)
			}
		}
		return all
	}
}

// calm returns a host whose pauses are independent.
func calm(every, shortest, longest float64) hostKind { return spells(every, 1, 0, shortest, longest) }

var (
	storms  = spells(4*3600, 40, 0.3, 1.8, 2.2)
	backups = spells(4*3600, 450, 4, 0.2, 3)
)

// draw returns the pauses in their order, with a short one every five minutes besides.
func (kind hostKind) draw(r *rand.Rand, running float64) []drawnPause {
	all := append(kind(r, running), calm(300, 0.01, 0.05)(r, running)...)
	slices.SortFunc(all, func(a, b drawnPause) int { return int(math.Copysign(1, a.ran-b.ran)) })
	return all
}

func recorded(pauses []drawnPause, running float64, timed bool) recordings.Stops {
	s, paused := recordings.Stops{Timed: timed}, 0.0
	for _, p := range pauses {
		stop := recordings.Stop{Least: fromSeconds(p.lasts), Most: fromSeconds(p.lasts), Count: 1}
		if timed {
			stop.At = time.Duration((p.ran + paused) * 1e9)
		}
		s.Stops = append(s.Stops, stop)
		paused += p.lasts
	}
	s.Over = time.Duration((running + paused) * 1e9)
	return s
}

// A workload has jobs of a uniform length that are lost once they have taken limit seconds.
type workload struct {
	system                   string
	limit, shortest, longest float64
}

func (w workload) lease(t *testing.T) Lease {
	l := preset(t, w.system)
	if l.Retry > 0 {
		l.MaxSection = fromSeconds(w.limit)
	} else {
		l.Lasts, l.Look = fromSeconds(w.limit), every("1ms")
	}
	l.Section = fromSeconds(w.shortest)
	if w.longest > w.shortest {
		l.Work = every(fmt.Sprintf("uniform(%vs,%vs)", w.shortest, w.longest))
	}
	return l
}

// bruteForce runs jobs back to back over the pauses, and returns the lost jobs and the incidents per year.
func (w workload) bruteForce(r *rand.Rand, pauses []drawnPause, running float64, runs int) (jobs, incidents float64) {
	var elapsed float64
	for range runs {
		ran, now, rest := -between(r, 0, 10*w.longest), 0.0, pauses
		incidentStart, lastEnd := math.Inf(-1), math.Inf(-1)
		for ran < running {
			began, took := now, between(r, w.shortest, w.longest)
			ran += took
			for ; len(rest) > 0 && rest[0].ran < ran; rest = rest[1:] {
				took += rest[0].lasts
			}
			now += took
			if took < w.limit {
				continue
			}
			jobs++
			if began-lastEnd >= 60 || began-incidentStart >= 600 {
				incidents++
				incidentStart = began
			}
			lastEnd = now
		}
		elapsed += now
	}
	return jobs / elapsed * Year.Seconds(), incidents / elapsed * Year.Seconds()
}

// lossesOf is the rate of losses of one lease, without the options of an [Advice].
func lossesOf(l Lease, stops ...recordings.Stops) rate {
	l, _ = l.InForce()
	a := Advice{lengths: l.lengths(), pauses: newEvidence(stops, 3)}
	return a.try(&l, few).allLosses()
}

func TestTotalsAgreeWithABruteForceReplay(t *testing.T) {
	testenv.Slow(t)
	for name, c := range map[string]struct {
		host hostKind
		work workload
	}{
		"storms":                  {storms, workload{"redlock", 10, 2, 2}},
		"storms, near the limit":  {storms, workload{"redlock", 18, 2, 2}},
		"storms, varying jobs":    {storms, workload{"redlock", 22, 1, 3}},
		"backups":                 {backups, workload{"redlock", 4.8, 2, 2}},
		"backups, long jobs":      {backups, workload{"shedlock", 88, 60, 60}},
		"backups, varying jobs":   {backups, workload{"sqs", 130, 30, 90}},
		"backups, poll interval":  {backups, workload{"kafka", 88, 60, 60}},
		"calm":                    {calm(20, 0.5, 4), workload{"redlock", 10, 2, 2}},
		"tiny pauses":             {calm(0.2, 0.005, 0.02), workload{"redlock", 10.9, 10, 10}},
		"tiny pauses, every job":  {calm(0.2, 0.005, 0.02), workload{"redlock", 10.2, 10, 10}},
		"gaps too short to renew": {spells(3600, 2000, 0.01, 0.01, 0.03), workload{"redlock", 5.9, 2, 2}},
	} {
		r := rand.New(rand.NewPCG(1, 2))
		pauses := c.host.draw(r, 2*secondsPerDay)
		_, want := c.work.bruteForce(r, pauses, 2*secondsPerDay, 100)
		got := lossesOf(c.work.lease(t), recorded(pauses, 2*secondsPerDay, true)).estimate()
		most := 1.1
		if c.work.longest > c.work.shortest { // lengths are rounded up
			most = 1.3
		}
		t.Logf("%s: got %.0f, want %.0f", name, got, want)
		if want == 0 || got < 0.9*want || got > most*want {
			t.Errorf("%s: got %.0f incidents a year, want %.0f", name, got, want)
		}
	}
}

func TestPausesWithoutTimesAddUpAtTheRecordedRate(t *testing.T) {
	testenv.Slow(t)
	for name, c := range map[string]struct {
		host hostKind
		work workload
	}{
		"two or three pauses": {calm(20, 0.5, 4), workload{"redlock", 8, 2, 2}},
		"long jobs":           {calm(5, 0.1, 2), workload{"shedlock", 84, 60, 60}},
		"varying jobs":        {calm(5, 0.1, 2), workload{"sqs", 110, 30, 90}},
		"poll interval":       {calm(5, 0.1, 2), workload{"kafka", 84, 60, 60}},
		"tiny pauses":         {calm(0.2, 0.005, 0.02), workload{"redlock", 10.8, 10, 10}},
	} {
		r := rand.New(rand.NewPCG(3, 4))
		pauses := c.host.draw(r, secondsPerDay)
		got := lossesOf(c.work.lease(t), recorded(pauses, secondsPerDay, false)).estimate()
		const runs = 40
		var want float64
		for range runs { // the same lengths at other times
			starts := make([]float64, len(pauses))
			for i := range starts {
				starts[i] = between(r, 0, secondsPerDay)
			}
			slices.Sort(starts)
			for i, k := range r.Perm(len(pauses)) {
				pauses[i].ran = starts[i]
				pauses[i].lasts, pauses[k].lasts = pauses[k].lasts, pauses[i].lasts
			}
			jobs, _ := c.work.bruteForce(r, pauses, secondsPerDay, 1)
			want += jobs / runs
		}
		most := 1.1
		if c.work.longest > c.work.shortest {
			most = 1.3
		}
		t.Logf("%s: got %.0f, want %.0f", name, got, want)
		if want == 0 || got < 0.9*want || got > most*want {
			t.Errorf("%s: got %.0f losses a year, want %.0f", name, got, want)
		}
	}
}

func TestIntervalsOfTotalsCoverTheTruth(t *testing.T) {
	testenv.Slow(t)
	for name, c := range map[string]struct {
		host  hostKind
		work  workload
		timed bool
	}{
		"storms":        {storms, workload{"redlock", 10, 2, 2}, true},
		"varying jobs":  {storms, workload{"redlock", 22, 1, 3}, true},
		"backups":       {backups, workload{"shedlock", 85, 60, 60}, true},
		"calm":          {calm(20, 0.5, 4), workload{"redlock", 9, 2, 2}, true},
		"without times": {calm(60, 0.1, 8), workload{"shedlock", 74, 60, 60}, false},
	} {
		const days, fresh = 300, 100
		r := rand.New(rand.NewPCG(5, 6))
		jobs, truth := c.work.bruteForce(r, c.host.draw(r, days*secondsPerDay), days*secondsPerDay, 1)
		if !c.timed {
			truth = jobs
		}
		covered := 0
		for range fresh {
			v := lossesOf(c.work.lease(t), recorded(c.host.draw(r, secondsPerDay), secondsPerDay, c.timed)).interval()
			if v.Low <= truth && truth <= v.High {
				covered++
			}
		}
		t.Logf("%s: covered %d", name, covered)
		if covered < 0.9*fresh {
			t.Errorf("%s: %d of %d intervals cover %.0f a year", name, covered, fresh, truth)
		}
	}
}

// storm is a year with one series of 40 pauses of 2 s, 300 ms apart. A job of 2 s meets at most seven.
func storm() []recordings.Stops { return year(300*time.Millisecond, times(40, 2*second)...) }

func TestAStormLosesALeaseThatIsNeverRenewed(t *testing.T) {
	q := Question{Stops: storm(), Target: 4, Margin: 3 * second}
	a := roughAdvice(t, "redlock", q)
	if got := a.Options[0].Lost.Estimate; got != 1 || a.LongestTotal != 14*second || a.Deciding != 1 {
		t.Errorf("got %v losses from %d incidents, and a total of %v", got, a.Deciding, a.LongestTotal)
	}
	if a.Proposed == nil || a.Proposed.Lasts != 16*second {
		t.Fatalf("proposed %+v, want 16 s for 2 s of work and seven pauses", a.Proposed)
	}
	checked := a.Options[1].Stale.Estimate // five or six jobs are lost, and each can have a write in flight
	if checked < 0.17 || checked > 0.22 {
		t.Errorf("with a check, got stale writes %v times, want about 0.2", checked)
	}
	if margin := a.Options[2].Stale; margin.Estimate != 0 || margin.High == 0 {
		t.Errorf("with a margin above every pause, got stale writes %v times, want none seen", margin)
	}
	isPause := func(r Risk) bool { return r.Name == "pause" }
	if !slices.ContainsFunc(a.Assessment.Rows[0], isPause) {
		t.Errorf("got the risks %s, want that of a pause", a.Assessment.Rows[0].Names())
	}
	if a = roughAdvice(t, "kubernetes", q); a.Options[0].Lost.Estimate != 0 || a.LongestTotal != 0 {
		t.Errorf("a renewed lease is lost %v times", a.Options[0].Lost.Estimate)
	}
}

func TestTotalsInSmallCases(t *testing.T) {
	redlock := workload{"redlock", 10, 2, 2}
	minute := year(9*second, times(6, second)...)[0]
	minute.Over = time.Minute
	for name, c := range map[string]struct {
		work  workload
		stops []recordings.Stops
		want  float64
	}{
		"one long pause":           {redlock, year(0, 9*second), 1},
		"two pauses, half a job":   {redlock, year(second, 5*second, 5*second), 0.5},
		"two pauses, a job apart":  {redlock, year(2*second, 5*second, 5*second), 0},
		"overlapping pauses":       {redlock, year(-4*second, 5*second, 5*second), 0},
		"one of two hosts":         {redlock, append(storm(), year(0)...), 0.5},
		"hosts do not add up":      {redlock, append(year(0, 5*second), year(0, 6*second)...), 0},
		"session of Kafka":         {workload{"kafka", 300, 10, 10}, year(0, time.Minute), 1},
		"both limits of Kafka":     {workload{"kafka", 60, 10, 10}, year(0, time.Minute), 1},
		"a job of many recordings": {workload{"sqs", 990, 900, 900}, []recordings.Stops{minute}, Year.Seconds() / 1000},
	} {
		if got := lossesOf(c.work.lease(t), c.stops...).estimate(); math.Abs(got-c.want) > 1e-6*c.want {
			t.Errorf("%s: got %v incidents a year, want %v", name, got, c.want)
		}
	}
}

func BenchmarkTotals(b *testing.B) {
	const running = 30 * secondsPerDay
	pauses := calm(2.6, 0.001, 0.02).draw(rand.New(rand.NewPCG(7, 8)), running)
	for _, timed := range []bool{true, false} {
		for _, work := range []string{"2s", "lognormal(2s,0.5)"} {
			b.Run(fmt.Sprintf("timed=%v/section=%s", timed, work), func(b *testing.B) {
				q := Question{Lease: redlock().preset.Lease, WriteEvery: second, Target: 100,
					Stops: []recordings.Stops{recorded(pauses, running, timed)}}
				q.Lease.Replicas, q.Lease.Work = 3, every(work)
				for b.Loop() {
					if _, err := Advise(q); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
