package leasecmd_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/frame"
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
		"grid":     "grid --vary lease=3s,10s --work uniform(0.13,0.95) --heat refused_per_million",
		"trials":   "trials --trials 3",
	} {
		got := MustRun(t, Words(line+" --end cut -f csv")...)
		if strings.Contains(got, ",refused_pct_high\n") { // these three columns were added behind the released ones
			got = regexp.MustCompile(`(?m)(,[^,\n]*){3}$`).ReplaceAllString(got, "")
		}
		want := ReadFile(t, "testdata/released/0.7.0/"+name+".csv")
		if name == "rmw" { // with several writes in a hold, the limits of unseen events were too low
			got, want = withoutLimits(got), withoutLimits(want)
		}
		if got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", line, got, want)
		}
	}
}

// withoutLimits returns a CSV text without its columns of confidence limits.
func withoutLimits(text string) string {
	f := frame.Must(frame.ReadCSV(strings.NewReader(text)))
	limits := slices.DeleteFunc(f.Columns(), func(name string) bool {
		return !strings.HasSuffix(name, "_low") && !strings.HasSuffix(name, "_high")
	})
	var kept strings.Builder
	if err := frame.Must(f.Drop(limits...)).WriteCSV(&kept); err != nil {
		panic(err)
	}
	return kept.String()
}
