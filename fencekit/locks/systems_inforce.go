package locks

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/renewal"
)

// A preset behaves like its system: it derives what the real client derives, and corrects what the system corrects.

// correctedTimings returns the timings that a real system uses in place of those of a setting. It has all independent
// timings of a corrected client, so that an expression such as renew=lease/3 keeps the value that the system saw.
func correctedTimings(s protocol.Setting) map[string]string {
	common, isCorrected := nodeKnobs{"", s}.timingsInForce()
	corrected := map[string]string{}
	if isCorrected {
		maps.Copy(corrected, common)
	}
	for _, c := range clientsWithOwnTimings(s) {
		own, isOwnCorrected := c.timingsInForce()
		if !isCorrected && !isOwnCorrected {
			continue
		}
		for _, knob := range clientTimings {
			if value, ok := own[knob]; ok && (c.own(knob) != "" || value != common[knob]) {
				corrected[c.name+"."+knob] = value
			}
		}
	}
	return corrected
}

// clientTimings are the knobs of a single client that a system may correct or refuse.
var clientTimings = []string{"lease", "renew", "deadline"}

func clientsWithOwnTimings(s protocol.Setting) (clients []nodeKnobs) {
	for _, c := range clientsOf(s) {
		isOwn := func(knob string) bool { return c.own(knob) != "" }
		if slices.ContainsFunc(clientTimings, isOwn) {
			clients = append(clients, c)
		}
	}
	return clients
}

// system returns the real system whose rules apply to a client. It returns nil if there is none, or if a function
// decides one of the system's timings or 0s switches it off, since that is a design of the user's own.
func (n nodeKnobs) system() *renewal.Preset {
	p := systemNamed(n.value("system"))
	switch {
	case p == nil, n.mean("lease") == 0:
		return nil
	case p.Retry > 0 && n.mean("renew") == 0, p.Deadline > 0 && n.mean("deadline") == 0:
		return nil
	}
	return p
}

// timingsInForce returns the timings with which a client's system runs, and whether they differ from the given ones.
// It omits those that follow the lease.
func (n nodeKnobs) timingsInForce() (timings map[string]string, isCorrected bool) {
	p := n.system()
	if p == nil {
		return nil, false
	}
	asked := n.asLease(p)
	granted, err := asked.Accepted()
	if err != nil { // a single run shows why the system refuses them
		granted = asked
	}
	timings = map[string]string{}
	add := func(knob string, asked, granted time.Duration) {
		timings[knob] = n.value(knob)
		if granted != asked {
			timings[knob] = granted.String()
			isCorrected = true
		}
	}
	add("lease", asked.Lasts, granted.Lasts)
	if p.Renewals == 0 && p.Retry > 0 {
		add("renew", asked.Retry, granted.Retry)
	}
	if p.Deadline > 0 {
		add("deadline", asked.Deadline, granted.Deadline)
	}
	if granted.Delay != asked.Delay {
		add("lock-delay", asked.Delay, granted.Delay)
	}
	return timings, isCorrected
}

// derivedTimings returns the poll periods that the clients of a preset derive from their renewal periods. An expression
// in the preset would not do, since it must also run with renew=0s and with a function as renew.
func derivedTimings(a *protocol.Algorithm, given, s protocol.Setting) map[string]string {
	p := systemNamed(a.Preset["system"])
	if p == nil || given.Knobs["look"] != "" || a.Preset["look"] != pollPeriod(p, p.Retry) {
		return nil
	}
	lookOf := func(n nodeKnobs) string {
		if renew := n.mean("renew"); renew > 0 {
			return pollPeriod(p, renew)
		}
		return a.Preset["look"]
	}
	derived := map[string]string{}
	common := lookOf(nodeKnobs{"", s})
	if common != a.Preset["look"] {
		derived["look"] = common
	}
	for _, c := range clientsWithOwnTimings(s) {
		if look := lookOf(c); look != common && c.own("look") == "" {
			derived[c.name+".look"] = look
		}
	}
	return derived
}

// refuseTimings returns an error if the real system would not start with the timings of some client.
func refuseTimings(s protocol.Setting) error {
	clients := clientsWithOwnTimings(s)
	if len(clients) != s.N { // some client has the common timings
		clients = slices.Insert(clients, 0, nodeKnobs{"", s})
	}
	for _, c := range clients {
		p := c.system()
		if p == nil {
			continue
		}
		l := c.asLease(p)
		if _, err := l.Accepted(); err != nil {
			whose := "these timings"
			if c.name != "" {
				whose = "the timings of " + c.name
			}
			reason := unsuitedError(p.Name + " refuses " + whose + ": " + inKnobTerms(err))
			return fmt.Errorf("%w; %s, or set system=none to simulate them without its rules", reason, timingRemedy(p))
		}
	}
	return nil
}

// inKnobTerms returns the first reason in an error of package renewal. That package calls the renewal period retry.
func inKnobTerms(err error) string {
	first, _, _ := strings.Cut(err.Error(), "\n")
	return strings.NewReplacer("renewal: ", "", "retry", "renew").Replace(strings.TrimSuffix(first, "."))
}

func timingRemedy(p *renewal.Preset) string {
	if p.Deadline > 0 {
		return "change them together, as in deadline=lease*2/3 renew=lease*2/15"
	}
	return "change them"
}
