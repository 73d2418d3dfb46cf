package leaders_test

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit/leaders"
)

func TestTheAdviseCommandHasADuration(t *testing.T) {
	const fails = " Error communicating with DCS"
	paused := logOf("0"+aLeads, "10"+aLeads, "55.1"+updateFails)
	demoted := logOf("0"+aLeads, "20"+fails, "20.1 Demoting self (offline)", "35"+fails)
	cutOff := func(timeout string) string { return logOf("0"+acquires, "300"+timedOut(timeout), "300"+loses) }
	succeeds := logOf("1"+asks, "320"+acquires) // rules out a pause that outlasted the lease
	recovers := logOf("1"+asks, "305"+timedOut("5s"), "320"+acquires)
	for name, c := range map[string]struct {
		a, b            string
		lease, deadline time.Duration
		want            string
	}{
		"a pause":        {paused, "", 0, 0, "patroni --pauses 46s"},
		"with settings":  {paused, "", 40, 15, "patroni --lease 40s --deadline 15s --pauses 46s"},
		"a late timeout": {dated(connected, unheard(50001)), "", 0, 0, "zookeeper --lease 30s --pauses 51s"},
		"a part of a pause": {dated(connected, "10:29:59,990"+slept(19000, 3000), suspended), "", 0, 0,
			"zookeeper --lease 30s --pauses 30s"},
		"only an overlap": {frozen, rival, 0, 0, "kubernetes --pauses 33s"},
		"an outage":       {demoted + logOf("44.5"+bPromotes), "", 0, 0, "patroni --outages 45s"},
		"no end":          {demoted, "", 0, 0, "patroni --outages 10s"},
		"a late return":   {demoted + logOf("900"+bPromotes), "", 0, 0, "patroni --outages 10s"},
		"a partition":     {demoted, logOf("5"+bFollows, "40"+bPromotes), 0, 0, "patroni --outages 10s"},
		"both cut off":    {cutOff("5s"), recovers, 0, 0, "kubernetes --outages 32s"},
		"no known start":  {cutOff(""), recovers, 0, 0, "kubernetes --outages 10s"},
		"a given start":   {cutOff(""), recovers, 30, 20, "kubernetes --lease 30s --deadline 20s --outages 42s"},
		"a guessed lease": {cutOff("15s"), succeeds, 0, 0, "kubernetes --lease 45s --deadline 30s --outages 30s"},
		"a late exit": {cutOff("5s") + logOf("305 leader election lost"), logOf("1"+asks, "303"+acquires), 0, 0,
			"kubernetes --client-option release-on-cancel --outages 10s"},
		"a failed release": {cutOff("5s") + logOf("300.1 Failed to release lock: dial tcp"), succeeds, 0, 0,
			"kubernetes --client-option release-on-cancel --outages 10s"},
		"slow heartbeats": {logOf("0"+aLeads, "30"+aLeads, "60"+aLeads, "260"+updateFails), "", 120, 40,
			"patroni --lease 2m --deadline 40s --retry 30s --pauses 3m20s"},
		"OpenShift": {cutOff("1m47s"), succeeds, 0, 0, "openshift --outages 1m47s"},
	} {
		s := files{"a": c.a, "b": c.b}.tell(t, withSettings(c.lease, c.deadline))
		if got := s.Worst(1)[0].Advise; got != "fence advise --preset "+c.want {
			t.Errorf("%s: got %q, want the preset %s", name, got, c.want)
		}
	}
}

func TestAMeasuredFaultIsNoShorterThanTheInjectedOne(t *testing.T) {
	for name, injected := range map[string]float64{"k8s-etcd-long": 20, "k8sjson-etcd-long": 22,
		"k8s-sigstop-verbose": 24, "patroni-etcd-long": 40, "patroni-sigstop": 45, "patroni-sigstop-agent": 50} {
		words := strings.Fields(recording(t, name).tell(t, leaders.Reader{}).Worst(1)[0].Advise)
		got, err := time.ParseDuration(words[len(words)-1])
		if err != nil || got.Seconds() < injected || got.Seconds() > 2*injected {
			t.Errorf("%s: got %q for a fault of %v s", name, words, injected)
		}
	}
}
