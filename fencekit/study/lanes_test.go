package study

import (
	"os"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/plot/vg"

	"fence/fencekit"
	"fence/fencekit/audit"
	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/locks"
	"fence/internal/testenv"
)

func TestLanesShowTheRunThatARowCounted(t *testing.T) {
	testenv.Slow(t)
	ownCache(t)
	words := []string{"pause=2s,4s", "margin=1s,0s", "think=exp(2s),exp(5s)", "early-release=true,false", "writes=2",
		"pause-p=0.29", "horizon=30s", "warm-up=10s", "seed=5", "trials=2", "rows=trials"}
	Sweep(words...)
	cached := Sweep(words...)
	decoded := throughGob(t, cached.Where("margin", "0s"))
	for _, table := range []Table{cached, decoded, chancy.Sweep(append(words, "postures=check,chancy+fencing")...)} {
		for i := range table.f.Rows() {
			one := row(table, i)
			seed := uint64(frame.Must(frame.Cell[int64](one.f, "seed", 0)))
			shaped := one.Derive("x", func(Record) float64 { return 1 }).Select("sent")
			log := shaped.log(seed)
			wantCounts(t, log, one)
			if want := one.column("posture").Text(0); log.Header.Posture != want || log.Header.Seed != seed {
				t.Errorf("the log is of %s and seed %d, want\n%v", log.Header.Posture, log.Header.Seed, one)
			}
		}
	}
}

func TestLanesOfAPlainSweepAreThoseOfTheExperiment(t *testing.T) {
	e := fencekit.New()
	e.Params.Margin = time.Second
	least := Sweep("margin=0s,1s,2s", "postures=check", "trials=50").Least("margin", "abort_pct>=35")
	if got, want := least.log(707), frame.Must(e.Log(707, lease.Check)); !got.Equal(want) {
		t.Errorf("got the log of %s, want that of %s", got.Header.Params, want.Header.Params)
	}
}

func TestLanesNameThePostureAndTheFaults(t *testing.T) {
	table := With(mine, noFaults, destroyed).Sweep("trials=1", "postures=check,mine+fencing")
	for posture, want := range map[string]string{
		"check":        "seed 3, an expiry check",
		"mine+fencing": "seed 3, the posture “mine+fencing”",
	} {
		change := "Changed model: own faults none."
		if posture != "check" {
			change = "Changed model: own posture mine, own faults none."
		}
		title, caption, _ := table.Where("posture", posture).Lanes(3).Words()
		if !strings.HasPrefix(title, "Six unlocked writes are aborted.") ||
			!strings.Contains(caption, want) || !strings.Contains(caption, change) {
			t.Errorf("%s: got %q and %q", posture, title, caption)
		}
	}
}

func throughGob(t *testing.T, table Table) (decoded Table) {
	t.Helper()
	if err := decoded.GobDecode(frame.Must(table.GobEncode())); err != nil {
		t.Fatal(err)
	}
	return decoded
}

func TestLanesAfterAnInputFileHasChanged(t *testing.T) {
	t.Chdir(t.TempDir())
	write := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	before := map[string]string{"r.csv": "# recorded: 5s\npause_ms\n100\n", "p.yaml": "pause: file(r.csv)\n"}
	after := map[string]string{"r.csv": "# recorded: 5s\npause_ms\n9000\n", "p.yaml": "pause: 9s\n"}
	for _, c := range []struct{ words, changed string }{
		{"pause=file(r.csv),1s pause-p=0.29", "r.csv"}, {"pause=file(r.csv)", "r.csv"},
		{"params=p.yaml", "r.csv"}, {"params=p.yaml", "p.yaml"},
	} {
		for name, text := range before {
			write(name, text)
		}
		table := row(sweepWith(c.words+" postures=check trials=1 rows=trials"), 0)
		decoded := throughGob(t, table)
		wantCounts(t, decoded.log(1), table)
		write(c.changed, after[c.changed])
		wantCounts(t, table.log(1), table)
		if got := mistake(func() { decoded.Lanes(1) }); !strings.Contains(got, c.changed+" has changed") {
			t.Errorf("%v: got %q", c, got)
		}
	}
}

func TestPosturesNamedLikeDurations(t *testing.T) {
	table := With(Posture("250ms", mine.send), Posture("500ms", mine.send)).Sweep("postures=250ms,500ms", "trials=1")
	if got := table.Where("posture", "500ms").log(1).Header.Posture; got != "500ms" || table.f.Has("posture_ms") {
		t.Errorf("got the posture %q and the parameters %v", got, table.parameters)
	}
}

func TestLanesNeedOneRowOfASweep(t *testing.T) {
	decoded := throughGob(t, With(mine).Sweep("trials=1", "postures=mine"))
	checked := small().Where("posture", "check").Where("lease", "3s")
	for want, table := range map[string]Table{
		"6 rows, but must have one; choose one lease and margin": small().Where("posture", "check"),
		"must have one; choose one algorithm":                    SweepFamily(&election.Family, "runs=1"),
		"cannot repeat its trials":                               checked.GroupBy("lease").Mean("sent"),
		"the row has no margin of the sweep":                     checked.Least("margin", "abort_pct>99"),
		"stored without your functions":                          decoded,
	} {
		if got := mistake(func() { table.Lanes(1) }); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestLanesTakeARangeLinesAndNotes(t *testing.T) {
	lanes := Sweep("postures=unprotected", "trials=1").Lanes(707)
	title, _, alt := lanes.XRange("8s", "14s").VLine("11s", "alarm").Note("9s", "C1", "GC starts").Words()
	for _, want := range []string{"C1 makes an unlocked write", "from 8 s to 14 s", "at 11 s, with the label “alarm”",
		"C1 at 9 s says “GC starts”"} {
		if !strings.Contains(title+alt, want) {
			t.Errorf("%q and %q lack %q", title, alt, want)
		}
	}
	if _, _, alt := lanes.XRange(0, nil).Words(); !strings.Contains(alt, "from 0 s") {
		t.Errorf("a range from 0 gives %q", alt)
	}
}

func TestCaptionsOfLanes(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=plain", "n=2", "lease=10s", "work=lease/3", "writes=1", "runs=1",
		"P1.start=0s", "P2.start=1s", "P1.pause=15s", "pause-at=2s", "fence=none,lower")
	bare, fenced := table.Where("fence", "none"), table.Where("fence", "lower")
	captionOf := func(f Figure) string { return f.For("acm").Figure().Caption }
	check := func(name, caption string, counts map[string]int) {
		for text, want := range counts {
			if got := strings.Count(caption, text); got != want {
				t.Errorf("%s: %q occurs %d times, want %d: %s", name, text, got, want, caption)
			}
		}
		if words := len(strings.Fields(caption)); words > 70 {
			t.Errorf("%s: %d words: %s", name, words, caption)
		}
	}
	check("panels", captionOf(Stack(bare.Lanes(1), fenced.Lanes(1)).Letters()), map[string]int{
		"lease=10s": 1, "P1.pause=15s": 1, "work=lease/3": 1, "3.33": 0, "pause-at": 0, "plain": 0,
		"(a) With fence=none": 1, "(b) With fence=lower": 1, "fence=": 2, "destroys": 1, "refused": 1})
	check("a range", captionOf(bare.Lanes(1).XRange("0s", "5s")), map[string]int{"part of": 1, "destroys": 0})
	own := captionOf(bare.Caption("A pause loses a write.").Lanes(1).XRange("1s", "30s"))
	check("own sentence", own, map[string]int{"Leases and writes": 0, "fence=none": 1, "destroys": 1})
	if !strings.HasPrefix(own, "A pause loses a write. ") {
		t.Errorf("the caption does not begin with the author's sentence: %s", own)
	}
}

func TestAViolationThatThePictureLacksIsExplained(t *testing.T) {
	setting := []string{"algorithm=plain", "n=2", "lease=6s", "renew=2s", "lead=20s", "runs=2",
		"fault=at 7s partition leader <-> svc"}
	for check, want := range map[string]bool{"check=clock margin=2s": true, "check=none": false} {
		table := SweepFamily(&locks.Family, append(setting, strings.Fields(check)...)...)
		if text := table.Select("takeover_s").String(); strings.Contains(text, "failed") != want {
			t.Errorf("%s: want failed checks in the caveat: %v\n%s", check, want, text)
		}
		log, _ := table.familyLog(1)
		verdict := locks.Family.Rules[0].Judge(log)
		if verdict.Outcome != audit.Violated || strings.Contains(verdict.Sentence, "failed check") != want {
			t.Errorf("%s: got %v", check, verdict)
		}
	}
}

func TestLanesForAVenueFitItsColumn(t *testing.T) {
	lanes := leaderSweep("fault=at 5s pause leader for 3s", "runs=1").Lanes(1).For("ieee")
	if got := lanes.Figure().Width; got > 3.5*vg.Inch {
		t.Errorf("got a width of %v in, want at most 3.5", got/vg.Inch)
	}
}
