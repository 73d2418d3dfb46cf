package study

import (
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/clocksync"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/nb"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

func TestPlusMinusJoinsAMeanAndItsDeviation(t *testing.T) {
	groups := readText(t, "n,wait_ms\n1,10\n1,20\n1,30\n2,2000\n2,2000\n3,5\n", "n").GroupBy("n")
	mean, sd := frame.Mean("wait_ms"), frame.SD("wait_ms")
	table := groups.Summarise(mean, sd).PlusMinus().layout(false)
	const want = "[n wait (ms)] [[1 20 ± 10] [2 2,000 ± 0] [3 5.00 ± -]]"
	if got := fmt.Sprint(table.Head, table.Rows); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	wantAll(t, "the caption", table.Caption, "standard deviation")
	if head := groups.Summarise(mean.Interval(), sd).PlusMinus().layout(false).Head; len(head) != 3 {
		t.Errorf("beside an interval, the deviation needs its own column; got %q", head)
	}
}

func TestSeveralMeasuresAcrossFitOneFloat(t *testing.T) {
	latex := func(systems int) string {
		text := "system,load,a,b\n"
		for i := range 2 * systems {
			text += fmt.Sprintf("the-system-%d,%d,%d,%d\n", i/2, i%2, 10+i, 50+i)
		}
		content := nb.Must(readText(t, text, "system", "load").Across("system").Bytes("tex"))
		return strings.Join(strings.Fields(string(content)), " ")
	}
	wantAll(t, "side by side", latex(2), `\cmidrule(l){2-3}\cmidrule(l){4-5}`, "1 & 11 & 13 & 51 & 53")
	wantAll(t, "stacked", latex(5), "a & 0 & 10 & 12 & 14 & 16 & 18", "& 1 & 51 & 53 & 55 & 57 & 59")
	if got := strings.Count(latex(5), `\begin{table`); got != 1 {
		t.Errorf("got %d floats, want 1", got)
	}
}

func TestALeaderThatCannotWriteHasACaveat(t *testing.T) {
	for _, sides := range []string{"leader", "leader <-> S", "leader <-> svc", "leader -> svc"} {
		steps := plainLocks("lease=10s", "renew=1s", "lead=10s", "rows=2s", "runs=2", "fault=at 3s partition "+sides)
		during := steps.Where("time", "6s").XYs("leader_pct", "applied_per_s")[0]
		misleads := during.X == 100 && during.Y == 0
		if caption := steps.Plot("time", "leader_pct").Figure().Caption; strings.Contains(caption, "store") != misleads {
			t.Errorf("%s: %v %% led with %v writes a second, and the caption is %q", sides, during.X, during.Y, caption)
		}
	}
}

func TestOnlyAnExactZeroGivesAPreventedEvent(t *testing.T) {
	between := Sweep("lease=10s,12s", "work=1s", "postures=check,fencing", "margin=8s", "trials=2").
		Derive("between", func(r Record) float64 { return 1 / r.Float("work_destroyed_per_trial") })
	for posture, want := range map[string]int{"fencing": 2, "check": 0} {
		c, got := between.Where("posture", posture).column("between"), 0
		for row := range c.Len() {
			got += len(evidence.OfKind(c.Notes(row), evidence.Infinite))
		}
		if got != want || c.Text(0) != "+Inf" {
			t.Errorf("%s: %d cells are infinite by construction, want %d; the first is %s", posture, got, want, c.Text(0))
		}
	}
	wantShown(t, between.Plot("lease", "between"), "infinite (prevented)", "prevent the event")
}

func TestJoinedSweepsNameTheirOwnSettings(t *testing.T) {
	both := Concat("design=a,b", Sweep("trials=2"), Sweep("trials=2", "clients=5"))
	wantAll(t, "the caption", both.Bars("design", "abort_pct").Figure().Caption, "clients = 5 (design “b”)")
}

func TestALongSeriesBreaksAtAGap(t *testing.T) {
	text := "minute,y\n"
	for i := range 40 {
		text += fmt.Sprintf("%d,1\n", i+i/20*10)
	}
	wantAll(t, "the caption", readText(t, text, "minute").Plot("minute", "y").Figure().Caption, "minute 30")
	spaced := readText(t, text+"64,1\n128,1\n", "minute").Plot("minute", "y")
	wantNone(t, "growing steps", spaced.Figure().Caption, "minute 64", "minute 128")
}

func TestOwnFirstSentenceKeepsTheFaultOfOffsets(t *testing.T) {
	const fault = "at 1s lose 1 for 1s"
	config := nb.Must(clocksync.Family.Config("cristian", protocol.Setting{N: 1, Seed: 1}.With("fault", fault)))
	offsets := From(nb.Must(clocksync.Offsets(nb.Must(sim.Run(config)).Log)))
	wantAll(t, "the caption", offsets.Caption("Mine.").CDF("offset_ms").Figure().Caption, "Mine.", fault)
}
