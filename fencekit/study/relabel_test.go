package study

import (
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/election"
)

func TestRelabelRenamesBarsFacetsAndCurves(t *testing.T) {
	s := small().Where("margin", "1s").Relabel("posture", "check", "Expiry check", "fencing", "check")
	for i, f := range []Figure{
		s.Bars("posture", "abort_pct"), s.Plot("lease", "abort_pct"), s.Plot("lease", "abort_pct").Facet("posture"),
	} {
		if timesIn(f, "Expiry check") != 1 || timesIn(f, "check") != 1 || timesIn(f, "fencing") != 0 {
			t.Errorf("figure %d has the texts %q", i, textsIn(f))
		}
	}
	for want, call := range map[string]func(){
		"the same text":      func() { small().Relabel("posture", "check", "fencing") },
		"does not hold text": func() { small().Relabel("lease", "3s", "short") },
		"needs pairs":        func() { small().Relabel("posture", "check") },
		"chek":               func() { small().Relabel("posture", "chek", "Check") },
	} {
		if got := mistake(call); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q in it", got, want)
		}
	}
}

func TestAFigureNamesWhatItsLegendWouldNot(t *testing.T) {
	f := Sweep("pause=exp(1s),exp(3s)", "pause-p=0.29", "margin=0s,1s", "postures=check", "trials=5").
		Plot("margin", "abort_pct")
	if timesIn(f, "pause exp(1s)") != 1 || !strings.Contains(f.Figure().Caption, "with an expiry check") {
		t.Errorf("got the texts %q and the caption %q", textsIn(f), f.Figure().Caption)
	}
}

func TestACaptionNamesOnlyThePromisedRulesThatWereBroken(t *testing.T) {
	runs := SweepFamily(&election.Family, "algorithm=raft", "n=5", "loss=0.4", "runs=20", "rows=runs")
	caption := runs.Relabel("algorithm", "raft", "Raft").CDF("messages").Figure().Caption
	if !strings.Contains(caption, fmt.Sprintf("%d runs violated the rule “all follow one leader”.",
		runs.Where("violated", true).f.Rows())) {
		t.Errorf("got the caption %q", caption)
	}
}

func TestCoincidentPointsShareOneLabel(t *testing.T) {
	s := readText(t, "system,n,x,y\na,3,1,1\na,5,1,1\na,9,1,1\nb,3,2,2\nb,5,3,4\nb,9,6,5\n", "system", "n")
	f := s.Plot("x", "y").Along("n").LabelPoints()
	if timesIn(f, `\it{n} = 3 to 9`) != 1 || timesIn(f, `\it{n} = 5`) != 1 {
		t.Errorf("the labels are %q", textsIn(f))
	}
}
