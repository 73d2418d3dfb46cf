package study

import "testing"

func TestAFigureHasTheCaveatsOfWhatItShows(t *testing.T) {
	curve := func(lease string) Figure { return Sweep(lease, "margin=0s,1s", "trials=5").Plot("margin", "abort_pct") }
	short, long := curve("lease=3s"), curve("lease=2s")
	bars := Sweep("margin=0s,4s", "work=1s", "trials=5").Bars("posture", "abort_pct").Slider("margin")
	for name, c := range map[string]struct {
		figure Figure
		want   int
	}{
		"one lease": {short, 0}, "panels": {Row(short, long), 1}, "an overlay": {short.Overlay("long", long), 1},
		"a slider": {bars, 1}, "a safe position": {bars.At("0s"), 0}, "an unsafe position": {bars.At("4s"), 1},
	} {
		if got := c.figure.Remarks(); len(got) != c.want {
			t.Errorf("%s: got the remarks %q, want %d", name, got, c.want)
		}
	}
}
