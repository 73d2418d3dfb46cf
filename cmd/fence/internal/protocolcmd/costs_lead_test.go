package protocolcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestCostsOfALeaderSayWhatTheyRestOn(t *testing.T) {
	testenv.Slow(t)
	const costs = "costs locks --algorithms plain --runs 1 --set renew=3s --set lead=5m "
	for args, want := range map[string]string{
		"--set fence=strict":                    "refused",
		"--set crash-every=1m":                  "This is based on",
		"--seed 1000":                           " 1000",
		"--set lease=1m":                        "warm-up",
		"--set outages=1":                       "effect of outages",
		"--set raise=grant":                     "raise had no effect",
		"--set raise=grant --set fence=lower":   "writes at once",
		"--set lock-delay=3s --set expiry=seen": "lock-delay had no effect",
		"--set until=1m":                        "until had no effect",
		"--horizon 1h":                          "--set lead=",
		"--clients 3":                           "use --n",
		"--set trials=3":                        "--runs",
	} {
		for _, form := range []string{" --brief", " --all"} {
			if r := Fence(Words(costs + args + form)...); !strings.Contains(r.Out+r.Errors, want) {
				t.Errorf("%s: got %q, want %q", args+form, r.Out+r.Errors, want)
			}
		}
	}
}
