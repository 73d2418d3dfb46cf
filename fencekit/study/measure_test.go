package study

import (
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestSumsOverUnequalTrials(t *testing.T) {
	table := Sweep("margin=0s,1s", "postures=check", "trials=3000", "precision=work_destroyed:25%")
	if table.combinations("trials") != 2 {
		t.Fatalf("the rows must differ in their trials:\n%v", table)
	}
	selected := table.Select("work_destroyed")
	path := filepath.Join(t.TempDir(), "t.csv")
	selected.Save(path)
	for _, draw := range []func(){
		func() { table.Plot("margin", "work_destroyed") },
		func() { table.Plot("work_destroyed", "abort_pct") },
		func() { table.Heatmap("margin", "posture", "work_destroyed") },
		func() { table.CDF("work_destroyed") },
		func() { Read(path).Plot("margin", "work_destroyed") },
		func() { selected.Bars("margin", "work_destroyed") },
	} {
		if got := mistake(draw); !strings.HasSuffix(got, "number of trials; use work_destroyed_per_trial") {
			t.Errorf("got %q", got)
		}
	}
	table.Where("margin", "0s").Bars("posture", "work_destroyed")
	if table.Select("abort_pct").has("trials") || small().Select("work_destroyed").has("trials") {
		t.Error("Select keeps trials although the rows can be compared")
	}
}

func TestSumsOfConcatenatedSweepsAreDrawnWithARemark(t *testing.T) {
	a, b := Sweep("margin=0s,1s", "postures=check", "trials=10"), Sweep("margin=2s,3s", "postures=check", "trials=20")
	table := From(frame.Must(frame.Concat(a.f, b.f)), "margin")
	for i, f := range []Figure{
		table.Plot("margin", "work_destroyed"), table.Heatmap("margin", "posture", "work_destroyed"),
		table.CDF("work_destroyed"), table.Select("work_destroyed").Bars("margin", "work_destroyed"),
	} {
		if caption := f.Figure().Caption; !strings.Contains(caption, "use work_destroyed_per_trial") {
			t.Errorf("figure %d: %s", i, caption)
		}
	}
}
