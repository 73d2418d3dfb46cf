package clocksync

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"fence/fencekit/protocol"
	"fence/internal/arith"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// The keys of a lesson.
const (
	clockKey   = "clock"
	tripsKey   = "round trips"
	timesKey   = "server times"
	minimumKey = "minimum"
	stampsKey  = "timestamps"
)

// given is what a lesson gives. True time is the median of the servers' clocks, and without servers that of P1.
type given struct {
	wording
	clients, servers []time.Duration // how far each clock is ahead of true time
	minimum          time.Duration
	exchanges        []givenExchange // nil if the lesson has steps
}

// serversOf returns the names of the servers of a lesson.
func serversOf(in *protocol.Instance, ntp int) []string {
	switch in.Algorithm {
	case "berkeley":
		return nil
	case "gps":
		return []string{"GPS"}
	case "atomic":
		return []string{"atomic"}
	case "ntp", "ntp-trusting", "ntp-steps-back":
		return sliceutil.Map(sliceutil.UpTo(ntp), func(i int) string { return fmt.Sprint("S", i+1) })
	}
	return []string{"S1"}
}

// readGiven reads a lesson with so many servers for NTP.
func readGiven(in *protocol.Instance, ntp int) (*given, error) {
	g := &given{wording: wording{stamps: strings.HasPrefix(in.Algorithm, "ntp")}}
	clients, servers := sliceutil.Map(sliceutil.UpTo(len(in.Names)), protocol.Name), serversOf(in, ntp)
	if err := errors.Join(g.readDial(in), g.readMinimum(in), g.hasClocks(in, clients, servers)); err != nil {
		return nil, err
	}
	if err := g.readExchanges(in); err != nil {
		return nil, err
	}
	g.offsets = hasOffsets(in)
	g.clockUnknown = exchangesKey(in) == tripsKey && in.Of(0, clockKey) == ""
	g.sampleOnly = g.clockUnknown && in.Algorithm == "cristian-best"
	reading := func(node string) time.Duration {
		t, _, _ := readReading(in.Text(node + "." + clockKey)) // readDial has checked it
		return t
	}
	offsets := func(nodes []string) []time.Duration {
		return sliceutil.Map(nodes, func(node string) time.Duration {
			return g.since(reading(node)) * time.Duration(arith.One[int](in.Text(node+"."+clockKey) != ""))
		})
	}
	switch {
	case exchangesKey(in) == stampsKey:
		g.servers = offsets(servers)
		return g, nil
	case g.exchanges != nil:
	case servers == nil:
		g.epoch = reading(clients[0])
	default:
		g.epoch = reading(servers[0])
		g.epoch += slices.Sorted(slices.Values(offsets(servers)))[(len(servers)-1)/2]
	}
	g.clients, g.servers = offsets(clients), offsets(servers)
	return g, nil
}

// clockKeys returns the keys of all clocks that a lesson gives.
func clockKeys(in *protocol.Instance) []string {
	keys := slices.Sorted(maps.Keys(in.Given))
	return sliceutil.Where(keys, func(key string) bool { return strings.HasSuffix(key, "."+clockKey) })
}

// readDial checks all readings, and takes the finest of their forms.
func (g *given) readDial(in *protocol.Instance) error {
	var units []time.Duration
	var suffixes []string
	for _, key := range append(clockKeys(in), timesKey, stampsKey) {
		texts := []string{in.Text(key)}
		if key == timesKey || key == stampsKey {
			texts = items(in.Text(key))
		}
		for _, text := range texts {
			t, unit, err := readReading(text)
			if t != 0 {
				suffixes = append(suffixes, strings.TrimSpace(strings.TrimLeft(text, " +-−–.0123456789")))
			}
			if err == nil && units != nil && (unit == 0) != (units[0] == 0) {
				err = errors.New("some readings are times of day and some durations; all must have one form")
			}
			if units = append(units, unit); err != nil {
				return in.Errorf(key, "%w", err)
			}
		}
	}
	if units != nil {
		g.unit = slices.Min(units)
	}
	if len(sliceutil.Distinct(suffixes)) == 1 {
		g.suffix = suffixes[0]
	}
	if in.Algorithm != "berkeley" { // the others are about delays
		g.unit = min(g.unit, time.Millisecond)
	}
	return nil
}

func items(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}

// serverClockKeys returns the keys of the clocks that a lesson gives to servers, whose names may not be known yet.
func serverClockKeys(in *protocol.Instance) []string {
	clients := sliceutil.Map(sliceutil.UpTo(len(in.Names)), protocol.Name)
	return sliceutil.Where(clockKeys(in), func(key string) bool {
		return !slices.Contains(clients, strings.TrimSuffix(key, "."+clockKey))
	})
}

// hasClocks checks that no clock is left to a guess.
func (g *given) hasClocks(in *protocol.Instance, clients, servers []string) error {
	ofServers := serverClockKeys(in)
	missing := slices.IndexFunc(clients, func(name string) bool { return in.Text(name+"."+clockKey) == "" })
	switch key := exchangesKey(in); {
	case key == stampsKey && clockKeys(in) != nil:
		return in.Errorf(clockKeys(in)[0], "is derived from %s; remove it", stampsKey)
	case key != "" && ofServers != nil:
		return in.Errorf(ofServers[0], "is derived from %s; remove it", timesKey)
	case key != "":
	case missing >= 0:
		return fmt.Errorf("%s has no clock; give it one, as in processes: {%[1]s: {clock: 2:50}}", clients[missing])
	case len(ofServers) < len(servers) && ofServers != nil:
		return fmt.Errorf("%s has %d servers here; give each a clock, or add set: {servers: %d}",
			in.Algorithm, len(servers), len(ofServers))
	case len(ofServers) < len(servers):
		return fmt.Errorf("%s has %s here, and each must have a clock, as in servers: {server: {clock: 3:00}}",
			in.Algorithm, textutil.Count(len(servers), "server"))
	}
	return nil
}

// readMinimum reads the minimum delay, and checks that only Cristian's algorithm is given its keys.
func (g *given) readMinimum(in *protocol.Instance) (err error) {
	for _, key := range []string{tripsKey, timesKey, minimumKey} {
		if in.Text(key) != "" && !strings.HasPrefix(in.Algorithm, "cristian") {
			return in.Errorf(key, "is only for Cristian's algorithm; must be left out")
		}
	}
	if text := in.Text(minimumKey); text != "" {
		if g.minimum, err = readSpan(text); err != nil {
			return in.Errorf(minimumKey, "%w", err)
		}
	}
	return nil
}
