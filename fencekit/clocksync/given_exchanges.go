package clocksync

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/timetext"
)

// givenExchange is an exchange that a lesson states by its timestamps or its round trip. The delay is split equally
// between the two messages; the estimate does not depend on the split.
type givenExchange struct {
	asked           time.Duration // since the start of the run
	delay, handling time.Duration
	// ahead is the server's offset in this exchange, relative to the fastest one. It reproduces timestamps that fit no
	// constant offset.
	ahead time.Duration
}

// exchangesKey returns the key by which a lesson states its exchanges, or "" if it has steps instead.
func exchangesKey(in *protocol.Instance) string {
	for _, key := range []string{stampsKey, tripsKey, timesKey} {
		if in.Text(key) != "" {
			return key
		}
	}
	return ""
}

// readExchanges reads the exchanges of a lesson, and sets the epoch and the client's offset from them.
func (g *given) readExchanges(in *protocol.Instance) error {
	read := g.readTrips
	if exchangesKey(in) == stampsKey {
		read = g.readTimestamps
	}
	all, err := read(in)
	if err != nil || all == nil {
		return err
	}
	for i, x := range all {
		offset, delay, err := x.Estimate()
		switch {
		case x.T4 < x.T1:
			return in.Errorf(stampsKey, "exchange %d: the client receives %s before it sends; the order must be: %s",
				i+1, timetext.Compact(x.T1-x.T4), strings.Join(stampOrder(in.Algorithm), ", "))
		case err != nil:
			return in.Errorf(stampsKey, "exchange %d: %w; the order must be: %s", i+1, err,
				strings.Join(stampOrder(in.Algorithm), ", "))
		case delay < 2*g.minimum:
			return in.Errorf(exchangesKey(in), "%v must be at least twice the minimum delay of %v", delay, g.minimum)
		case i > 0 && x.T1 < all[i-1].T4:
			return in.Errorf(exchangesKey(in),
				"exchange %d begins before the previous one ends; exchanges must be in order and not overlap", i+1)
		}
		g.exchanges = append(g.exchanges, givenExchange{x.T1 - all[0].T1, delay, x.T3 - x.T2, offset})
	}
	offset := slices.MinFunc(g.exchanges, func(a, b givenExchange) int { return cmp.Compare(a.delay, b.delay) }).ahead
	for i := range g.exchanges {
		g.exchanges[i].ahead -= offset
	}
	g.epoch += all[0].T1 + offset
	g.clients = []time.Duration{-offset}
	return nil
}

// stampOrder returns the meaning of each timestamp of an exchange, or nil if the algorithm takes no timestamps.
func stampOrder(algorithm string) []string {
	switch {
	case algorithm == "ntp" || algorithm == "cristian-handling":
		return []string{"client sends", "server receives", "server replies", "client receives"}
	case strings.HasPrefix(algorithm, "cristian"):
		return []string{"client sends", "the server's time", "client receives"}
	}
	return nil
}

// readTimestamps returns exchanges with times relative to the first timestamp, which becomes the epoch.
func (g *given) readTimestamps(in *protocol.Instance) (all []Exchange, err error) {
	order := stampOrder(in.Algorithm)
	each := len(order)
	switch {
	case in.Text(tripsKey)+in.Text(timesKey) != "":
		return nil, in.Errorf(stampsKey, "cannot be given with %s or %s; use one form", tripsKey, timesKey)
	case order == nil:
		return nil, in.Errorf(stampsKey, "is only for ntp and Cristian's algorithm; must be left out")
	}
	times := g.readings(in.Text(stampsKey))
	if len(times) == 0 || len(times)%each != 0 {
		return nil, in.Errorf(stampsKey, "has %d entries; %s takes %d for each exchange: %s", len(times), in.Algorithm,
			each, strings.Join(order, ", "))
	}
	for t := range slices.Chunk(times, each) {
		all = append(all, Exchange{t[0], t[1], t[each-2], t[each-1]})
	}
	return all, nil
}

// readTrips returns the exchanges of a client whose clock is unknown, and is therefore taken to be right.
func (g *given) readTrips(in *protocol.Instance) (all []Exchange, err error) {
	trips, times := items(in.Text(tripsKey)), g.readings(in.Text(timesKey))
	if len(trips) != len(times) {
		return nil, in.Errorf(tripsKey, "has %d entries, but %s has %d; they must have the same number",
			len(trips), timesKey, len(times))
	}
	for i, text := range trips {
		trip, err := readSpan(text)
		if err != nil {
			return nil, in.Errorf(tripsKey, "%w", err)
		}
		asked := times[i] - trip/2
		all = append(all, Exchange{asked, times[i], times[i], asked + trip})
	}
	return all, nil
}

// readings returns a list of clock readings relative to the first, which becomes the epoch.
func (g *given) readings(list string) (all []time.Duration) {
	for i, text := range items(list) {
		t, _, _ := readReading(text) // readDial has checked it
		if i == 0 {
			g.epoch = t
		}
		all = append(all, g.since(t))
	}
	return all
}

// cueExchanges adds the steps of the given exchanges.
func (g *given) cueExchanges(in *protocol.Instance) error {
	key := exchangesKey(in)
	switch {
	case g.exchanges == nil:
		return nil
	case len(in.Names) != 1 || in.Cues != nil || len(g.servers) != 1:
		return in.Errorf(key, "replaces steps and describes one client and one server; "+
			"the lesson must have processes: 1 and no steps")
	}
	var ended, longest time.Duration
	for _, x := range g.exchanges {
		ended = x.asked + x.delay + x.handling
		longest = max(longest, ended-x.asked)
		for _, text := range []string{fmt.Sprint("P1 asks at ", x.asked),
			fmt.Sprint("S1 receives request at ", x.asked+x.delay/2), fmt.Sprint("P1 receives reply at ", ended)} {
			cue, err := sim.ParseCue(in.Lines[key], text)
			if err != nil {
				return err
			}
			in.Cues = append(in.Cues, cue)
		}
	}
	if longest >= time.Second {
		in.Default("poll", (10 * longest).String()) // or the client would not wait for the reply
	}
	in.Default("until", (ended + time.Minute).String())
	return nil
}

// exchangeOf returns how the server treats a request: as the lesson gives it, or else by the knobs.
func (p *params) exchangeOf(r request) givenExchange {
	if p.lesson != nil && 0 < r.Round && r.Round <= len(p.lesson.exchanges) {
		return p.lesson.exchanges[r.Round-1]
	}
	return givenExchange{handling: p.handling}
}
