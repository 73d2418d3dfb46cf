package study

import (
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/internal/notebook/cellserver"
	"fence/internal/notebook/sweepcache"
)

const gcLog = `[0.012s][info][gc] Using G1
[10.100s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 71M->26M(81M) 100.000ms
[22.000s][info][gc] GC(1) Pause Full (G1 Compaction Pause) 42M->21M(81M) 2000.000ms
`

const hostsTable = `# recorded: 20s
start,host,pause_ms
2026-03-02T10:00:01.500Z,a,100
2026-03-02T10:00:02.500Z,b,2000
2026-03-02T10:00:11.500Z,a,2000
2026-03-02T10:00:12.500Z,b,100
`

func inFolderWith(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReadGivesThePausesOfALog(t *testing.T) {
	inFolderWith(t, map[string]string{"gc.log": gcLog, "hosts.csv": hostsTable, "results.dat": "wait_ms\n5\n"})
	log := Read("gc.log")
	if !slices.Equal(log.Floats("pause_ms"), []float64{100, 2000}) ||
		!slices.Equal(log.Floats("time_s"), []float64{10, 20}) {
		t.Errorf("got %v", log)
	}
	hosts := Read("file(hosts.csv)").Where("host", "b").Where("time", ">2026-03-02T10:00:10Z")
	if !slices.Equal(hosts.Floats("pause_ms"), []float64{100}) {
		t.Errorf("got %v", hosts)
	}
}

func TestReadNamesWhyALogGivesNoPauses(t *testing.T) {
	inFolderWith(t, map[string]string{"empty.log": "", "app.log.1": "INFO started\n", "results.bin": "wait_ms\n5\n",
		"idle.log": "[0.012s][info][gc] Using G1\n", "a_lat.1.log": "1, 52000, 1, 4096, 0\n"})
	for name, cause := range map[string]string{
		"missing.log": "read file",
		"~/gc.log":    "only a shell expands ~",
		"empty.log":   "is empty",
		"app.log.1":   "no line shows a pause",
		"idle.log":    "without a complete pause",
		"a_lat.1.log": "a log of fio",
		"results.bin": "unknown file extension",
	} {
		got := mistake(func() { Read(name) })
		wantAll(t, name, got, cause)
		if name != "results.bin" && strings.Contains(got, "extension") {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestARemarkOnARecordingAppearsOnceInANotebook(t *testing.T) {
	t.Setenv(cellserver.KernelEnv, filepath.Join(t.TempDir(), "socket"))
	a, b := t.Name()+" a", t.Name()+" b"
	first := unsaid([]string{a, a})
	printed.Delete(a) // the next cell is another program
	if second := unsaid([]string{a, b}); !slices.Equal(first, []string{a}) || !slices.Equal(second, []string{b}) {
		t.Errorf("got %q, and then %q", first, second)
	}
}

func TestAScaledRecordingEqualsAFileOfScaledPauses(t *testing.T) {
	const header = "# recorded: 20s\npause_ms\n"
	inFolderWith(t, map[string]string{"1.csv": header + "100\n2000\n", "2.csv": header + "200\n4000\n"})
	t.Setenv(sweepcache.Env, t.TempDir())
	model := With(Param("k", "1"))
	aborts := func(m Model, words ...string) []float64 {
		return m.Sweep(append(words, "postures=check", "trials=40")...).Floats("aborted")
	}
	for _, rate := range []string{"clients=3", "pause-rate=0.3", "pause-p=0.29"} {
		want := aborts(Model{}, "pause=file(1.csv),file(2.csv)", rate)
		for how, got := range map[string][]float64{
			"a list":             aborts(Model{}, "pause=file(1.csv),file(1.csv)*2", rate),
			"a varied factor":    aborts(model, "pause=file(1.csv)*k", "k=1,2", rate),
			"a list with one":    aborts(model, "pause=file(1.csv),file(1.csv)*k", "k=2", rate),
			"a built-in divisor": aborts(Model{}, "pause=file(2.csv)/2,file(2.csv)/writes", rate),
		} {
			if !slices.Equal(got, want) || want[0] == want[1] {
				t.Errorf("%s, %s: got %v, want %v", rate, how, got, want)
			}
		}
	}
	late := func(m Model, words ...string) []float64 {
		return m.SweepFamily(&locks.Family, append(words, "algorithm=plain", "lease=10s", "work=7s", "runs=10")...).
			Floats("unlocked_applied")
	}
	want := late(Model{}, "pause=file(1.csv),file(2.csv)")
	if got := late(model, "pause=file(1.csv)*k", "k=1,2"); !slices.Equal(got, want) || want[0] == want[1] {
		t.Errorf("locks: got %v, want %v", got, want)
	}

	sweep := func() Table { return Sweep("pause=file(1.csv)*writes", "postures=check", "trials=40") }
	before := sweep()
	wantAll(t, "the inputs", before.origin().text("inputs"), "1.csv")
	if err := os.Rename("2.csv", "1.csv"); err != nil {
		t.Fatal(err)
	}
	if slices.Equal(sweep().Floats("aborted"), before.Floats("aborted")) {
		t.Error("the cache has outlived the recording")
	}
}

func TestARecordingWithoutItsLengthNeedsARate(t *testing.T) {
	inFolderWith(t, map[string]string{"bare.csv": "pause_ms\n4000\n", "hosts.csv": hostsTable,
		"bare.yaml": "pause: file(bare.csv)\n", "rated.yaml": "pause: file(bare.csv)\npause-p: 0.29\n"})
	for _, word := range []string{"pause=file(bare.csv)", "pause=1s,file(bare.csv)", "pause=file(bare.csv)*writes",
		"pause=mix(0.5:file(hosts.csv),0.5:1s)", "params=bare.yaml"} {
		wantAll(t, word, mistake(func() { Sweep(word, "trials=2") }), "pause-p or pause-rate")
		Sweep(word, "pause-p=0.29", "trials=2")
		Sweep(word, "pause-rate=0.1,0.2", "trials=2")
	}
	Sweep("params=rated.yaml", "trials=2")
	if rate := Sweep("pause=file(hosts.csv)", "trials=2").source.grid.Combinations[0].Params.PauseRate; rate != 0.1 {
		t.Errorf("two pauses of each host in 20 s: got a rate of %v", rate)
	}
}

func TestRefusedPctIsAShareOfAllWrites(t *testing.T) {
	sweep := func(more ...string) Table {
		return Sweep(append(more, "postures=check,fencing,check+fencing", "versus=posture:fencing")...)
	}
	plain, rare := sweep("trials=600"), sweep("sampling=rare", "trials=3000")
	for i, r := range plain.Rows() {
		share := 100 * r.Float("refused") / (r.Float("sent") + r.Float("aborted"))
		if math.Abs(r.Float("refused_pct")-share) > 1e-9 {
			t.Errorf("row %d: got %v %%, want %v %%", i, r.Float("refused_pct"), share)
		}
		if other := rare.Rows()[i]; other.Float("refused_pct_low") > r.Float("refused_pct_high") ||
			other.Float("refused_pct_high") < r.Float("refused_pct_low") {
			t.Errorf("row %d: plain and rare sampling disagree:\n%v\n%v", i, plain.Select("refused_pct"),
				rare.Select("refused_pct"))
		}
	}
	shares := plain.Floats("refused_pct")
	if got := plain.Floats("refused_pct_diff")[2]; got != shares[2]-shares[1] ||
		!evidence.IsExact(plain.column("refused_pct"), 0) {
		t.Errorf("got %v", plain.Select("refused_pct", "refused_pct_diff"))
	}

	// The delta method, from the rows of the single trials.
	trials := Sweep("postures=fencing", "rows=trials", "trials=600")
	refused, sent := trials.Floats("refused"), trials.Floats("sent")
	var writes, squares float64
	for i := range sent {
		residual := refused[i] - shares[1]/100*sent[i]
		writes, squares = writes+sent[i], squares+residual*residual
	}
	width := plain.Floats("refused_pct_high")[1] - plain.Floats("refused_pct_low")[1]
	if want := 100 * 2 * 1.96 * math.Sqrt(squares) / writes; math.Abs(width/want-1) > 0.03 {
		t.Errorf("the interval has a width of %v, want %v", width, want)
	}
}
