package clocksync

import (
	"errors"
	"fmt"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

var knobs = []protocol.Knob{
	{Name: "poll", Label: "poll period", Default: "10s", Meaning: "the time between two synchronisation rounds"},
	{Name: "rounds", Label: "rounds", Default: "10", Explored: "1", Meaning: "how many times each clock is corrected"},
	{Name: "there", Label: "request delay", Default: "mix(0.9:uniform(1ms,3ms),0.1:lognormal(10ms,1))",
		Meaning: "how long a request takes, a distribution"},
	{Name: "back", Label: "reply delay", Default: "mix(0.9:uniform(1ms,7ms),0.1:lognormal(20ms,1))",
		Meaning: "how long an answer takes, a distribution"},
	{Name: "handling", Label: "handling time", Default: "8ms", Meaning: "how long a server takes to handle a request"},
	{Name: "offset", Label: "initial offset", Default: "10ms", Meaning: "the largest initial error of a clock"},
	{Name: "drift", Label: "drift (ppm)", Default: "20.0", Meaning: "the largest steady rate error of a clock, in ppm"},
	{Name: "walk", Label: "random walk (ppm)", Default: "0.0",
		Meaning: "the size of a random walk added to a clock's rate error, in ppm"},
	{Name: "swing", Label: "drift swing (ppm)", Default: "0.0",
		Meaning: "the size of an oscillation added to a clock's rate error, with a period of ten rounds, in ppm"},
	{Name: "rho", Label: "drift bound (ppm)", Default: "50.0",
		Meaning: "the largest rate error that the algorithms allow for, in ppm"},
	{Name: "tick", Label: "clock resolution", Default: "0ms", Meaning: "the resolution of the clients' clocks"},
	{Name: "freeze", Label: "freeze", Default: "0ms",
		Meaning: "how long the clock of P1 stands still after the first round"},
	{Name: "slew", Label: "slew rate (ppm)", Default: "500.0", Meaning: "how fast a clock is corrected, in ppm"},
	{Name: "step", Label: "step threshold", Default: "128ms",
		Meaning: "a clock that is behind by more than this is stepped instead of slewed"},
	{Name: "k", Label: "requests per round", Default: "4",
		Meaning: "the number of requests per round in cristian-average and cristian-best"},
	{Name: "servers", Label: "servers", Default: "3",
		Meaning: "how many servers ntp asks; the other algorithms ask only the first"},
	{Name: "liars", Label: "liars", Default: "0",
		Meaning: "how many servers, counted from the first, have a clock that is ahead. " +
			"The parameter \"lie\" says how far. The Berkeley algorithm uses \"outliers\" instead"},
	{Name: "outliers", Label: "outliers", Default: "0",
		Meaning: "how many clients, counted from the last, have a clock that is behind. " +
			"The parameter \"lie\" says how far"},
	{Name: "lie", Label: "error of liars", Default: "1s",
		Meaning: "the error of the clocks that \"liars\" and \"outliers\" select"},
	{Name: "tolerance", Label: "tolerance", Default: "50ms",
		Meaning: "berkeley averages the largest group of clocks that differ by at most this"},
	{Name: "satellites", Label: "satellites", Default: "8", Meaning: "how many satellites a GPS receiver sees"},
	{Name: "noise", Label: "range error (m)", Default: "10.0",
		Meaning: "the largest error of the range to a satellite, in metres"},
	{Name: "internal", Label: "internal delay", Default: "uniform(0ns,20ns)",
		Meaning: "the delay from a receiver or an atomic clock to the machine's clock"},
}

// ranges are the limits of knobs that are numbers.
var ranges = []struct {
	knob        string
	least, most int
}{
	{"rounds", 1, 10_000}, {"k", 1, 100}, {"servers", 1, mostServers}, {"satellites", 4, 32}, {"noise", 0, 1000},
	{"slew", 1, 1e6},
	{"drift", 0, 1e5}, {"walk", 0, 1e5}, {"swing", 0, 1e5}, {"rho", 0, 5e5},
}

const (
	mostServers = 15
	maxRequests = 500_000
	maxDuration = 1000 * time.Hour
)

// params are the knobs as processes need them.
type params struct {
	there, back, internal                      dist.Dist
	poll, handling, tick, step, lie, tolerance time.Duration
	n, rounds, k, servers, liars, satellites   int
	rho, slew                                  clock.Rate
	noise                                      float64
	wording
	lesson *given // or nil
}

func paramsOf(s protocol.Setting) (*params, error) {
	p := &params{poll: s.Duration("poll"), handling: s.Duration("handling"), tick: s.Duration("tick"), step: s.Duration("step"),
		lie: s.Duration("lie"), tolerance: s.Duration("tolerance"), n: s.N, rounds: s.Int("rounds"), k: s.Int("k"), servers: s.Int("servers"),
		liars: s.Int("liars"), satellites: s.Int("satellites"), rho: rate(s, "rho"), slew: rate(s, "slew"), noise: s.Float("noise")}
	if s.Lesson != nil {
		p.lesson, _ = readGiven(s.Lesson, p.servers) // stage has checked it
		p.wording = p.lesson.wording
	}
	errs := make([]error, 3)
	p.there, errs[0] = s.Dist("there")
	p.back, errs[1] = s.Dist("back")
	p.internal, errs[2] = s.Dist("internal")
	check := func(holds bool, knob, format string, args ...any) {
		if !holds {
			allowed := fmt.Sprintf(format, args...)
			errs = append(errs, usererr.Parameter(knob).Errorf("%s: must be %s", s.Text(knob), allowed))
		}
	}
	for _, r := range ranges {
		check(float64(r.least) <= s.Float(r.knob) && s.Float(r.knob) <= float64(r.most), r.knob, "from %d to %d", r.least, r.most)
	}
	for _, k := range knobs {
		check(s.Duration(k.Name) <= maxDuration, k.Name, "%v at most", maxDuration)
	}
	check(p.poll >= max(time.Millisecond, 4*p.tick), "poll", "at least 1ms and at least four ticks")
	check(p.liars <= p.servers, "liars", "at most servers = %d", p.servers)
	check(s.Int("outliers") <= s.N, "outliers", "at most n = %d", s.N)
	check(s.N*p.rounds*max(p.k, p.servers) <= maxRequests, "rounds",
		"small enough that the clients send at most %d requests in total", maxRequests)
	return p, errors.Join(errs...)
}

func rate(s protocol.Setting, knob string) clock.Rate {
	r, _ := clock.PPM(s.Float(knob)) // its range is checked
	return r
}

// patience is how long a round waits for answers.
func (p *params) patience() time.Duration { return p.poll / 2 }

// shortest is the least time that a message is known to take.
func (p *params) shortest() time.Duration {
	if p.lesson != nil {
		return p.lesson.minimum
	}
	return min(p.there.Min(), p.back.Min())
}

func (p *params) lieOf(server int) time.Duration {
	if p.lesson != nil {
		return p.lesson.servers[server]
	}
	if server < p.liars {
		return p.lie
	}
	return 0
}

func network(s protocol.Setting) ([]sim.Rule, error) {
	p, err := paramsOf(s)
	return []sim.Rule{sim.Only(sim.Match{Type: request{}.Type()}, sim.Delay(p.there)),
		sim.Only(sim.Match{Type: pulse{}.Type()}, sim.Delay(p.internal)), sim.Delay(p.back)}, err
}

// clocks draws the clients' clocks. Those of servers are right.
func clocks(s protocol.Setting) (all []clock.Model, err error) {
	if s.Lesson != nil {
		g, _ := readGiven(s.Lesson, s.Int("servers")) // stage has checked it
		return sliceutil.Map(g.clients, func(ahead time.Duration) clock.Model {
			return clock.Model{Clock: clock.Clock{Offset: ahead}, Tick: s.Duration("tick")}
		}), nil
	}
	poll := s.Duration("poll")
	for i := range s.N {
		stream := dist.NewStream(s.Seed, "clock "+protocol.Name(i))
		m := clock.Model{Name: protocol.Name(i), Tick: s.Duration("tick"), Triangle: clock.Triangle{Amplitude: rate(s, "swing"), Period: 10 * poll}}
		m.Offset, m.Drift = within(&stream, s.Duration("offset")), within(&stream, rate(s, "drift"))
		if i >= s.N-s.Int("outliers") {
			m.Offset -= s.Duration("lie")
		}
		if freeze := s.Duration("freeze"); i == 0 && freeze > 0 {
			m.Freezes = []clock.Freeze{{At: poll * 3 / 4, For: freeze}}
		}
		if limit := rate(s, "walk"); limit > 0 {
			if m.Walk, err = clock.RandomWalk(stream.Uint64, limit/4, limit, poll, s.Int("rounds")); err != nil {
				return nil, err
			}
		}
		all = append(all, m)
	}
	return all, nil
}

// within draws evenly from -limit to limit.
func within[T ~int64](s *dist.Stream, limit T) T { return T(s.Uint64n(2*uint64(limit)+1)) - limit }
