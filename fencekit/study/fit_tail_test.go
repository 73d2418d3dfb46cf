package study

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/internal/golden"
)

const drawnLog = "../../data/drawn-gc.log"

// writeStalls writes a table of two hosts with a row every 2 s, so that the longer durations overlap.
func writeStalls(t *testing.T, path, column string, unit time.Duration) {
	s, d := dist.NewStream(1, "stalls"), dist.Must(dist.Parse("pareto(300ms,1.8)"))
	text := fmt.Appendf(nil, "time_s,host,%s\n", column)
	for row := range 3000 {
		text = fmt.Appendf(text, "%d,h%d,%g\n", 2*row, row%2, float64(d.Draw(&s).Round(time.Microsecond))/float64(unit))
	}
	if err := os.WriteFile(path, text, 0o666); err != nil {
		t.Fatal(err)
	}
}

// checkSameFit compares the curves of a figure with the distribution that a parameter of a sweep gets.
func checkSameFit(t *testing.T, f Figure, parameter, text string) {
	t.Helper()
	d := dist.Must(recordings.ParserFor(parameter, recordings.Open).Parse(text))
	if d.Replay().IsZero() {
		d = d.Merged()
	} else { // Tail describes independent draws, but a replay has the lengths as they were logged
		d = dist.Must(dist.Must(dist.Empirical(d.Recordings()[0])).Fitted())
	}
	recorded, curve := d.Recordings()[0].Durations, f.layers[0].figure.t
	unit := float64(f.x.column.TimeUnit())
	lengths := curve.Floats(f.x.column.Name)
	if f.t.Len() != len(recorded) || math.Round(lengths[0]*unit) != float64(d.Sources()[0].FittedAbove()) ||
		slices.Max(lengths)*unit < 2*float64(slices.Max(recorded)) {
		t.Errorf("%s: the figure has %d values and the fit spans %v to %v; the sweep has %d", text, f.t.Len(),
			lengths[0], slices.Max(lengths), len(recorded))
	}
	for suffix, tail := range map[string]dist.Dist{"": d, "_low": d.Lightest(), "_high": d.Heaviest(time.Hour)} {
		for i, got := range curve.Floats(cdfColumn + suffix) {
			want := tail.Tail()(time.Duration(math.Round(lengths[i] * unit)))
			if !(math.Abs(got-want) <= 1e-6*want) {
				t.Fatalf("%s: fraction%s above %v is %v, but the sweep has %v", text, suffix, lengths[i], got, want)
			}
		}
	}
}

func TestFitTailShowsTheFitOfASweep(t *testing.T) {
	checkSameFit(t, Read(drawnLog).FitTail("pause"), "pause", "fit("+drawnLog+")")

	t.Chdir(t.TempDir())
	writeStalls(t, "pauses.csv", "pause_s", time.Second)
	pauses := Read("pauses.csv")
	checkSameFit(t, pauses.FitTail("pause"), "pause", "fit(pauses.csv)")
	if n := pauses.FitTail("pause").t.Len(); n >= pauses.Len() {
		t.Errorf("pauses that overlap must count once, but %d of %d are left", n, pauses.Len())
	}

	// With a length, a sweep replays the pauses, and does not join those that are adjacent.
	text := append([]byte("# recorded: 100m\n"), frame.Must(os.ReadFile("pauses.csv"))...)
	if err := os.WriteFile("timed.csv", text, 0o666); err != nil {
		t.Fatal(err)
	}
	checkSameFit(t, Read("timed.csv").FitTail("pause"), "pause", "fit(timed.csv)")

	host := pauses.Where("host", "h1")
	host.Save("host.csv")
	checkSameFit(t, host.FitTail("pause"), "pause", "fit(host.csv)")

	writeStalls(t, "writes.csv", "latency_us", time.Microsecond)
	checkSameFit(t, Read("writes.csv").FitTail("latency_us"), "wire", "fit(writes.csv)")
}

// drawnValues returns a table of n draws in milliseconds, in the column wait_ms.
func drawnValues(text string, n int) Table {
	s, d := dist.NewStream(1, "values"), dist.Must(dist.Parse(text))
	values := make([]float64, n)
	for i := range values {
		values[i] = 1000 * d.Draw(&s).Seconds()
	}
	return From(frame.Must(frame.New(frame.Floats("wait_ms", values))))
}

func TestFitTailDescribesAnyTail(t *testing.T) {
	var words []string
	for _, text := range []string{"uniform(1ms,2ms)", "exp(40ms)", "pareto(10ms,0.6)", "mix(0.5:0s,0.5:exp(1s))",
		"mix(0.999:lognormal(50ms,0.6),0.001:lognormal(8s,0.4))"} {
		table := drawnValues(text, 5000)
		fit := newTailFit(table.asRecording("wait_ms"), table.column("wait_ms"))
		for _, length := range fit.comparedLengths() {
			if want := table.Where("wait", ">"+length.String()).Len(); fit.countAbove(length) != want {
				t.Errorf("%s: %d values are above %v, not %d", text, want, length, fit.countAbove(length))
			}
		}
		f := table.FitTail("wait").For("ieee").Title("Waits")
		if _, err := f.Bytes("pdf"); err != nil {
			t.Errorf("%s: %v", text, err)
		}
		_, caption, _ := f.Words()
		words = append(words, text+": "+caption)
	}
	_, caption, alt := Read(drawnLog).FitTail("pause").Words()
	golden.Check(t, "testdata/fitted_tails.txt", strings.Join(append(words, caption, alt), "\n\n")+"\n")
}

func TestFitTailPicture(t *testing.T) {
	f := Read(drawnLog).FitTail("pause").DPI(110)
	golden.CheckPicture(t, "testdata/fitted_tail.png", frame.Must(f.Bytes("png")))
}

func TestFitTailRefuses(t *testing.T) {
	waits := drawnValues("exp(40ms)", 400)
	accepts(t, func() { waits.FitTail("wait") })
	refuses(t, "399 values, but a fit needs 400", func() { waits.Head(399).FitTail("wait") })
	refuses(t, "different lengths", func() { drawnValues("40ms", 500).FitTail("wait") })
	refuses(t, "give its unit", func() { waits.Unit("wait", "").FitTail("wait") })
	refuses(t, "does not apply to a fitted tail", func() { waits.FitTail("wait").By("wait") })
	refuses(t, "select one setting", func() {
		Sweep("lease=3s,5s", "trials=5", "rows=trials").FitTail("both_held_ms")
	})
}
