package teachcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestGPSAndOwnClocks(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "run", "skewed-logs", "-o", "skewed.log")
	for line, want := range map[string]string{
		"gps --satellites 4 --lie 300":                  "0 of 500 position fixes lie inside",
		"gps --satellites 5 --lie 300":                  "rejects 500",
		"gps --satellites 6 --lie 1000":                 "repairs 500",
		"gps --satellites 3 --trust-clock --each -fcsv": ",false,accepted",
		"gps --geometry street -f svg":                  "predicted 95 %",
		"run skewed-logs --own-clocks -f svg":           "3 s back in time",
		"causality skewed.log --own-clocks -f svg":      "3 s back in time",
	} {
		if got := MustRun(t, Words(line)...); !strings.Contains(got, want) {
			t.Errorf("fence %s: got %.500q, want %q in it", line, got, want)
		}
	}
	for line, want := range map[string]string{
		"gps --satellites 3":                             "needs 4",
		"gps --geometry coplanar":                        "one plane",
		"gps --noise -1":                                 "noise = -1",
		"run skewed-logs --own-clocks":                   "applies only to pictures",
		"run skewed-logs --own-clocks --by-order -f svg": "choose one",
	} {
		if r := Fence(Words(line)...); r.Code != 2 || !strings.Contains(r.Errors, want) {
			t.Errorf("fence %s: got exit code %d and %q, want 2 and %q", line, r.Code, r.Errors, want)
		}
	}
}
