package advisecmd_test

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/golden"
)

// writeParetoFile writes 2,500 evenly spread quantiles of pareto(200ms,2.5). The longest is 6 s.
func writeParetoFile(t *testing.T, name string) {
	const n = 2500
	text := "# recorded: 720h\nother_ms,pause_ms\n"
	for i := range n {
		text += fmt.Sprintf("1,%.1f\n", 200*math.Pow(n/(float64(i*7%n)+0.5), 1/2.5))
	}
	WriteFile(t, name, text)
}

func TestAdviseWithAFit(t *testing.T) {
	outputs := map[string]string{}
	t.Run("run", func(t *testing.T) {
		t.Chdir(t.TempDir())
		writeParetoFile(t, "x.csv")
		for name, args := range map[string]string{
			"fit-offer.txt": "--preset etcd --lease 10s --pauses file(x.csv,pause_ms) --target 1/year --brief",
			"fit-brief.txt": "--preset etcd --lease 10s --pauses fit(x.csv,pause_ms) --target 1/year --brief",
			"fit-all.txt":   "--preset etcd --lease 10s --outages fit(x.csv,pause_ms) --target 1/year",
			"fit-jobs.txt":  "--preset redlock --section fit(x.csv,pause_ms) --target 1/year",
		} {
			outputs[name] = Answered(t, Words("advise "+args)...)
		}
		var rows []struct {
			Lost float64 `json:"lost_per_year"`
			Low  float64 `json:"lost_per_year_low"`
			High float64 `json:"lost_per_year_high"`
		}
		out := MustRun(t, Words("advise --pauses fit(x.csv,pause_ms) -f json")...)
		if err := json.Unmarshal([]byte(out), &rows); err != nil {
			t.Fatal(err)
		}
		// The true rate is about 0.6.
		if now := rows[0]; now.Low != 0 || now.Lost < 0.3 || now.Lost > 1 || now.High < 1 || now.High > 36 {
			t.Errorf("got %+v, want all three numbers", now)
		}
	})
	for name, output := range outputs {
		golden.Check(t, "testdata/"+name, output)
	}
}

func TestAdviseRefusesWhatCannotBeFitted(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "few.csv", "# recorded: 1h\npause_ms\n16\n17\n")
	WriteFile(t, "buckets.csv", "# recorded: 1h\nle,count\n0.1,5000\n1,6000\n+Inf,6000\n")
	WriteFile(t, "gauge.csv", "# recorded: 1h\nmax_pause_ms\n5\n5\n5\n7\n7\n7\n")
	for args, want := range map[string]string{
		"--pauses pareto(400ms,2.2) --target 1/year": "--pauses 'fit(pauses.csv)'",
		"--outages lognormal(2s,1)":                  "--outages 'fit(outages.csv)'",
		"--pauses fit(few.csv)":                      "fit(few.csv) has 2 values",
		"--pauses fit(buckets.csv)":                  "histogram",
		"--pauses fit(gauge.csv)":                    "gauge, which",
		"--preset sqs --section fit(gauge.csv)":      "gauge, which",
		"--pauses fit(few.csv)*2":                    "a factor",
	} {
		got := Fence(Words("advise " + args)...)
		if got.Code != cli.ExitBadInput || !strings.Contains(got.Errors, want) {
			t.Errorf("%s: got %+v, want a refusal with %q", args, got, want)
		}
	}
}
