package study

import (
	"fmt"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

var (
	mine      = Posture("mine", func(c Client) bool { return c.Left > c.Margin })
	destroyed = Metric("destroyed", func(t Trial) float64 { return float64(t.Counts[lease.WorkDestroyed]) })
	noFaults  = Faults("none", func(*lease.Schedule, *rand.Rand) {})
)

// settings turn on the features of the model, alone and together. The last has ties at most instants.
var settings = [][]string{
	{},
	{"writes=3", "wire=uniform(5ms,4s)", "sources=all"},
	{"early-release=true"},
	{"early-release=true", "writes=4", "wire=uniform(5ms,4s)", "sources=all", "release=uncompared"},
	{"sources=pauses+steps+drift", "drift=-90000", "step=uniform(150ms,2.5s)", "step-every=exp(2s)", "pause-rate=1",
		"pause=exp(1s)"},
	{"failover=lossy", "failover-every=exp(5s)", "writes=2", "rmw=true", "fence=reads+writes", "clients=6"},
	{"failover=lossy", "early-release=true", "writes=2", "rmw=true", "fence=reads+writes", "clock=monotonic"},
	{"think=mix(0.5:0s,0.5:1s)", "work=mix(0.5:0s,0.5:2s)", "gap=0s", "wire=mix(0.6:0s,0.4:2s)", "pause=2s", "writes=2",
		"pause-p=0.29", "early-release=false,true"},
}

// cells returns every cell of a table as text, without the named columns.
func cells(t Table, without ...string) (all []string) {
	for _, name := range t.f.Columns() {
		if c := t.column(name); !slices.Contains(without, name) {
			all = append(all, name+" "+strings.Join(sliceutil.Map(sliceutil.UpTo(c.Len()), c.Text), " "))
		}
	}
	return all
}

// wantCells fails unless got has every column of want, apart from the named ones.
func wantCells(t *testing.T, what any, got, want Table, without ...string) {
	t.Helper()
	have := cells(got)
	for _, column := range cells(want, without...) {
		if !slices.Contains(have, column) {
			t.Errorf("%v: the table lacks %.200s", what, column)
			return
		}
	}
}

func TestTheCheckAsAPostureOfOnesOwnEqualsTheCheck(t *testing.T) {
	testenv.Slow(t)
	for _, set := range settings {
		// Faults get no automatic warm-up.
		words := append([]string{"margin=1s,0s,250ms,300ms,4s", "warm-up=30s", "trials=40", "rows=trials"}, set...)
		want := Sweep(append(words, "postures=fencing,check,check+fencing")...)
		for _, m := range []Model{With(mine), With(mine, destroyed), With(mine, noFaults)} {
			got := m.Sweep(append(words, "postures=fencing,mine,mine+fencing")...)
			wantCells(t, set, got, want, "posture")
			wantCells(t, set, m.Sweep(append(words, "postures=fencing,check,check+fencing")...), want)
		}
	}
}

// chancy uses everything that could differ between goroutines.
var chancy = With(
	Posture("chancy", func(c Client) bool {
		refused := slices.ContainsFunc(c.RecentWrites(3), func(w PastWrite) bool { return w.Refused })
		return c.Random() < 0.9 && !(refused && c.Left < c.Margin+time.Second)
	}),
	Faults("jitter", func(s *lease.Schedule, r *rand.Rand) {
		for i := range s.Clients[0].Attempts {
			s.Clients[0].Attempts[i].Think = time.Duration(r.IntN(1e9))
		}
	}),
	Metric("late_s", func(t Trial) (sum float64) {
		for _, w := range t.Writes {
			sum += w.Late.Seconds()
		}
		return sum
	}))

//testenv:race
func TestOwnFunctionsGiveTheSameOnAnyNumberOfCores(t *testing.T) {
	testenv.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	var want string
	for _, cores := range []int{1, 5} {
		runtime.GOMAXPROCS(cores)
		got := exactly(chancy.Sweep("margin=0s,1s", "postures=check,chancy+fencing", "horizon=30s", "trials=3000",
			"warm-up=10s", "versus=margin:0s", "precision=abort_pct:3%"))
		if want != "" && got != want {
			t.Errorf("%d cores give another table than one", cores)
		}
		want = got
	}
}

func TestRandomIsUniformAndPaired(t *testing.T) {
	coin := func(c Client) bool { return c.Random() >= 0.3 }
	got := With(Posture("a", coin), Posture("b", coin)).Sweep("postures=a,b", "writes=2", "trials=500")
	low, high := floats(got, "abort_pct_low"), floats(got, "abort_pct_high")
	if width := high[0] - low[0]; math.Abs(floats(got, "abort_pct")[0]-30) > width || width > 1.5 || low[1] != low[0] {
		t.Errorf("got %v", got.Select("abort_pct"))
	}
}

func floats(t Table, column string) []float64 { return frame.Must(frame.Col[float64](t.f, column)) }

func TestWhichPosturesASweepHas(t *testing.T) {
	other := Posture("an idea", func(Client) bool { return true })
	for word, want := range map[string]string{
		"seed=1": "unprotected,check,fencing,mine,an idea; own postures mine and an idea, own faults none;",
		"postures=all": "unprotected,check,fencing,strict,check+fencing,validated,mine,mine+fencing,an idea," +
			"an idea+fencing; own postures mine and an idea, own faults none;",
		"posture=mine+fencing, check": "mine+fencing,check; own posture mine, own faults none;",
		"postures=check":              "check; own faults none;",
	} {
		table := With(mine, noFaults, other).Sweep("trials=2", word)
		names, change, _ := strings.Cut(want, "; ")
		got := strings.Join(frame.Must(frame.Col[string](table.f, "posture")), ",")
		if got != names || !strings.Contains(table.f.Caption(), "Changed model: "+change) {
			t.Errorf("%s: got %s; %s", word, got, table.f.Caption())
		}
	}
}

func TestSweepsWithOwnFunctionsAreNotCached(t *testing.T) {
	entries := ownCache(t)
	plain := Sweep("trials=3", "postures=check")
	calm := With(Faults("calm", func(s *lease.Schedule, _ *rand.Rand) { s.Clients[0].Attempts[0].Think = time.Hour }))
	if slices.Equal(cells(calm.Sweep("trials=3", "postures=check")), cells(plain)) {
		t.Error("the sweep with faults was read from the cache")
	}
	With(mine).Sweep("trials=4")
	With(destroyed).Sweep("trials=5")
	if len(entries()) != 1 {
		t.Errorf("the cache has %d entries, want only that of the plain sweep", len(entries()))
	}
}

func TestMistakesInOwnFunctions(t *testing.T) {
	yes := func(Client) bool { return true }
	zero := func(Trial) float64 { return 0 }
	at7 := func(seed uint64) {
		if seed == 7 || seed == 300 {
			panic("oops")
		}
	}
	posture := Posture("p", func(c Client) bool {
		at7(c.check.decider.t.Schedule.Seed)
		return true
	})
	metric := Metric("m", func(t Trial) float64 {
		at7(t.Seed)
		return 0
	})
	faults := Faults("f", func(s *lease.Schedule, _ *rand.Rand) { at7(s.Seed) })
	for _, c := range []struct {
		model Model
		word  string
		want  string
	}{
		{With(Option{}), "", "argument 1 is empty"},
		{With(Posture("a", nil)), "", `Posture "a": the function is nil`},
		{With(mine, mine), "", `Posture "mine": the name is given twice`},
		{With(Posture("check", yes)), "", "reserved for built-in postures"},
		{With(Posture("all", yes)), "", "reserved for built-in postures"},
		{With(Posture("", yes)), "", "must be printable text"},
		{With(Posture("a+b", yes)), "", "without any of , +"},
		{With(Posture("a\nb", yes)), "", "must be printable text"},
		{With(mine), "postures=mien", `unknown posture "mien"; did you mean "mine"?`},
		{With(mine), "postures=mine+strict", "validated, mine, mine+fencing"},
		{With(mine), "postures=mine,mine", `posture "mine" is named twice`},
		{With(Metric("sent", zero)), "", "already have the column sent"},
		{With(Metric("lease", zero)), "", "lease is a parameter"},
		{With(Metric("x_low", zero)), "", "must not end in _low"},
		{With(Metric("late ms", zero)), "", "a letter followed by"},
		{With(Metric("m", func(Trial) float64 { return math.Inf(1) })), "", `(posture unprotected): it returns +Inf`},
		{With(noFaults, posture, destroyed), "", `study: Posture "p", seed 7 (posture p): panic: oops`},
		{With(posture), "early-release=true", `study: Posture "p", seed 7 (posture p): panic: oops`},
		{With(posture), "rows=trials", `study: Posture "p", seed 7 (posture p): panic: oops`},
		{With(mine, metric, destroyed), "", `study: Metric "m", seed 7 (posture unprotected): panic: oops`},
		{With(faults, noFaults, mine), "", `study: Faults "f", seed 7: panic: oops`},
	} {
		words := slices.DeleteFunc([]string{"trials=400", c.word}, func(w string) bool { return w == "" })
		if got := mistake(func() { c.model.Sweep(words...) }); !strings.Contains(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
	row := With(posture).Sweep("trials=2", "postures=p")
	want := `study: Posture "p", seed 7 (posture p): panic: oops`
	if got := mistake(func() { row.Lanes(7) }); !strings.HasPrefix(got, want) {
		t.Errorf("Lanes: got %q", got)
	}
}

func TestAPostureThatIsNotRunGetsARemark(t *testing.T) {
	for word, want := range map[string]bool{"postures=check": true, "postures=mine+fencing": false, "seed=1": false} {
		got := logged(func() { With(mine).Sweep(word, "trials=1") })
		if strings.Contains(got, `Posture "mine" is not run`) != want {
			t.Errorf("%s: got %q", word, got)
		}
	}
}

// BenchmarkOwnPosture reports the time of a sweep with a trivial posture of one's own, divided by that with the check.
func BenchmarkOwnPosture(b *testing.B) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	for _, margins := range []string{"0s", "0s..2s/250ms", "0s..2.5s/50ms", "0s..2.5s/5ms"} {
		b.Run(fmt.Sprint("margin=", strings.ReplaceAll(margins, "/", "by")), func(b *testing.B) {
			fastest := [2]time.Duration{math.MaxInt64, math.MaxInt64} // the least disturbed by other programs
			for b.Loop() {
				for i, m := range []Model{With(), With(mine)} {
					start := time.Now()
					m.Sweep("margin="+margins, "trials=3000", "postures="+[]string{"check", "mine"}[i])
					fastest[i] = min(fastest[i], time.Since(start))
				}
			}
			b.ReportMetric(fastest[0].Seconds()*1e6/3000, "builtin-µs/trial")
			b.ReportMetric(float64(fastest[1])/float64(fastest[0]), "own/builtin")
		})
	}
}
