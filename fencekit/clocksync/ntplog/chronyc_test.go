package ntplog_test

import (
	"math"
	"strings"
	"testing"

	"fence/fencekit/clocksync/ntplog"
)

const tracked = `Reference ID    : C0000201 (time.example)
Stratum         : 2
Ref time (UTC)  : Tue Mar 03 08:00:00 2026
System time     : 1.500000000 seconds fast of NTP time
Last offset     : -0.000020000 seconds
RMS offset      : 0.000100000 seconds
Frequency       : 7.000 ppm slow
Residual freq   : +0.001 ppm
Skew            : 0.050 ppm
Root delay      : 0.010000000 seconds
Root dispersion : 0.002000000 seconds
Update interval : 64.0 seconds
Leap status     : Normal
`

const trackedRow = "C0000201,time.example,2,1772524800.000000000,-1.500000000,-0.000020000,0.000100000,-7.000,0.001," +
	"0.050,0.010000000,0.002000000,64.0,Normal\n"

func TestChronycTracking(t *testing.T) {
	const watch = "Every 2.0s: chronyc tracking\n\n"
	slow, lost := strings.Replace(tracked, "fast", "slow", 1), strings.Replace(tracked, "Normal", "Not synchronised", 1)
	for _, c := range []struct {
		text    string
		offsets []float64
		remark  string
	}{
		{"me@db:~$ chronyc tracking\n" + tracked + "me@db:~$ ", []float64{1.5}, ""},
		{watch + tracked + watch + slow, []float64{1.5, -1.5}, ""},
		{trackedRow + trackedRow[:70], []float64{1.5}, "f:2: skipped this line: damaged"},
		{lost + tracked, []float64{1.5}, "f:4: skipped this line: chrony is not synchronised"},
		{tracked + tracked[:140], []float64{1.5}, "damaged"},
	} {
		l, err := ntplog.Parse(c.text, "f")
		if err != nil || len(l.Samples) != len(c.offsets) {
			t.Fatalf("%s: got %+v, %v", c.text, l, err)
		}
		for i, s := range l.Samples {
			if s.Offset != c.offsets[i] || math.Abs(s.High-s.Offset-0.007)+math.Abs(s.Offset-s.Low-0.007) > 1e-9 ||
				s.Drift != -7 || s.Stamp != "2026-03-03T08:00:00Z" || s.Source != "time.example" {
				t.Errorf("%s: got %+v", c.text, s)
			}
		}
		if said := strings.Join(l.Remarks(), "\n"); !strings.Contains(said, c.remark) || c.remark == "" && said != "" {
			t.Errorf("%s: got the remarks %q", c.text, said)
		}
	}
	if _, err := ntplog.Parse(lost, "f"); err == nil || !strings.Contains(err.Error(), "nothing bounds") {
		t.Errorf("a daemon that is not synchronised gives %v", err)
	}
}
