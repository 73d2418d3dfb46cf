package gps

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/gonum/spatial/r3"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

func solveText(text string, speed float64, trustClock bool) (frame.Frame, error) {
	x, err := ReadExercise(strings.NewReader(text), "test")
	if err != nil {
		return frame.Frame{}, err
	}
	x.Speed, x.TrustClock = speed, trustClock
	return x.Solve()
}

func TestThePublishedExercise(t *testing.T) {
	f := frame.Must(solveText(string(frame.Must(os.ReadFile("../../../data/exercises/gps.csv"))), 0, false))
	for column, want := range map[string][2]float64{"x": {-41.77271, 1e-4}, "y": {-16.78919, 1e-4},
		"z": {6370.0596, 1e-4}, "clock_offset": {-3.201566e-3, 1e-9}} {
		if got := frame.Must(frame.Cell[float64](f, column, 0)); f.Rows() != 1 || math.Abs(got-want[0]) > want[1] {
			t.Errorf("%s = %v in %d rows, want %v in one", column, got, f.Rows(), want[0])
		}
	}
}

// The answers follow from the triangles 3-4-5 and 5-12-13.
func TestExercisesOnPaper(t *testing.T) {
	for _, c := range []struct {
		text       string
		speed      float64
		trustClock bool
		want       string
	}{
		{"x,y,range\n0,0,5\n6,0,5", 0, true, "Two positions fit: (3, 4), and (3, -4)."},
		{"x,y,range\n0,0,5\n6,0,5\n3,16,12", 0, true, "The receiver is at (3, 4)."},
		{"x,y,range\n0,0,2\n6,0,4", 0, true, "The receiver is at (2, 0)."},
		{"x,y,range\n0,0,0\n3,4,5\n0,2,2", 0, true, "The receiver is at (0, 0)."},
		{"x,y,range\n0,0,7\n6,0,7\n8,16,15", 0, false, "at (3, 4) with a clock that adds 2 to every range."},
		{"x,y,range\n1,0,2\n-1,0,2\n0,1,2\n0,-1,2", 0, false, "at (0, 0) with a clock that adds 1 to"},
		{"x,y,range\n9,0,8\n-9,0,8\n0,9,8\n0,-9,8", 0, true, "The best fit is (0, 0). It misses a range by 1."},
		{"x,y,z,range\n3,0,0,5\n0,3,0,5\n-3,0,0,5\n0,0,0,4", 0, true, "fit: (0, 0, 4), and (0, 0, -4)."},
		{"x,y,delay\n0,0,2\n6,0,2\n8,16,6", 2, false, "at (3, 4) with a clock that is 0.5 behind."},
		{"X (km);Y_m;Distance in m\n0;0;500\n0,6;0;500\n0,3;1600;1200", 0, true, "at (0.3, 0.4) km."},
		{"x_km,y_km,sent_ms,received_ms\n0,0,1800000000005,1800000000011\n1800,0,1800000000005,1800000000011\n" +
			"2400,4800,1799999999997,1800000000011", 3e8, false, "(900, 1200) km with a clock that is 0.001 s ahead"},
		{"x_km,y_km,sent,received\n0,0,12:00:00.005,13:00:00.010\n1800,0,12:00:00.005,13:00:00.010\n" +
			"2400,4800,11:59:59.997,13:00:00.010", 3e8, false, "(900, 1200) km with a clock that is 3600 s ahead"},
	} {
		f, err := solveText(c.text, c.speed, c.trustClock)
		if err != nil || !strings.Contains(f.Caption(), c.want) {
			t.Errorf("%q: got %q, %v; want %q", c.text, f.Caption(), err, c.want)
		}
	}
}

// Ranges are computed from a known receiver, which must be among the solutions. Every solution must give those ranges.
func TestLocateFindsTheReceiver(t *testing.T) {
	testenv.Slow(t)
	r := dist.NewStream(1, "locate")
	ambiguous := 0
	for i := range 2000 {
		planar, trustClock, n := i&1 != 0, i&2 != 0, 4+i/4%3
		point := func() Point { return Point{X: r.Normal(), Y: r.Normal(), Z: r.Normal() * float64(1-i&1)} }
		receiver, bias := point(), r.Normal()
		if planar {
			n--
		}
		if trustClock {
			n, bias = n-1, 0
		}
		signals := make([]Signal, n)
		for k := range signals {
			from := point()
			signals[k] = Signal{from, r3.Norm(r3.Sub(from, receiver)) + bias}
		}
		found, _, err := locate(signals, planar, trustClock)
		isReceiver := func(s solution) bool { return r3.Norm(r3.Sub(s.Position, receiver)) < 1e-4 }
		if err != nil || !slices.ContainsFunc(found, isReceiver) {
			t.Fatalf("case %d: got %v, %v; want %v", i, found, err, receiver)
		}
		for _, s := range found {
			for _, signal := range signals {
				if math.Abs(r3.Norm(r3.Sub(signal.From, s.Position))+s.Bias-signal.Range) > 1e-6 {
					t.Fatalf("case %d: %v does not fit %v", i, s, signal)
				}
			}
		}
		if len(found) == 2 && !trustClock {
			ambiguous++
		}
	}
	if ambiguous == 0 {
		t.Error("no case with an unknown clock had two solutions")
	}
}

func TestLocateAgreesWithSolveOnNoisyRanges(t *testing.T) {
	r := dist.NewStream(1, "noisy")
	for i := range 200 {
		signals := frame.Must(NewSky(&r, 5+i%6, "random")).Signals(Point{}, time.Millisecond)
		for k := range signals {
			signals[k].Range += 50 * r.Normal()
		}
		want := frame.Must(Solve(signals))
		found, _, err := locate(signals, false, false)
		if err != nil || len(found) != 1 || r3.Norm(r3.Sub(found[0].Position, want.Position)) > 0.1 ||
			math.Abs(found[0].dop/want.DOP().Geometric-1) > 1e-4 {
			t.Fatalf("case %d: got %v, %v; want %v", i, found, err, want)
		}
	}
}

var badExercises = map[string]string{
	"":                                            "it must have x, y",
	"x,y,sent\n0,0,1":                             `"sent" and "received"`,
	"x,y,range,delay\n0,0,1,1":                    "one measurement",
	"x,y,range,distance\n0,0,1,1":                 "both give range",
	"x_mi,y_mi,range_mi\n0,0,1":                   "must be m or km",
	"x_m,y_m,delay_m\n0,0,1":                      "must be s, ms, us or ns",
	"x_km,y_km,range\n0,0,1":                      `needs a unit, as in "range [km]"`,
	"x_km,y_km,delay\n0,0,1":                      `needs a unit, as in "travel time [s]"`,
	"x,y,delay_s\n0,0,1":                          "x needs one too",
	"x,y,delay\n0,0,1":                            "give the speed",
	"x,y,range\n0,0,1\n0,,1":                      `line 3: y: "" must be a plain number`,
	"x,y,range\n0,0,1\n0,1,NaN":                   `"NaN" must be a plain number`,
	"x,y,sent,received\n0,0,5,12:00:01":           "mix times of day with numbers",
	"x,y,range\n0,0,5\n6,0,5":                     "found 2, but solving for x, y and the clock needs 3",
	"x,y,range\n1,1,5\n1,1,5\n1,1,5":              "at the same place",
	"x,y,range\n0,0,1\n1,0,2\n2,0,3":              "do not determine a position",
	"x,y,range\n0,0,1\n1,0,9\n0,1,1":              "no position fits",
	"x,y,range\n" + strings.Repeat("1,2,3\n", 33): "32 at most",
}

func TestBadExercises(t *testing.T) {
	for text, want := range badExercises {
		if _, err := solveText(text, 0, false); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60q: got %v, want %q", text, err, want)
		}
	}
}

func FuzzExercise(f *testing.F) {
	f.Add("x,y,range\n0,0,7\n6,0,7\n8,16,15\n1,1,1", false)
	f.Add("x_km;y_m;z_m;sent;received\n0;0;1;12:00:00;12:00:01\n1;0;0;12:00:00;12:00:01\n0;1;0;12:00;12:00:01", true)
	f.Fuzz(func(t *testing.T, text string, trustClock bool) {
		answer, err := solveText(text, 0, trustClock)
		if err == nil && (strings.Contains(answer.Caption(), "NaN") || strings.Contains(answer.Caption(), "Inf")) {
			t.Error(answer.Caption())
		}
	})
}
