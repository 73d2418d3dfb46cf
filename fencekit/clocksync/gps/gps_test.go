package gps

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/gonum/spatial/r3"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func failure[T any](_ T, err error) error { return err }

func skyOf(seed uint64, n int, geometry string) Sky {
	stream := dist.NewStream(seed, "test")
	return must(NewSky(&stream, n, geometry))
}

func near(a, b Point) bool { return r3.Norm(r3.Sub(a, b)) < 0.01 }

func run(change func(*Experiment)) (Result, error) {
	e := Default()
	change(&e)
	return e.Run()
}

func measured(r Result) []float64 { return must(frame.Col[float64](r.Summary, "measured_rms")) }

func ExampleSolve() {
	sky := Sky{{0, 90}, {0, 20}, {120, 20}, {240, 20}}
	fix, err := Solve(sky.Signals(Point{X: 300, Y: -400, Z: 50}, 3*time.Millisecond))
	fmt.Printf("%.0f %v %v\n", fix.Position, fix.Offset(), err)
	// Output: {300 -400 50} 3ms <nil>
}

func TestTenMetresAre33Nanoseconds(t *testing.T) {
	if got := lightTime(10); got != 33 {
		t.Errorf("got %v", got)
	}
}

func TestFourSatellitesGivePositionAndClock(t *testing.T) {
	for seed := range uint64(200) {
		s := dist.NewStream(seed, "receiver")
		at, offset := Point{X: 1e5 * s.Normal(), Y: 1e5 * s.Normal(), Z: 1e3 * s.Normal()}, time.Duration(1e9*s.Normal())
		if fix := must(Solve(skyOf(seed, 4, "spread").Signals(at, offset))); !near(fix.Position, at) || fix.Offset() != offset {
			t.Errorf("seed %d: got %v, %v, want %v, %v", seed, fix.Position, fix.Offset(), at, offset)
		}
	}
}

// Signals leave at 0 and take 70 ms. A clock that then reads 72 ms is 2 ms ahead; with + cΔr it would be −2 ms.
func TestSignOfTheClockOffset(t *testing.T) {
	signals := sliceutil.Map([]Point{{X: 1}, {X: -1}, {Y: 1}, {Z: 1}}, func(direction Point) Signal {
		return Signal{r3.Scale(0.070*C, direction), 0.072 * C}
	})
	if got := must(Solve(signals)).Offset(); got != 2*time.Millisecond {
		t.Errorf("got %v", got)
	}
}

// One satellite overhead and three on the horizon can be worked out by hand.
func TestDilutionOfTheTextbookSky(t *testing.T) {
	got := must(Solve(Sky{{0, 90}, {0, 0}, {120, 0}, {240, 0}}.Signals(Point{}, 0))).DOP()
	if fmt.Sprintf("%.3f", got) != "{1.155 1.155 0.577 1.732}" {
		t.Errorf("got %+v", got)
	}
}

func TestThreeSatellitesNeedAPerfectClock(t *testing.T) {
	sky := Sky{{0, 30}, {120, 30}, {240, 30}}
	if _, err := Solve(sky.Signals(Point{}, 0)); !errors.Is(err, ErrTooFew) {
		t.Errorf("got %v", err)
	}
	// 1 µs is 299.8 m of range, and twice that in height, since sin 30° = 1/2.
	if got := must(solveTrustingClock(sky.Signals(Point{}, time.Microsecond))).Position; math.Abs(got.Z+599.6) > 0.1 {
		t.Errorf("got %v", got)
	}
}

func TestRangingHasAMirrorSolution(t *testing.T) {
	if got := must(Range2D(Signal{Point{X: -3, Y: 4}, 5}, Signal{Point{X: 3, Y: 4}, 5})); !near(got[0], Point{}) || !near(got[1], Point{Y: 8}) {
		t.Errorf("in a plane: got %v", got)
	}
	for seed := range uint64(100) {
		at := Point{X: 30, Y: -70, Z: 5}
		s := skyOf(seed, 3, "spread").Signals(at, 0)
		got := must(Range3D(s[0], s[1], s[2]))
		misfit := func(s Signal) bool { return math.Abs(r3.Norm(r3.Sub(got[1], s.From))-s.Range) > precision }
		if !near(got[0], at) || got[1].Z < earthRadius || slices.ContainsFunc(s, misfit) {
			t.Errorf("seed %d: got %v", seed, got)
		}
	}
}

func TestCoplanarSatellitesAreRefused(t *testing.T) {
	for _, sky := range []Sky{skyOf(1, 7, "coplanar"), {{30, 20}, {30, 60}, {210, 70}, {210, 15}}, make(Sky, 4)} {
		if _, err := Solve(sky.Signals(Point{}, 0)); !errors.Is(err, ErrGeometry) || !strings.Contains(err.Error(), "one plane") {
			t.Errorf("%v: got %v", sky, err)
		}
	}
}

func TestBadGeometryMultipliesTheError(t *testing.T) {
	good, bad := measured(must(Default().Run())), measured(must(run(func(e *Experiment) { e.Geometry = "cluster" })))
	if bad[0] < 10*good[0] || bad[2] < 10*good[2] {
		t.Errorf("spread %v, cluster %v", good, bad)
	}
}

func TestLiarIsDetectedWithFiveAndExcludedWithSix(t *testing.T) {
	for seed := range uint64(60) {
		for n := 4; n <= 8; n++ {
			signals, liar := skyOf(seed, n, "spread").Signals(Point{}, time.Millisecond), int(seed)%n
			signals[liar].Range += 3000
			switch fix, err := SolveChecked(signals, 0.01); {
			case n == 4 && err == nil && r3.Norm(fix.Position) > 1000:
			case n == 5 && errors.Is(err, ErrInconsistent):
			case n >= 6 && fix.Excluded == liar+1 && near(fix.Position, Point{}):
			default:
				t.Errorf("seed %d, %d satellites: got %+v, %v", seed, n, fix, err)
			}
		}
	}
}

func TestInternalDelayGoesIntoTheClockUnnoticed(t *testing.T) {
	prompt, late := measured(must(Default().Run())), measured(must(run(func(e *Experiment) { e.Delay = 5 * time.Microsecond })))
	if math.Abs(late[0]-prompt[0]) > precision || math.Abs(late[2]-5000) > 5 {
		t.Errorf("without delay %v, with it %v", prompt, late)
	}
}

func TestEllipseHolds95Percent(t *testing.T) {
	testenv.Slow(t)
	for geometry, lie := range map[string]float64{"spread": 3000, "random": 0, "street": 0, "cluster": 0} {
		r := must(run(func(e *Experiment) { e.Geometry, e.Lie, e.Fixes = geometry, lie, 4000 }))
		xs, ys := must(frame.Col[float64](r.Errors, "east_m")), must(frame.Col[float64](r.Errors, "north_m"))
		ex, ey := must(frame.Col[float64](r.Ellipse, "east_m")), must(frame.Col[float64](r.Ellipse, "north_m"))
		drawn := sliceutil.Count(sliceutil.UpTo(len(xs)), func(i int) bool { // left of every side of the outline
			return !slices.ContainsFunc(sliceutil.UpTo(len(ex)-1), func(j int) bool {
				return (ex[j+1]-ex[j])*(ys[i]-ey[j]) < (ey[j+1]-ey[j])*(xs[i]-ex[j])
			})
		})
		said := sliceutil.Count(must(frame.Col[bool](r.Errors, "inside")), func(in bool) bool { return in })
		if drawn < 3755 || drawn > 3845 || said < drawn || said > drawn+5 { // 3.3 standard deviations
			t.Errorf("%s: %d of 4000 are inside the outline, and %d are said to be", geometry, drawn, said)
		}
		for i, want := range must(frame.Col[float64](r.Summary, "predicted_rms")) {
			if got := measured(r)[i]; math.Abs(got/want-1) > 0.04 {
				t.Errorf("%s, row %d: measured %v, predicted %v", geometry, i, got, want)
			}
		}
	}
}

func TestExperimentFollowsFromItsSeed(t *testing.T) {
	first := must(Default().Run())
	if !reflect.DeepEqual(first, must(Default().Run())) || measured(first)[0] == measured(must(run(func(e *Experiment) { e.Seed++ })))[0] {
		t.Error("the same seed must give the same result, and another seed another")
	}
}

func TestSampleStaysWithinItsBound(t *testing.T) {
	stream, closest := dist.NewStream(1, "test"), 0.0
	for i := range 10_000 {
		got, bound, err := Sample(&stream, 4+i%9, []float64{0, 0.1, 10, mostNoise}[i%4])
		if err != nil || got.Abs() > bound {
			t.Fatalf("sample %d: error %v, bound %v, %v", i, got, bound, err)
		}
		closest = max(closest, float64(got)/float64(bound+1))
	}
	if closest < 0.8 {
		t.Errorf("errors reach only %.2f of their bound", closest)
	}
}

// The oracle tries every combination of extreme range errors.
func TestBoundIsTheWorstCase(t *testing.T) {
	for _, noise := range []float64{10, mostNoise} {
		for seed := range uint64(20) {
			sky, closest := skyOf(seed, 6, "spread"), 0.0
			for signs := range 1 << len(sky) {
				signals := sky.Signals(Point{}, 0)
				for i := range signals {
					signals[i].Range += noise * float64(2*(signs>>i&1)-1)
				}
				fix := must(Solve(signals))
				closest = max(closest, math.Abs(fix.Bias)/fix.worstBias(signals, noise))
			}
			if closest > 1 || closest < 0.98 {
				t.Errorf("noise %v, seed %d: the worst error is %v of the bound", noise, seed, closest)
			}
		}
	}
}

func TestBadInputIsNamed(t *testing.T) {
	sample := func(n int, noise float64) error { _, _, err := Sample(new(dist.Stream), n, noise); return err }
	a, b, c := Signal{Point{X: 1}, 1}, Signal{Point{X: 5}, 1}, Signal{Point{X: 9}, 1}
	cone, wild := skyOf(1, 5, "coplanar").Signals(Point{}, 0), skyOf(1, 4, "spread").Signals(Point{}, 0)
	cone[0], wild[0].Range = Signal{r3.Scale(2, cone[0].From), 2 * cone[0].Range}, 1e10
	twoLiars := skyOf(1, 7, "spread").Signals(Point{}, 0)
	twoLiars[0].Range, twoLiars[3].Range = twoLiars[0].Range+900, twoLiars[3].Range-2000
	for want, err := range map[string]error{
		"found 3":            sample(3, 1),
		"satellites = 33":    sample(33, 1),
		"noise = NaN":        sample(4, math.NaN()),
		"satellite 4":        failure(Solve([]Signal{a, b, c, {Range: math.NaN()}})),
		"one circle":         failure(Solve(cone)),
		"no position":        failure(Solve(wild)),
		"0 satellites could": failure(SolveChecked(twoLiars, 1)),
		"tolerance = 0":      failure(SolveChecked(cone, 0)),
		"no point":           failure(Range2D(a, b)),
		"must be apart":      failure(Range2D(a, a)),
		"must be at 0":       failure(Range2D(a, cone[0])),
		"range = -1":         failure(Range2D(a, Signal{Range: -1})),
		"one line":           failure(Range3D(a, b, c)),
		"fixes = 0":          failure(Experiment{}.Run()),
		`geometry = "ring"`:  failure(run(func(e *Experiment) { e.Geometry = "ring" })),
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q in it", err, want)
		}
	}
}

func BenchmarkSample(b *testing.B) {
	stream := dist.NewStream(1, "bench")
	for b.Loop() {
		if _, _, err := Sample(&stream, 8, 10); err != nil {
			b.Fatal(err)
		}
	}
}
