package leasecmd_test

import (
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

// Version 0.7.0 wrote the files with these commands, and cut the holds by default.
func TestReleasedNumbersComeWithEndCut(t *testing.T) {
	for name, line := range map[string]string{
		"compare":  "compare --postures all",
		"rmw":      "compare --rmw --writes 2 --margin 250ms --early-release --trials 30",
		"sources":  "sources",
		"margin":   "margin --trials 80",
		"failover": "failover",
		"control":  "control",
		"drift":    "drift --trials 100",
		"grid":     "grid --vary lease=3s,10s --heat refused_per_million",
		"trials":   "trials --trials 3",
	} {
		got := MustRun(t, Words(line+" --end cut -f csv")...)
		if want := ReadFile(t, "testdata/released/0.7.0/"+name+".csv"); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", line, got, want)
		}
	}
}
