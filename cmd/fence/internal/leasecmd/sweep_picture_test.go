package leasecmd_test

import (
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestPicturesOfExperimentsStateTheirFindings(t *testing.T) {
	testenv.Slow(t)
	CheckPictures(t, map[string][]string{
		"compare --trials 150 --end cut": {"Only fencing stops all the damage",
			"586 of these writes destroy"},
		"compare --trials 150 --per trial --end cut": {"no protection, the value is 3.91"},
		"compare --trials 150 --postures check --margin 500ms --end cut": {"abort 338 writes",
			"!With no protection"},
		"trials --trials 150 --failover lossy": {"overwrites newer work", "!destroy"},
		"compare --trials 150 --rmw --end cut": {"Every posture loses updates: check 31"},
		"sources --trials 150": {"When each fault is tested alone, " +
			"only pauses destroy newer work"},
		"failover --trials 150":          {"A failover that loses tokens breaks fencing"},
		"drift --trials 100 --lease 30s": {"301 ms"},
	})
}
