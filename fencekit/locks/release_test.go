package locks

import (
	"testing"
	"time"

	"fence/fencekit/trace"
)

// The times are those of client-go's own elector in test/interop/clientgo.
func TestCutOffLeaderWorksUntilItsReleaseEnds(t *testing.T) {
	const cutOff, outage = "|at 60s partition P1 <-> svc", "outages=1 outage-every=60s "
	for _, c := range []struct {
		system, knobs string
		works         time.Duration // after the last renewal
		twoLeaders    bool
	}{
		{"openshift", cutOff, 240 * time.Second, true},
		{"openshift", "lease=241s" + cutOff, 240 * time.Second, false},
		{"openshift", outage + "outage=5m", 133 * time.Second, false},
		{"openshift", outage + "outage=150s outage-kind=hold", 158 * time.Second, false},
		{"kubernetes", cutOff, 12 * time.Second, false},
		{"kubernetes", "client-option=release-on-cancel" + cutOff, 22 * time.Second, true},
		{"kubernetes", "client-option=release-on-cancel lease=23s" + cutOff, 22 * time.Second, false},
	} {
		l := run(t, c.system, 3, 1, "P1.start=0s start=5s P1.work=10m until=6m look=500ms delay=1ms "+c.knobs)
		var renewed time.Duration
		for _, e := range l.Events {
			if e.Kind == trace.KindRenew && e.At < time.Minute {
				renewed = e.At
			}
		}
		works := (first(l, trace.KindEnd, "P1") - renewed).Round(time.Second)
		if twoLeaders := count(l, "both_held") > 0; works != c.works || twoLeaders != c.twoLeaders {
			t.Errorf("%+v: works for %v, two leaders: %v", c, works, twoLeaders)
		}
	}
}
