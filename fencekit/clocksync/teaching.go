package clocksync

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

var teaching = &protocol.Teaching{
	Question: "By how much is each clock corrected, what does it read then, and how wrong can it be?",
	Given: []protocol.Knob{
		{Name: clockKey, Default: "10:54:23.674", Each: true, Free: true,
			Meaning: "the clock's initial reading, which may also be written as 2:50, 120ms or -0.4s; " +
				"the median of the servers' readings is true time"},
		{Name: tripsKey, Default: "22ms, 25ms",
			Meaning: "Cristian: the round-trip time of each exchange, instead of steps"},
		{Name: timesKey, Default: "10:54:23.674, 10:54:25.450",
			Meaning: "Cristian: the time that the server reports in each exchange"},
		{Name: stampsKey, Default: "9:00:01.000, 9:00:06.030, 9:00:06.530, 9:00:01.550",
			Meaning: "T1 to T4 of each exchange, instead of steps and clocks; Cristian has one server time, not two"},
		{Name: minimumKey, Default: "8ms", Free: true, Meaning: "Cristian: the minimum delay of a message"},
	},
	Acts:    []string{"asks", "sends the time"},
	Cast:    cast,
	Stage:   stage,
	Outcome: outcome,
}

// cast gives a lesson that states its exchanges one client, unless it lists its processes.
func cast(listed []string, in *protocol.Instance) ([]string, error) {
	if listed == nil && exchangesKey(in) != "" {
		return []string{"client"}, nil
	}
	return listed, nil
}

// knobsOf returns the knobs of the family that have an effect on a lesson. The others draw what a lesson gives.
func knobsOf(in *protocol.Instance) []string {
	all, asking := []string{"tick", "slew", "step"}, []string{"there", "back", "handling", "poll", "rho"}
	switch {
	case exchangesKey(in) == stampsKey:
		return append(all, "poll", "rho", "servers")
	case exchangesKey(in) != "":
		return append(all, "poll", "rho")
	case in.Algorithm == "gps" || in.Algorithm == "atomic":
		return append(all, "internal")
	case in.Algorithm == "ntp-broadcast":
		return append(all, "back")
	case in.Algorithm == "berkeley":
		all = append(all, "tolerance")
	case len(serversOf(in, 2)) == 2:
		all = append(all, "servers")
	}
	return append(all, asking...)
}

func stage(in *protocol.Instance) error {
	used := knobsOf(in)
	unused := sliceutil.Where(sliceutil.Map(knobs, func(k protocol.Knob) string { return k.Name }), func(name string) bool {
		return !slices.Contains(used, name)
	})
	if err := in.Unused("remove it, or use one of "+strings.Join(used, ", "), unused...); err != nil {
		return err
	}
	if at := slices.IndexFunc(in.Cues, func(c sim.Cue) bool { return atReading.MatchString(c.Text) }); at >= 0 {
		return in.Cues[at].Errorf(`"at" takes the time since the start, as in "at 7ms"; to give the clock readings ` +
			"of an exchange, replace the clocks and steps by timestamps: [T1, T2, T3, T4]")
	}
	if in.Algorithm == "berkeley" && hasOffsets(in) && in.Knobs["there"]+in.Knobs["back"] == "" {
		in.Knobs["there"], in.Knobs["back"] = "0s", "0s" // or the delays would be added to the offsets
		in.Assume("messages take no time")
	}
	assume(in)
	in.Default("servers", strconv.Itoa(max(1, len(serverClockKeys(in)))))
	// Nothing is random, nobody polls unasked, and berkeley averages all clocks.
	for _, pair := range [][2]string{{"there", usualDelay}, {"back", usualDelay}, {"internal", usualInternal},
		{"handling", "0s"}, {"rho", "0"}, {"noise", "0"}, {"rounds", "1"},
		{"tolerance", maxDuration.String()}} {
		in.Default(pair[0], pair[1])
	}
	servers, err := strconv.Atoi(in.Knobs["servers"])
	if err != nil || servers < 1 || servers > mostServers {
		return in.Errorf("servers", "must be from 1 to %d", mostServers)
	}
	g, err := readGiven(in, servers)
	if err != nil {
		return err
	}
	return g.cueExchanges(in)
}

// hasOffsets reports whether a lesson gives its clocks as offsets. Only a negative clock shows that, since "+4s" is
// also a valid reading.
func hasOffsets(in *protocol.Instance) bool {
	return slices.ContainsFunc(clockKeys(in), func(key string) bool {
		offset, err := readOffset(in.Text(key))
		return err == nil && offset < 0
	})
}

// atReading matches a step that is timed by a clock reading.
var atReading = lazyregexp.New(`\bat \d+:\d`)

// The delays of a lesson that gives none.
const usualDelay, usualInternal = "5ms", "20ns"

// assume notes the knobs that decide the outcome, and that the lesson leaves out.
func assume(in *protocol.Instance) {
	lacks := func(knob string) bool { return in.Knobs[knob] == "" && slices.Contains(knobsOf(in), knob) }
	takes := " takes " + usualDelay
	if slices.ContainsFunc(in.Cues, func(c sim.Cue) bool { return textutil.Contains(c.Text, "receives") }) {
		takes += " unless the lesson says when it arrives"
	}
	switch {
	case lacks("back") && in.Knobs["there"] == "":
		in.Assume("a message" + takes)
	case lacks("back"):
		in.Assume("a reply" + takes)
	case lacks("there"):
		in.Assume("a request" + takes)
	case lacks("internal"):
		in.Assume("the time takes " + usualInternal + " to reach the clock")
	}
	if lacks("tolerance") {
		in.Assume("every clock counts in the mean, since the parameter tolerance is not set")
	}
}

// lessonProcess is a machine that asks, or sends the time, when a lesson tells it to.
type lessonProcess struct {
	sim.Process
	*params
	asks     int // that the lesson has still to come
	answered int
}

// lessonNodes wraps every node in a lessonProcess.
func (p *params) lessonNodes(nodes []sim.Node, in *protocol.Instance) []sim.Node {
	for i, node := range nodes {
		nodes[i].New = func() sim.Process {
			return &lessonProcess{Process: node.New(), params: p, asks: len(in.Acts(node.Name, "asks"))}
		}
	}
	return nodes
}

func (p *lessonProcess) Start(env *sim.Env) {
	p.asks -= sim.LoadOr(env, "asked", 0)
	if k, keeps := p.Process.(interface{ start(*sim.Env) }); keeps {
		k.start(env)
	}
}

func (p *lessonProcess) Act(env *sim.Env, words []string) error {
	var can string
	switch m := p.Process.(type) {
	case *client:
		can, m.servers = "asks", sliceutil.Distinct(m.servers) // one request a step
	case *berkeley:
		can = "asks"
	case *beacon:
		can = "sends"
	}
	switch {
	case can == words[0]:
		p.asks--
		env.Save("asked", sim.LoadOr(env, "asked", 0)+1)
		p.Process.Timeout(env, pollTimer)
		return nil
	case words[0] == "asks":
		return errors.New("only a client of cristian, berkeley or ntp can ask for the time")
	}
	return errors.New("only the server of ntp-broadcast, gps or atomic can broadcast the time")
}

// Receive answers in the same step where that takes no time.
func (p *lessonProcess) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	p.Process.Receive(env, from, m)
	r, asked := m.(request)
	if !asked {
		return
	}
	p.answered++
	if p.exchangeOf(r).handling == 0 {
		env.StopTimer(strconv.Itoa(p.answered))
		p.Process.Timeout(env, strconv.Itoa(p.answered))
	}
}

// Timeout lets all requests of a client that combines several answers be one round.
func (p *lessonProcess) Timeout(env *sim.Env, timer string) {
	if c, is := p.Process.(*client); is && timer == waitTimer && p.asks > 0 {
		if by, is := c.by.(*cristian); is && by.several {
			return
		}
		if p.stamps && p.lesson.exchanges != nil { // a correction would change the given timestamps that follow
			return
		}
	}
	if timer == waitTimer { // the decision would else share a step with the last answer, and have too many words
		env.Record(trace.KindSay, trace.S("turn", "decide"))
	}
	p.Process.Timeout(env, timer)
}

// correction is the last correction of a clock.
type correction struct {
	by, bound, wrong time.Duration
	reads            time.Duration // the clock reading at the correction, as if any slew had finished
	sample           *trace.Event  // records the sample that the client chose from several; may be nil
}

// lastCorrection returns the last correction of a process's clock, or nil.
func lastCorrection(l *trace.Log, process string) (last *correction) {
	var sample *trace.Event
	bound := time.Duration(unbounded)
	for at := range l.Events {
		switch e := &l.Events[at]; {
		case e.Actor != process:
		case e.Kind == trace.KindSay && e.First(sampleField) != "":
			sample = e
		case e.Kind == trace.KindCheck && e.First("of") == "":
			bound = field(e, "bound", unbounded)
		case isCorrection(e):
			last = &correction{by: field(e, "by", 0), reads: e.Clock, bound: bound, sample: sample}
			if e.First("text") == "slew" {
				last.reads += last.by
			}
			last.wrong = last.reads - e.At
			sample = nil
		}
	}
	return last
}

// outcome reports the offset and delay of each exchange, and the last correction of each clock.
func outcome(l *trace.Log, in *protocol.Instance) []protocol.Fact {
	servers, _ := strconv.Atoi(in.Knobs["servers"])
	g, _ := readGiven(in, servers) // stage has checked both
	var offsets, delays, corrections, readings, samples, bounds, wrong []string
	for at := range l.Events {
		if e := &l.Events[at]; e.Kind == trace.KindRead {
			offsets = append(offsets, signed(field(e, "offset", 0)))
			delays = append(delays, timetext.Compact(field(e, "delay", 0)))
		}
	}
	for _, i := range in.Listed {
		last, who := lastCorrection(l, protocol.Name(i)), ""
		if last == nil {
			continue
		}
		if len(in.Names) > 1 {
			who = protocol.Name(i) + " "
		}
		if last.sample != nil && g.exchanges != nil { // such an exercise asks about the moment of the chosen reply
			last.reads, last.bound = field(last.sample, sampleField, 0), field(last.sample, "bound", unbounded)
			samples = append(samples, who+g.reads(last.reads))
		}
		corrections, readings = append(corrections, who+signed(last.by)), append(readings, who+g.reads(last.reads))
		if last.bound < unbounded {
			bounds = append(bounds, who+"±"+timetext.Compact(last.bound))
		}
		if g.servers != nil && g.exchanges == nil { // else nobody knows true time
			wrong = append(wrong, who+signed(last.wrong))
		}
	}
	stamped := exchangesKey(in) == stampsKey
	hasClock := stamped || in.Of(0, clockKey) != ""
	// The last step then shows the corrected clock, which is a later reading than the sample's.
	twoReadings := hasClock && samples != nil
	return []protocol.Fact{
		{Name: "offset", Value: strings.Join(offsets, ", "), Minor: !stamped},
		{Name: "delay", Value: strings.Join(delays, ", "), Minor: !stamped},
		{Name: "correction", Value: strings.Join(corrections, ", "), Minor: !hasClock},
		{Name: "reading", Value: strings.Join(readings, ", "), Minor: twoReadings},
		{Name: "reading at the chosen reply", Value: strings.Join(samples, ", "), Minor: !twoReadings},
		{Name: "bound", Value: strings.Join(bounds, ", "), Minor: bounds == nil},
		{Name: "error", Value: strings.Join(wrong, ", "), Minor: wrong == nil}}
}
