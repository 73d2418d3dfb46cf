package study

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
)

// writeSample writes a table of n draws, one for every two seconds.
func writeSample(t *testing.T, path, column, truth string, n int) {
	t.Helper()
	d := dist.Must(dist.Parse(truth))
	stream := dist.NewStream(1, path)
	text := fmt.Appendf(nil, "# recorded: %ds\n%s_s\n", 2*n, column)
	for range n {
		text = fmt.Appendf(text, "%.6f\n", d.Draw(&stream).Seconds())
	}
	if err := os.WriteFile(path, text, 0o666); err != nil {
		t.Fatal(err)
	}
}

// sweepRarely sweeps a small job with rare sampling.
func sweepRarely(words string) Table {
	const job = "clients=2 think=exp(5s) work=2s horizon=20s postures=unprotected sampling=rare trials=2048 "
	return Sweep(strings.Fields(job + words)...)
}

func enterRecordings(t *testing.T) {
	t.Chdir(t.TempDir())
	writeSample(t, "gc.csv", "pause", "pareto(40ms,2.5)", 5000)
	writeSample(t, "net.csv", "latency", "lognormal(8ms,0.5)", 1000)
}

func caveatsOfKind(table Table, kind string, columns ...string) []evidence.Caveat {
	isOther := func(c evidence.Caveat) bool { return c.Kind != kind }
	return slices.DeleteFunc(evidence.CaveatsOfShown(table.Frame(), columns), isOther)
}

const lateWrites = "unlocked_applied_per_year"

func TestAFitHasOneCaveatWithItsPrice(t *testing.T) {
	enterRecordings(t)
	fitted := sweepRarely("lease=30s pause=fit(gc.csv)")
	recorded := sweepRarely("lease=30s pause=file(gc.csv)")
	if got := caveatsOfKind(fitted, evidence.Tails, lateWrites); len(got) != 0 {
		t.Errorf("a fitted result has the general caveat %v", got)
	}
	if got := caveatsOfKind(recorded, evidence.Fitted, lateWrites); len(got) != 0 {
		t.Errorf("a result without a fit has the caveat %v", got)
	}
	caveats := caveatsOfKind(fitted, evidence.Fitted, lateWrites)
	if len(caveats) != 1 {
		t.Fatalf("got the caveats %v, want one", caveats)
	}
	price := recorded.Floats(lateWrites + "_high")[0] / fitted.Floats(lateWrites + "_high")[0]
	if price < 2 || math.Abs(caveats[0].Size/price-1) > 0.2 {
		t.Errorf("the caveat has the factor %v, and the two sweeps have %v", caveats[0].Size, price)
	}
}

func TestTheRecordingThatWidensAnIntervalIsNamed(t *testing.T) {
	enterRecordings(t)
	for words, want := range map[string]string{
		"pause=fit(gc.csv) wire=file(net.csv)":  "fit(net.csv,latency_s)",
		"pause=file(gc.csv) wire=fit(net.csv)":  "fit(gc.csv,pause_s)",
		"pause=file(gc.csv) wire=file(net.csv)": "fit(net.csv,latency_s)",
	} {
		caveats := caveatsOfKind(sweepRarely("lease=20s,30s "+words), evidence.ShortRecording, lateWrites)
		if len(caveats) != 1 || !strings.HasSuffix(caveats[0].Remedy, want) {
			t.Errorf("%s: got %v, want one caveat that offers %s", words, caveats, want)
		}
	}
}

func TestStoredPartsKeepTheErrorOfTheirFit(t *testing.T) {
	enterRecordings(t)
	var parts []Table
	var highs []float64
	for seed := 1; seed <= 3; seed++ {
		part := sweepRarely(fmt.Sprint("lease=30s pause=fit(gc.csv) seed=", seed))
		highs = append(highs, part.Floats(lateWrites + "_high")[0])
		part.Save("part.csv")
		parts = append(parts, Read("part.csv"))
	}
	pooled := Concat("part=1,2,3", parts...).GroupBy().Mean(lateWrites)
	got := pooled.Frame().Limits(lateWrites, 0)
	// All parts share the fit, so only the error over trials falls.
	if got.High > slices.Max(highs) || got.High < 0.6*slices.Min(highs) {
		t.Errorf("the pooled upper limit is %v, and those of the parts are %v", got.High, highs)
	}
	if caveats := caveatsOfKind(pooled, evidence.Fitted, lateWrites); len(caveats) != 1 || caveats[0].Size < 2 {
		t.Errorf("got the caveats %v, want one with the limit without the fit", caveats)
	}
}

// Rare sampling picks a replayed pause for each length that it draws, which plain trials never need to do.
func TestRareSamplingOfAFitAgreesWithPlainTrials(t *testing.T) {
	t.Chdir(t.TempDir())
	lengths := dist.Must(dist.Parse("pareto(100ms,1.5)"))
	stream := dist.NewStream(1, "pauses")
	text := []byte("# recorded: 1000s\nstart_s,pause_s\n")
	at := 0.0
	for range 1000 {
		length := lengths.Draw(&stream).Seconds()
		text = fmt.Appendf(text, "%.6f,%.6f\n", at, length)
		at += length + stream.Exponential()
	}
	if err := os.WriteFile("gc.csv", text, 0o666); err != nil {
		t.Fatal(err)
	}
	estimate := func(words string) frame.Limits {
		const job = "clients=1 think=1s work=2s lease=12s postures=unprotected pause=fit(gc.csv) "
		const column = "unlocked_applied_per_million"
		return Sweep(strings.Fields(job+words)...).Select(column).Frame().Limits(column, 0)
	}
	plain := estimate("trials=20000")
	rare := estimate("trials=4096 sampling=rare")
	if math.Abs(rare.Estimate/plain.Estimate-1) > 0.12 {
		t.Errorf("rare sampling gives %v, and plain trials %v", rare, plain)
	}
}
