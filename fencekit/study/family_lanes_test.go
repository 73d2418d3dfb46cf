package study

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// The log behind the lanes must be the run that the row counted, with the user's functions.
func TestLanesOfAFamilyRepeatTheRunOfTheirRow(t *testing.T) {
	testenv.Slow(t)
	never := Store("never", func(Arrival) bool { return false })
	table := With(constantTiming("two", 2*time.Second), never).SweepFamily(&locks.Family,
		leading("n=2,3 lease=two,6s renew=lease/3,1s fence=none,never rows=runs")...)
	const leaderless = "leaderless_pct"
	i := slices.IndexFunc(locks.Family.Measures, func(m protocol.Measure) bool { return m.Name == leaderless })
	shares, refused := floats(table, leaderless), floats(table, "refused")
	seeds := frame.Must(frame.Col[int64](table.f, "seed"))
	for row := range table.f.Rows() {
		one := table
		for _, name := range table.parameters {
			one = one.Where(name, table.column(name).Text(row))
		}
		log, _ := one.familyLog(uint64(seeds[row]))
		if amount, exposure := locks.Family.Measures[i].Ratio(log); amount/exposure != shares[row] {
			t.Errorf("row %d: %s is %v in the log, and %v in the row", row, leaderless, amount/exposure, shares[row])
		}
		refuses := slices.ContainsFunc(log.Events, func(e trace.Event) bool { return e.Kind == trace.KindRefused })
		if refuses != (refused[row] > 0) {
			t.Errorf("row %d: the log has refusals: %v, but the row has %v", row, refuses, refused[row])
		}
	}
}

func TestLanesOfALeaderShowItsFirstIncident(t *testing.T) {
	row := SweepFamily(&locks.Family, "algorithm=etcd", "lead=10m", "lease=5s", "pause-every=exp(40s)", "pause=8s",
		"gap=300ms", "runs=1")
	lanes := row.familyLanes(1)
	if length := lanes.To - lanes.From; length < 8*time.Second || length > 30*time.Second {
		t.Errorf("the window is %v to %v, want a little more than the pause of 8s", lanes.From, lanes.To)
	}
	if _, err := row.Lanes(1).XRange("1m", "2m").Bytes("svg"); err != nil {
		t.Error(err)
	}
	got := mistake(func() { throughGob(t, row).Lanes(1) })
	if !strings.Contains(got, "swept again") {
		t.Errorf("a stored table: got %q", got)
	}
}

func TestLanesDrawAnyFamily(t *testing.T) {
	row := SweepFamily(&election.Family, "algorithm=bully,ring", "runs=1").Where("algorithm", "ring")
	if log, _ := row.familyLog(1); !strings.Contains(string(log.Header.Params), "ring") {
		t.Errorf("got the parameters %s", log.Header.Params)
	}
	if _, err := row.Lanes(1).Bytes("svg"); err != nil {
		t.Error(err)
	}
}

func TestLanesRepeatARowWithACorrectedLease(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=etcd,patroni", "lease=1s,5s,30s", "runs=1")
	for _, c := range []struct{ algorithm, lease string }{
		{"etcd", "2s"}, {"etcd", "5s"}, {"patroni", "20s"}, {"patroni", "30s"},
	} {
		log, _ := table.Where("algorithm", c.algorithm).Where("lease", c.lease).Head(1).familyLog(1)
		if _, s, _ := locks.Family.Logged(log.Header); s.Knobs["lease"] != c.lease {
			t.Errorf("%s: the run has a lease of %s, want %s", c.algorithm, s.Knobs["lease"], c.lease)
		}
	}
	table.Plot("lease", "messages").Save(filepath.Join(t.TempDir(), "messages.svg"))
}
