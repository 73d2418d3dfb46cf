package leasecmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/fencekit/sweepspec"
)

// The words of a study mean what the flags do: also for how often recorded pauses come.
func TestWordsAreFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "p.csv", "# recorded: 60s\npause_ms\n4000\n900\n")
	WriteFile(t, "rate.yaml", "pause-rate: 0.5\nlease: 2s\nwork: uniform(390ms,2850ms)\n")
	WriteFile(t, "essay.yaml", "pause: uniform(1s,17s)\npause-p: 0.29\n")
	WriteFile(t, "pause.yaml", "pause: file(p.csv)\n")
	WriteFile(t, "both.yaml", "pause: 2s\npause-rate: 0.5\n")
	for _, text := range []string{
		"pause=file(p.csv)", "pause=file(p.csv) pause-p=0.9", "pause-rate=0.3 pause=file(p.csv)",
		"params=essay.yaml pause=file(p.csv),2s", "params=pause.yaml",
		"params=pause.yaml pause=file(p.csv),2s pause-p=0.29",
		"params=pause.yaml pause-p=0.1,0.2", "pause=file(p.csv) params=rate.yaml",
		"params=both.yaml pause=file(p.csv)", "lease=4s params=rate.yaml", "sources=pauses+delay postures=all seed=9",
		"sources=all pause=exp(2*lease) pause-p=0.29", "wire=lease/2 params=pause.yaml",
		"pause=file(p.csv)*writes writes=1,2",
	} {
		words, args := strings.Fields(text+" margin=0s,1s trials=3"), []string{"grid", "-f", "csv"}
		for _, word := range words {
			if strings.Contains(word, ",") {
				word = "vary=" + word
			}
			args = append(args, "--"+word)
		}
		g := frame.Must(sweepspec.ReadGrid(words, recordings.Open))
		got := frame.Must(frame.Must(fencekit.Grid(t.Context(), g.Experiment, g.Axes...)).Bytes("csv"))
		if want := Fence(args...).Out; string(got) != want {
			t.Errorf("%s: got\n%s\nwant\n%s", text, got, want)
		}
	}
}
