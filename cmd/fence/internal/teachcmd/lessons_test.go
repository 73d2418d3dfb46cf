package teachcmd_test

import (
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestLessonsShowTheirSentences(t *testing.T) {
	nested := []string{"child of T1 commit x=1 y=2 x=0 y=0 T1 abort x=0 y=0 x=0 y=0",
		"child of T2 abort x=3 y=0 x=0 y=0 T2 commit x=3 y=0 x=3 y=0"}
	WantTexts(t, map[string][]string{
		"atomicity nested": nested,
		"atomicity nested --method private-workspace": nested,
		"gps mirror": {"2 receiver 0 0 0 0 0 2 mirror 4,160 0 28,036 0 12,156",
			"3 receiver 0 0 0 0 0 3 mirror 2,555 4,032 27,716 0 11,464"},
		"promises": {
			"arrival reservation, create false", "timestamps reservation, create false", "dependencies create, reservation true",
			"arrival shipped, paid, shipped false", "timestamps shipped, paid false", "versions paid, shipped true",
			"arrival token 42, token 41 false", "timestamps token 42, token 41 false", "fencing tokens token 42 true"},
	})
}

func TestCostsMarkRunsThatHang(t *testing.T) {
	WantTexts(t, map[string][]string{
		"costs deadlock --algorithms ignore,banker -n 2,8 --runs 6": {"ignore 8 6 of 6 - ", "banker 8 0 of 6", "left waiting"},
		"costs deadlock --algorithms ignore -n 2 --set contention=0.5 --runs 20 -f svg": {
			"For “ignore”, 10 of 20 runs hang", "Rings mark"},
		"costs termination -n 2,4 --runs 2 -f svg": {">“tanenbaum” is not drawn, " +
			"because 4 of 4 runs hang.<"},
	})
	if r := Fence(Words("costs termination --algorithms tanenbaum -n 2 --measure control_messages -f svg")...); !strings.Contains(r.Errors, "runs hang") {
		t.Errorf("nothing to draw, and no word why: %s", r.Errors)
	}
}

func TestNumbersSayWhatTheyCount(t *testing.T) {
	WantTexts(t, map[string][]string{
		"costs snapshot --algorithms blocking,states-only -n 4 --runs 5": {`"snapshot duration (ms)" shows`,
			`"total halt per snapshot (ms)" shows`,
			"states-only 4 5 of 5 6 - 32 0 19.4"},
		"run election/bully": {"The run finished after "},
	})
}

func TestOwnProgramsAndSatellites(t *testing.T) {
	testenv.Slow(t)
	const dir = "../../../../data/exercises/"
	WantTexts(t, map[string][]string{
		"atomicity nested " + dir + "write-ahead-log.txt": {"x = y * y [x:1/4] x=4 y=2 x=0 y=0"},
		"atomicity nested " + dir + "nested-trip.txt": {"trip commits at agency, airline and inn",
			"end as seats=9 rooms=4 beds=1"},
		"atomicity crashes " + dir + "nested-trip.txt": {"agency: write decide trip seats=10 rooms=4 beds=2 true true"},
		"gps " + dir + "gps.csv":                       {"(-41.7727", "behind", "299792458 m/s"},
		"gps --speed 3e8 " + dir + "gps.csv":           {"300000000 m/s"},
	})
	for line, want := range map[string]string{
		"atomicity nested a b":                "at most one file",
		"atomicity nested " + dir + "gps.csv": "gps.csv: line 2",
		"gps miror":                           `did you mean "mirror"`,
		"gps --speed 3e8":                     "only to a file",
		"gps --speed 0 " + dir + "gps.csv":    "must be positive",
		"gps --noise 3 " + dir + "gps.csv":    "only to the simulation",
		"gps -f svg " + dir + "gps.csv":       "only as a table",
	} {
		if r := Fence(Words(line)...); r.Code != 2 || !strings.Contains(r.Errors, want) {
			t.Errorf("fence %s: got exit code %d and %q, want 2 and %q", line, r.Code, r.Errors, want)
		}
	}
}

func TestChartsOfCostsMarkNoneSeen(t *testing.T) {
	const costs = "costs locks --algorithms etcd,consul --runs 2 --set pause=1ms --measure both_held -f svg"
	WantTexts(t, map[string][]string{
		costs + " -n 3":   {">none seen<", "leases differ"},
		costs + " -n 2,3": {">none seen<", "Open diamonds"},
	})
}
