package advisecmd_test

import (
	"path/filepath"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestExitCodeIsTheSameInEveryFormat(t *testing.T) {
	testenv.Slow(t)
	for flags, want := range map[string]int{
		"":                   cli.ExitFine, // two can lead only in a variant
		outage:               cli.ExitFine, // a lost lease is no finding
		"--preset consul":    cli.ExitFine, // no settings would help
		"--preset openshift": cli.ExitFound,
		"--lease 15s --deadline 14.9s --pauses 40s":                      cli.ExitFound,
		"--lease 15s --deadline 14.9s " + recording:                      cli.ExitFound,
		"--preset shedlock --lease 1m --section 10m":                     cli.ExitFound,
		"--preset shedlock --lease 1m --section 10s":                     cli.ExitFine,
		"--preset patroni --deadline 30s":                                cli.ExitFound,
		"--preset patroni --deadline 30s --client-option no-old-patroni": cli.ExitFine,
		"--client-option no-zookeeper":                                   cli.ExitBadInput,
		"--preset etcd --client-option no-zookeeper":                     cli.ExitBadInput,
		"--client-option release-on-cancel,no-release-on-cancel":         cli.ExitBadInput,
		"--client-option monitor-retries,release-on-cancel":              cli.ExitBadInput,
	} {
		for _, form := range allForms {
			args := Words("advise " + flags + " -f " + strings.Replace(form, "brief", "table --brief", 1))
			if form == "svg" && !strings.Contains(flags, "--pauses") && flags != outage { // there is nothing to plot
				continue
			}
			if r := Fence(append(args, "-o", filepath.Join(t.TempDir(), "result"))...); r.Code != want {
				t.Errorf("%s: got exit code %d, want %d\n%s", args, r.Code, want, r.Errors)
			}
		}
	}
}

func TestSettingsInCSVAreTheFlagsThemselves(t *testing.T) {
	const flags = ",--leader-elect-lease-duration=99s --leader-elect-renew-deadline=48s --leader-elect-retry-period=2s,"
	if out := MustRun(t, Words("advise -f csv "+outage)...); !strings.Contains(out, flags) {
		t.Errorf("got\n%s", out)
	}
}
