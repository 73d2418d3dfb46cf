package locks

import (
	"errors"
	"testing"
)

// A request fails at once while the connection is down. A client that then gives up and starts its next turn at once
// would never let time advance.
func TestATurnWithoutAConnectionMustTakeTime(t *testing.T) {
	const (
		base     = "lead=20s renew=1s system=kubernetes tries=1 think=0s "
		outage   = "outages=1 outage=2s outage-every=5s "
		failover = "failovers=1 failover-takes=2s failover-every=5s "
	)
	for knobs, want := range map[string]error{
		outage:                         errZeroThinkOffline,
		failover:                       errZeroThinkOffline,
		outage + "tries=0 P2.tries=1":  errZeroThinkOffline,
		"":                             nil,
		outage + "think=100ms":         nil,
		outage + "tries=2":             nil,
		outage + "outage-kind=hold":    nil,
		outage + "system=none":         nil,
		outage + "lead=0s holds=20":    nil,
		failover + "failover-takes=0s": nil,
	} {
		_, err := Family.Run(t.Context(), "plain", setting(3, 1, base+knobs))
		if !errors.Is(err, want) {
			t.Errorf("%s: got the error %v, want %v", knobs, err, want)
		}
	}
}
