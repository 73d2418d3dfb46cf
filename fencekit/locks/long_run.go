package locks

import (
	"slices"
	"strconv"
	"time"

	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
)

// This file decides whether the runs of a setting estimate the rates of a long run, and what they need to do so.

// padding returns the warm-up and the cool-down of runs whose lead is too short for the usual twentieth of it.
func padding(s protocol.Setting) (warmUp, coolDown time.Duration) {
	clients := clientsOf(s)
	lead := clients[0].mean("lead")
	if lead == 0 {
		return 0, 0
	}
	needed := slices.Max(sliceutil.Map(clients, shortestLead))
	if lead >= needed {
		return 0, 0
	}
	if unsteadyKnobs(s) == nil { // a warm-up would swallow a fault that does not recur
		warmUp = (needed/2 + time.Second - 1).Truncate(time.Second)
	}
	if slices.ContainsFunc(clients, func(c nodeKnobs) bool { return c.has("crash-every") }) {
		for _, c := range clients { // addTakeovers omits the crashes within this time of the end
			coolDown = max(coolDown, 2*(c.mean("lease")+c.mean("lock-delay")))
		}
	}
	return warmUp, min(coolDown, longest)
}

// shortestLead returns the lead whose warm-up lets a client begin, and of which its takeover is at most a tenth.
// A fault may take a third: one that is under way at the start has no leader to depose.
func shortestLead(c nodeKnobs) time.Duration {
	takeover := c.mean("lease") + c.mean("lock-delay") + c.mean("tick")
	if !c.has("queue") {
		takeover += c.mean("look")
	}
	lead := max(20*(c.mean("start")+c.mean("start-delay")), 10*takeover)
	for _, fault := range []struct{ enabledBy, length string }{
		{"pause-every", "pause"}, {"crash-every", "downtime"}, {"outages", "outage"}, {"failovers", "failover-takes"},
	} {
		if c.has(fault.enabledBy) {
			lead = max(lead, 3*c.mean(fault.length))
		}
	}
	// Unless a client's faults are memoryless, the time to a leader's next one depends on how it came to lead.
	// The first leader is untypical, and the effect takes many cycles to fade.
	for _, knob := range []string{"pause-every", "crash-every"} {
		if every, err := c.setting.ParseDist(knob, c.value(knob)); err == nil && !every.IsExponential() {
			lead = max(lead, 10*c.mean(knob))
		}
	}
	return lead
}

// unsteadyKnobs returns the knobs whose faults come a fixed number of times, or grow as a run goes on.
func unsteadyKnobs(s protocol.Setting) []string {
	clients := clientsOf(s)
	service := nodeKnobs{serviceName, s}
	knobs := []string{"quit", "suspend", "step", "stall", "fault", "outages", "failovers"}
	if s.Knobs["expiry"] == "stamp" { // the clocks move ever further apart
		knobs = append(knobs, "drift")
	}
	if slices.ContainsFunc(clients, neverLearns) {
		knobs = append(knobs, "lose")
	}
	knobs = sliceutil.Where(knobs, func(knob string) bool {
		recurs := s.Knobs[knob] == strconv.Itoa(mostFaults)
		hitsClient := slices.ContainsFunc(clients, func(c nodeKnobs) bool { return c.has(knob) })
		hitsService := service.own(knob) != "" && service.has(knob) // it does not share the clients' values
		return !recurs && (hitsClient || hitsService)
	})
	for _, c := range clients {
		if c.isIncident("crash-every", "downtime") {
			knobs = append(knobs, c.key("crash-every"))
		}
		if c.isIncident("pause-every", "pause") {
			knobs = append(knobs, c.key("pause-every"))
		}
	}
	return knobs
}

// isIncident reports whether a fault singles out a client, is due within lead, and cannot recur in that time. The user
// then asks what follows that one fault, so its time counts from the start of the run. A fault that all clients share
// describes a long run, however short lead is.
func (n nodeKnobs) isIncident(everyKnob, lengthKnob string) bool {
	differs := func(other nodeKnobs) bool { return other.value(everyKnob) != n.value(everyKnob) }
	if n.own(everyKnob) == "" || !slices.ContainsFunc(clientsOf(n.setting), differs) {
		return false
	}
	every, everyErr := n.setting.ParseDist(everyKnob, n.value(everyKnob))
	length, lengthErr := n.setting.ParseDist(lengthKnob, n.value(lengthKnob))
	if everyErr != nil || lengthErr != nil {
		return false
	}
	lead := n.mean("lead")
	isDue := 0 < every.Mean() && every.Mean() < lead
	return isDue && length.Min() >= lead-every.Min()
}

// neverLearns reports whether a client that has lost its lease works on for ever, and so never competes again.
func neverLearns(c nodeKnobs) bool {
	lost, _ := strconv.ParseFloat(c.value("lose-p"), 64)
	return lost == 1 && (c.has("lose=renew") || c.has("lose=renew-reply")) && !c.has("deadline")
}
