package tabletest

import (
	"bytes"
	"io"
	"reflect"
	"slices"
	"testing"
	"time"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/fencekit/frame"
	"fence/fencekit/study"
	"fence/internal/cputime"
)

// sixRows returns six rows that Where takes from a sweep, and the same rows swept alone.
func sixRows(t testing.TB, leases, margins string) (taken, alone study.Table) {
	t.Setenv("FENCE_CACHE", "off")
	whole := study.Sweep("lease="+leases, "margin="+margins, "trials=20")
	taken = whole.Where("lease", "3010ms").Where("margin", "0s", "20ms")
	return taken, study.Sweep("lease=3010ms", "margin=0s,20ms", "trials=20")
}

func storedBytes(t study.Table) int {
	registry, mode := codec.NewRegistry(), codec.Mode{Final: true}
	var b bytes.Buffer
	frame.Must(registry.Write(&b, []*codec.Graph{registry.Scan(reflect.ValueOf(&t), mode)}, mode))
	return b.Len()
}

func gobBytes(t study.Table) int { return len(frame.Must(t.GobEncode())) }

func TestAFewRowsAreStoredWithoutTheirSweep(t *testing.T) {
	ofLarge, _ := sixRows(t, "3010ms..3200ms/10ms", "0s..380ms/20ms")
	ofSmall, _ := sixRows(t, "3010ms,3020ms", "0s..40ms/20ms")
	for name, size := range map[string]func(study.Table) int{"the kernel": storedBytes, "gob": gobBytes} {
		if large, small := size(ofLarge), size(ofSmall); large > small*11/10 {
			t.Errorf("%s stores %d bytes for six rows of 1,200, and %d for six of 18", name, large, small)
		}
	}
}

func TestAFewRowsKeepTheirBaselinesAndRuns(t *testing.T) {
	t.Setenv("FENCE_CACHE", "off")
	whole := study.Sweep("lease=2s,3s,4s", "margin=0s,1s,2s", "trials=50")
	last := func(t study.Table) study.Table {
		t = inLaterCell(t.Where("posture", "!=unprotected").Where("lease", ">=3s"))
		return inLaterCell(t.Sort("-lease", "posture").Head(4).Where("margin", "1s"))
	}
	const ratio = "unlocked_applied_ratio"
	got, want := last(whole).Select(ratio), last(whole.Select(ratio))
	for _, name := range []string{ratio, ratio + "_low", ratio + "_high"} {
		if got.Len() != 1 || !slices.Equal(got.Floats(name), want.Floats(name)) {
			t.Errorf("%s is %v, want %v", name, got.Floats(name), want.Floats(name))
		}
	}
	alone := study.Sweep("lease=4s", "margin=1s", "postures=check", "trials=50")
	_, _, gotRun := last(whole).Lanes(3).Words()
	if _, _, wantRun := alone.Lanes(3).Words(); gotRun != wantRun {
		t.Errorf("the run is %q, want %q", gotRun, wantRun)
	}
}

// BenchmarkSixRows measures what a later cell does with six rows of 30,000, against six rows swept alone.
func BenchmarkSixRows(b *testing.B) {
	taken, alone := sixRows(b, "3010ms..4s/10ms", "0s..1980ms/20ms")
	for _, c := range []struct {
		name string
		use  func(study.Table)
	}{
		{"show", func(t study.Table) {
			_ = t.String()
			frame.Must(t.Bytes("html"))
		}},
		{"plot", func(t study.Table) {
			check(t.Plot("margin", "abort_pct").By("posture").EncodeScreen(io.Discard, 2))
		}},
	} {
		b.Run(c.name, func(b *testing.B) {
			var ofTaken, ofAlone time.Duration
			for b.Loop() {
				ofTaken += cputime.Measure(func() { c.use(inLaterCell(taken)) })
				ofAlone += cputime.Measure(func() { c.use(inLaterCell(alone)) })
			}
			b.ReportMetric(float64(ofTaken)/float64(ofAlone), "x/alone")
			b.ReportMetric(float64(storedBytes(taken))/1e3, "stored-kB")
			b.ReportMetric(float64(gobBytes(taken))/1e3, "gob-kB")
		})
	}
}
