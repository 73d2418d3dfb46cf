package protocolcmd_test

import (
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestPicturesOfColumnsComputedOnRequest(t *testing.T) {
	const locks = "costs locks --algorithms plain --runs 4 --set lease=2s --set lease=3s --set renew=500ms " +
		"--set lead=20s --set pause-every=4s --set pause=3s "
	CheckPictures(t, map[string][]string{
		locks + "--measure unlocked_applied_per_million":                    {"per million writes sent"},
		locks + "--measure lost_per_hour_ratio":                             {"relative to lease 2s"},
		locks + "--measure applied_total --rows 5s":                         {"applied so far"},
		"grid --vary margin=0s,1s --trials 150 --heat work_destroyed_ratio": {"relative to the baseline"},
	})
}

func TestMeasureChoosesTheColumnOfTheScreen(t *testing.T) {
	out := MustRun(t, Words("costs deadlock --algorithms wait-die,wound-wait -n 6 --runs 5 --brief "+
		"--measure aborts_per_commit")...)
	Mentions(t, Unwrapped(out), "aborts per commit", "wound-wait 1.2 wait-die 2.5")
}
