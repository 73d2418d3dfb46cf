package worksheet

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"
)

// The oracles solve a printed sheet as a student would: from its text alone, without the simulator. Wherever the sheet
// leaves something open, such as the order of messages or a queueing policy, they choose at random. So if their answers
// are always marked right, the answers are both correct and determined.

// paper is what a blank file states.
type paper struct {
	Algorithm   string
	Processes   yaml.Node
	Steps       []string
	Set         map[string]string
	Schedule    string
	Trips       []string `yaml:"round trips"`
	ServerTimes []string `yaml:"server times"`
	Minimum     string
	Timestamps  []string
	Answers     map[string]string

	names []string
	state map[string]string // the one starting value of each process
	*rand.Rand
}

func readPaper(t *testing.T, text string, seed uint64) *paper {
	t.Helper()
	p := &paper{state: map[string]string{}, Rand: rand.New(rand.NewPCG(seed, 0))}
	if err := yaml.Unmarshal([]byte(text), p); err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	for i, node := range p.Processes.Content {
		if node.Kind == yaml.ScalarNode {
			p.names = append(p.names, node.Value)
		} else if node.Kind == yaml.MappingNode {
			p.state[p.Processes.Content[i-1].Value] = node.Content[1].Value
		}
	}
	return p
}

type answers map[string]any

var oracles = map[string]func(*paper) answers{
	VectorClocks: vectorOracle, "multicast/causal": causalOracle, "mutex/ricart-agrawala": mutexOracle,
	"election/bully": bullyOracle, "election/ring": ringOracle, "election/chang-roberts": changRobertsOracle,
	"clocksync/cristian": cristianOracle, "clocksync/cristian-best": cristianOracle,
	"clocksync/berkeley": berkeleyOracle, "clocksync/ntp": ntpOracle, "snapshot/chandy-lamport": snapshotOracle,
	"txn/2pl": lockOracle, "txn/strict-2pl": lockOracle, "deadlock/wait-die": lockOracle,
	"txn/timestamp": timestampOracle, "txn/timestamp-basic": timestampOracle, "txn/timestamp-thomas": timestampOracle,
}

func id(name string) int {
	n, _ := strconv.Atoi(strings.TrimLeft(name, "PTm"))
	return n
}

// vectorOracle uses the definitions: a vector counts an event's past, and a Lamport timestamp is its longest chain.
func vectorOracle(p *paper) answers {
	var lanes map[string][]map[string]string
	_ = p.Processes.Decode(&lanes)
	process := map[string]int{}
	previous, receives, sentBy := map[string]string{}, map[string]string{}, map[string]string{}
	for who, events := range lanes {
		last := ""
		for _, e := range events {
			name := e["local"] + e["send"] + e["recv"]
			process[name], previous[name], last = id(who)-1, last, name
			if e["send"] != "" {
				sentBy[e["message"]] = name
			} else {
				receives[name] = e["message"]
			}
		}
	}
	var walk func(e string, past map[string]bool) int
	walk = func(e string, past map[string]bool) int {
		if e == "" {
			return 0
		}
		past[e] = true
		return 1 + max(walk(previous[e], past), walk(sentBy[receives[e]], past))
	}
	out, pasts := answers{}, map[string]map[string]bool{}
	for e := range process {
		pasts[e] = map[string]bool{}
		out["Lamport timestamp of "+e] = walk(e, pasts[e])
		var counts [3]int
		for cause := range pasts[e] {
			counts[process[cause]]++
		}
		out["vector of "+e] = counts
	}
	for a := range process {
		for b := range process {
			order := "concurrent"
			if pasts[b][a] {
				order = "before"
			} else if pasts[a][b] {
				order = "after"
			}
			out["order of "+a+" and "+b] = order
		}
	}
	return out
}

// causalOracle keeps the set of messages that each message depends on, instead of vectors.
func causalOracle(p *paper) answers {
	out, sender := answers{}, map[string]string{}
	needs, delivered := map[string][]string{}, map[string][]string{}
	buffer, held := map[string][]string{}, map[string][]string{}
	for _, step := range p.Steps {
		words := strings.Fields(step)
		who, m := words[0], words[2]
		if words[1] == "multicasts" {
			needs[m], sender[m] = slices.Clone(delivered[who]), who
			delivered[who] = append(delivered[who], m)
			var counts [3]int
			for _, seen := range delivered[who] {
				counts[id(sender[seen])-1]++
			}
			out["vector of "+m] = counts
			continue
		}
		buffer[who] = append(buffer[who], m)
		for {
			ready := slices.DeleteFunc(slices.Clone(buffer[who]), func(m string) bool {
				return without(needs[m], delivered[who]...) != nil
			})
			if len(ready) == 0 {
				break
			}
			next := ready[p.IntN(len(ready))]
			delivered[who], buffer[who] = append(delivered[who], next), without(buffer[who], next)
		}
		if slices.Contains(buffer[who], m) {
			held[who] = append(held[who], m)
		}
	}
	for _, who := range p.names {
		out[who+" holds back"], out[who+" delivers"] = held[who], delivered[who]
	}
	return out
}

type letter struct{ kind, from, to string }

// takeAny removes a random letter.
func takeAny(p *paper, letters *[]letter) letter {
	at := p.IntN(len(*letters))
	l := (*letters)[at]
	*letters = slices.Delete(*letters, at, at+1)
	return l
}

func mutexOracle(p *paper) answers {
	out, deferred := answers{}, map[string][]string{}
	clock, stamp, replies := map[string]int{}, map[string]int{}, map[string]int{}
	for who, value := range p.state {
		clock[who] = id(value)
	}
	var requests []letter
	total := 0
	reply := func(to string) {
		replies[to]++
		total++
	}
	receive := func(l letter) {
		clock[l.to] = max(clock[l.to], stamp[l.from])
		if stamp[l.to] > 0 && cmp.Or(stamp[l.to]-stamp[l.from], id(l.to)-id(l.from)) < 0 {
			deferred[l.to] = append(deferred[l.to], l.from)
		} else {
			reply(l.from)
		}
	}
	for _, step := range p.Steps {
		words := strings.Fields(step)
		who := words[0]
		if words[1] == "receives" {
			l := letter{from: words[4], to: who}
			requests = without(requests, l)
			receive(l)
			continue
		}
		clock[who]++
		stamp[who] = clock[who]
		for _, to := range without(p.names, who) {
			requests = append(requests, letter{from: who, to: to})
			total++
		}
	}
	for len(requests) > 0 {
		receive(takeAny(p, &requests))
	}
	var entered []string
	for range len(stamp) {
		waiting := without(p.names, entered...)
		who := waiting[slices.IndexFunc(waiting, func(who string) bool { return replies[who] == len(p.names)-1 })]
		entered = append(entered, who)
		out["timestamp of "+who+"'s request"], out[who+" defers its reply to"] = stamp[who], deferred[who]
		for _, to := range deferred[who] {
			reply(to)
		}
	}
	out["order of entry"], out["requests and replies sent in all"] = entered, total
	return out
}

// actors returns the processes whose steps have the given verb.
func (p *paper) actors(verb string) (all []string) {
	for _, step := range p.Steps {
		if words := strings.Fields(step); words[1] == verb {
			all = append(all, words[0])
		}
	}
	return all
}

func bullyOracle(p *paper) answers {
	var inFlight []letter
	var holders []string
	sent, answered := map[string]int{}, map[string]bool{}
	hold := func(who string) {
		holders = append(holders, who)
		for _, to := range p.names {
			if id(to) > id(who) {
				inFlight = append(inFlight, letter{"election", who, to})
			}
		}
	}
	for hold(p.actors("calls")[0]); len(inFlight) > 0; {
		l := takeAny(p, &inFlight)
		sent[l.kind]++
		if l.kind == "ok" {
			answered[l.to] = true
		} else if !slices.Contains(p.actors("crashes"), l.to) {
			inFlight = append(inFlight, letter{"ok", l.to, l.from})
			if !slices.Contains(holders, l.to) {
				hold(l.to)
			}
		}
	}
	winners := without(holders, slices.Collect(maps.Keys(answered))...)
	return answers{"processes that hold an election": holders, "election messages sent": sent["election"],
		"ok messages sent": sent["ok"], "coordinator messages sent": len(winners) * (len(p.names) - 1),
		"new leader": winners}
}

func (p *paper) successor(who string) string {
	return p.names[(slices.Index(p.names, who)+1)%len(p.names)]
}

func ringOracle(p *paper) answers {
	var collected, skipping []string
	for who := p.actors("calls")[0]; !slices.Contains(collected, who); {
		collected = append(collected, who)
		next := p.successor(who)
		for slices.Contains(p.actors("crashes"), next) {
			skipping, next = append(skipping, who), p.successor(next)
		}
		who = next
	}
	leader := slices.MaxFunc(collected, func(a, b string) int { return id(a) - id(b) })
	return answers{"ids in the election message when it returns to the starter": collected,
		"new leader":                      leader,
		"processes that skip a successor": skipping, "election and leader messages received in all": 2 * len(collected)}
}

func changRobertsOracle(p *paper) answers {
	out, inbox, sent := answers{}, map[string][]string{}, map[string][]string{}
	var dropping []string
	total, inFlight := 0, 0
	send := func(who, candidate string) {
		sent[who], inbox[p.successor(who)] = append(sent[who], candidate), append(inbox[p.successor(who)], candidate)
		total++
		inFlight++
	}
	for _, who := range p.actors("calls") {
		send(who, who)
	}
	for inFlight > 0 {
		who := p.names[p.IntN(len(p.names))]
		if len(inbox[who]) == 0 {
			continue
		}
		candidate := inbox[who][0]
		inbox[who] = inbox[who][1:]
		inFlight--
		switch {
		case candidate == who:
			out["new leader"] = who
		case id(candidate) > id(who):
			send(who, candidate)
		case sent[who] == nil:
			send(who, who)
		default:
			dropping = append(dropping, who)
		}
	}
	for who, ids := range sent {
		out["ids in the election messages that "+who+" sends"] = ids
	}
	out["processes that drop an id"] = dropping
	out["election messages sent"], out["elected messages sent"] = total, len(p.names)
	return out
}

const millisLayout = "15:04:05.000"

func at(layout, text string) time.Time {
	t, _ := time.Parse(layout, text)
	return t
}

func span(text string) time.Duration {
	d, _ := time.ParseDuration(strings.TrimSuffix(text, "in"))
	return d
}

// cristianOracle takes the narrowest range in which the server's time can be when a reply arrives.
func cristianOracle(p *paper) (best answers) {
	narrowest := time.Hour
	for _, i := range p.Perm(len(p.Trips)) {
		earliest := at(millisLayout, p.ServerTimes[i]).Add(span(p.Minimum))
		latest := at(millisLayout, p.ServerTimes[i]).Add(span(p.Trips[i]) - span(p.Minimum))
		if width := latest.Sub(earliest); width < narrowest {
			narrowest = width
			best = answers{"sample that the client uses, counted from 1": i + 1,
				"largest possible error of that time":     width / 2,
				"time to which the client sets its clock": earliest.Add(width / 2).Format(millisLayout)}
		}
	}
	return best
}

// berkeleyOracle leaves out a clock by one of two textbook rules: far from the daemon's, or far from all others.
func berkeleyOracle(p *paper) answers {
	ahead := func(a, b string) time.Duration { return at("15:04", p.state[a]).Sub(at("15:04", p.state[b])) }
	byDaemon := p.IntN(2) == 0
	var kept []string
	var sum time.Duration
	for _, who := range p.names {
		isNear := func(other string) bool { return ahead(who, other).Abs() <= span(p.Set["tolerance"]) }
		if byDaemon && isNear("P1") || !byDaemon && slices.ContainsFunc(without(p.names, who), isNear) {
			kept, sum = append(kept, who), sum+ahead(who, "P1")
		}
	}
	mean := sum / time.Duration(len(kept))
	out := answers{"left out of the average": without(p.names, kept...),
		"average": at("15:04", p.state["P1"]).Add(mean).Format("15:04:05")}
	for _, who := range p.names {
		out["correction of "+who] = mean - ahead(who, "P1")
	}
	return out
}

// ntpOracle tries every offset, and keeps those with which no message arrives before it is sent.
func ntpOracle(p *paper) answers {
	stamp := func(i int) time.Time { return at(millisLayout, p.Timestamps[i-1]) }
	var possible []time.Duration
	var delay time.Duration
	there, back := stamp(2).Sub(stamp(1)), stamp(4).Sub(stamp(3))
	for offset := -2 * time.Second; offset < 2*time.Second; offset += time.Millisecond {
		if there-offset >= 0 && back+offset >= 0 {
			possible, delay = append(possible, offset), there-offset+back+offset
		}
	}
	middle := possible[len(possible)/2]
	return answers{"offset": middle, "delay": delay, "largest possible error of the offset": middle - possible[0],
		"T4 corrected by the offset": stamp(4).Add(middle).Format(millisLayout)}
}

// snapshotOracle finds the cut, and the transfers that cross it. It does not follow the rule for recording channels.
func snapshotOracle(p *paper) answers {
	out, balance, saved, crossing := answers{}, map[string]int{}, map[string]bool{}, map[string][]string{}
	sentBeforeCut, total := map[string]bool{}, 0
	for who, value := range p.state {
		balance[who] = id(value)
		total += id(value)
	}
	for _, step := range p.Steps {
		words := strings.Fields(step)
		switch who, what := words[0], words[2]; {
		case words[1] == "starts" || what == "marker":
			if !saved[who] {
				saved[who], out["balance that "+who+" saves"] = true, balance[who]
			}
		case words[1] == "sends":
			balance[who] -= id(what)
			sentBeforeCut[what] = !saved[who]
		default:
			balance[who] += id(what)
			if saved[who] && sentBeforeCut[what] {
				crossing[words[4]+">"+who] = append(crossing[words[4]+">"+who], what)
			}
		}
	}
	for c := range strings.SplitSeq(p.Set["graph"], ",") {
		out["recorded in the channel from "+strings.Replace(c, ">", " to ", 1)] = crossing[c]
	}
	out["total of the snapshot"] = total
	return out
}

// scheduler submits the operations of a schedule, and retries those that wait in random order.
type scheduler struct {
	queue                  map[string][]string // by transaction: submitted, but not yet done
	aborted                map[string]bool
	waits, aborts, commits []string
}

type outcome int

const (
	done outcome = iota
	blocked
	aborted
)

func (s *scheduler) run(p *paper, try func(who, op string) outcome) {
	s.queue, s.aborted = map[string][]string{}, map[string]bool{}
	for _, op := range strings.Fields(p.Schedule) {
		if who := "T" + op[1:2]; !s.aborted[who] {
			s.queue[who] = append(s.queue[who], op)
		}
		for progress := true; progress; {
			progress = false
			for _, i := range p.Perm(3) {
				progress = s.advance(fmt.Sprint("T", i+1), try) || progress
			}
		}
	}
}

func (s *scheduler) advance(who string, try func(who, op string) outcome) (progress bool) {
	for len(s.queue[who]) > 0 {
		switch op := s.queue[who][0]; try(who, op) {
		case blocked:
			s.waits = append(without(s.waits, op), op)
			return progress
		case aborted:
			s.aborts, s.aborted[who], s.queue[who] = append(s.aborts, op), true, nil
		case done:
			s.queue[who] = s.queue[who][1:]
			if op[0] == 'c' {
				s.commits = append(s.commits, who)
			}
		}
		progress = true
	}
	return progress
}

// lockTable is a lock manager whose policy is chosen at random.
type lockTable struct {
	scheduler
	held      map[string][]string // by transaction, as the operations that took the locks
	waitingAt map[string]string
	overtakes bool // a request may pass a conflicting one that waits
}

func conflict(a, b string) bool { return a[3] == b[3] && (a[0] == 'w' || b[0] == 'w') }

func (l *lockTable) covers(who, op string) bool {
	return slices.Contains(l.held[who], op) || slices.Contains(l.held[who], "w"+op[1:])
}

func (l *lockTable) blockers(who, op string) (all []string) {
	for _, other := range without(transactions, who) {
		queued := l.waitingAt[other] != "" && l.waitingAt[who] == "" && !l.overtakes && conflict(l.waitingAt[other], op)
		if queued || slices.ContainsFunc(l.held[other], func(lock string) bool { return conflict(lock, op) }) {
			all = append(all, other)
		}
	}
	return all
}

func (l *lockTable) reaches(from []string, target string) bool {
	return slices.ContainsFunc(from, func(who string) bool {
		return who == target || l.waitingAt[who] != "" && l.reaches(l.blockers(who, l.waitingAt[who]), target)
	})
}

func lockOracle(p *paper) answers {
	l := &lockTable{held: map[string][]string{}, waitingAt: map[string]string{}, overtakes: p.IntN(2) == 0}
	out := answers{}
	var points []string
	l.run(p, func(who, op string) outcome {
		if op[0] == 'c' {
			l.held[who] = nil
			return done
		}
		if blockers := l.blockers(who, op); blockers != nil && !l.covers(who, op) {
			dies := l.waitingAt[who] == "" && l.reaches(blockers, who)
			if p.Algorithm == "deadlock/wait-die" {
				dies = slices.ContainsFunc(blockers, func(other string) bool {
					return id(p.state[other]) < id(p.state[who])
				})
			}
			if dies {
				l.held[who], l.waitingAt[who] = nil, ""
				return aborted
			}
			l.waitingAt[who] = op
			return blocked
		}
		l.held[who], l.waitingAt[who] = append(l.held[who], op), ""
		_, after, _ := strings.Cut(p.Schedule, op)
		rest := slices.DeleteFunc(strings.Fields(after), func(next string) bool {
			return next[1] != op[1] || next[0] == 'c'
		})
		if p.Algorithm == "txn/2pl" && !slices.ContainsFunc(rest, func(next string) bool {
			return !l.covers(who, next)
		}) {
			if !slices.Contains(points, who) {
				points, out["lock point of "+who] = append(points, who), op
			}
			l.held[who] = slices.DeleteFunc(l.held[who], func(lock string) bool {
				return !slices.ContainsFunc(rest, func(next string) bool { return next[3] == lock[3] })
			})
		}
		return done
	})
	out["operations that wait"], out["order of commits"], out["order of the lock points"] = l.waits, l.commits, points
	out["operations at which a transaction aborts"], out["operations at which a transaction dies"] = l.aborts, l.aborts
	return out
}

// timestampOracle compares an operation with all earlier ones, instead of keeping timestamps for the items.
func timestampOracle(p *paper) answers {
	var s scheduler
	var effective, tentative, ignored []string
	ts := func(op string) int { return id(p.state["T"+op[1:2]]) }
	latest := func(kind, item byte) (highest int) {
		for _, op := range effective {
			if op[0] == kind && op[3] == item {
				highest = max(highest, ts(op))
			}
		}
		return highest
	}
	s.run(p, func(_, op string) outcome {
		switch {
		case op[0] == 'c':
			for _, write := range tentative {
				if write[1] == op[1] {
					effective, tentative = append(effective, write), without(tentative, write)
				}
			}
		case op[0] == 'w' && ts(op) < latest('r', op[3]):
			return aborted
		case op[0] == 'w' && ts(op) < latest('w', op[3]) && p.Algorithm == "txn/timestamp-thomas":
			ignored = append(ignored, op)
		case ts(op) < latest('w', op[3]):
			return aborted
		case op[0] == 'w' && p.Algorithm == "txn/timestamp":
			tentative = append(tentative, op)
		case slices.ContainsFunc(tentative, func(w string) bool {
			return w[3] == op[3] && latest('w', op[3]) < ts(w) && ts(w) < ts(op)
		}):
			return blocked
		default:
			effective = append(effective, op)
		}
		return done
	})
	out := answers{"operations that wait": s.waits, "operations at which a transaction aborts": s.aborts,
		"transactions that commit": s.commits, "writes that are ignored": ignored}
	for _, item := range []string{"x", "y"} {
		out["final read timestamp of "+item] = latest('r', item[0])
		out["final write timestamp of "+item] = latest('w', item[0])
	}
	return out
}
