package sim

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/internal/arith"
)

// Packet is one message on its way from one node to another, as the rules of the network see it.
type Packet struct {
	Number   uint64        // of the message in this run, from 1: m1 in the log
	From, To NodeID        // never the same
	Nth      int           // of the messages from From to To, from 1
	Copy     int           // 0, or which further copy it is, from 1
	Sent     time.Duration // true time at which it was sent
	At       time.Duration // true time at which it is judged: later than Sent where it waited on a held link
	Message  Message

	seed uint64
}

// Rand returns a stream of random numbers for this packet alone, named by a label that [Begin.Label] gave. What is drawn
// for one packet disturbs no other, so that a rule added or a message lost changes nothing else.
func (p *Packet) Rand(label uint64) dist.Stream {
	h := scramble(label ^ (uint64(p.From)<<32 | uint64(p.To)))
	h = scramble(h ^ (uint64(p.Nth)<<16 | uint64(p.Copy)))
	var s dist.Stream
	s.Reset(p.seed, h)
	return s
}

// scramble is the finaliser of SplitMix64 (G. L. Steele, D. Lea and C. H. Flood, OOPSLA 2014): each bit of the result
// depends on each bit of x.
func scramble(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// Action is what a rule does with a packet.
type Action uint8

// The actions.
const (
	Pass      Action = iota // the next rule decides
	Deliver                 // it arrives after a delay
	Drop                    // it is lost
	Duplicate               // the next rules decide, for it and for each further copy
)

// Answer is what a rule says about a packet.
type Answer struct {
	Do     Action
	Delay  time.Duration // of Deliver; not negative
	Reason string        // of Drop: a word for the log
	Copies int           // of Duplicate: how many further copies; 0 counts as 1
}

// Rule is one rule of the network. It is a description, which any number of runs may share; what a run has to remember
// is in the Judge that Begin makes for it.
type Rule interface {
	// Begin returns the rule's judge for one run.
	Begin(b *Begin) (Judge, error)
	// String says what the rule does: "loss 0.1".
	String() string
}

// Judge applies a rule in one run.
type Judge interface{ Judge(p *Packet) Answer }

// Adjuster is a judge that also has a say in when a packet arrives that it had passed and a later rule delivers.
type Adjuster interface {
	Judge
	// Adjust returns the true time of arrival, given what the later rules came to. It is not before p.At.
	Adjust(p *Packet, arrival time.Duration) time.Duration
}

// Begin is what a rule learns about a run before it starts.
type Begin struct {
	Names []string // of the nodes

	begun map[string]uint64 // how many rules of each kind
	only  string            // what the rule is restricted to that begins now
}

// Node returns the node of that name, and whether there is one.
func (b *Begin) Node(name string) (NodeID, bool) {
	i := slices.Index(b.Names, name)
	return NodeID(max(i, 0)), i >= 0
}

// Label returns the name of a stream for a kind of rule, to be handed to [Packet.Rand]: another one for the second rule
// of the same kind, and for one that is restricted to other packets, so that a rule for a few changes nothing for the rest.
func (b *Begin) Label(kind string) uint64 {
	kind += b.only
	if b.begun == nil {
		b.begun = map[string]uint64{}
	}
	b.begun[kind]++
	return scramble(dist.LabelHash("net "+kind) + b.begun[kind])
}

// restricted begins a rule that is only for some packets.
func (b *Begin) restricted(only string, r Rule) (Judge, error) {
	before := b.only
	b.only += only
	defer func() { b.only = before }()
	return r.Begin(b)
}

// network is the rules of a run and the state of its links.
type network struct {
	judges []ruling
	nth    []int        // by link, how many messages were sent
	links  []link       // by link
	held   []heldPacket // in the order in which they were sent
	packet Packet       // the one that is judged; here so that it need not be made anew
	copies int          // that were made of it
	fates  *fates       // of a recording

	isConstant bool          // the only rule is a constant delay, and the run is not recorded
	delay      time.Duration // that delay
}

// ruling is a rule's judge, and the same as an adjuster where it is one.
type ruling struct {
	judge  Judge
	adjust Adjuster
}

// link is the state of the way from one node to another.
type link struct {
	cut  times // partitions: what is sent is lost
	hold times // holds: what is sent waits
}

// heldPacket is a packet that waits on a held link.
type heldPacket struct {
	packet Packet
	it     item
}

// judge decides about a packet by the rules from first on. It returns the time of arrival, or why the packet is lost; and the
// rules from which further copies, if there are any, are to be judged.
func (n *network) judge(p *Packet, first int) (arrival time.Duration, lost string, copies []int) {
	for i := first; i < len(n.judges); i++ {
		switch a := n.judges[i].judge.Judge(p); a.Do {
		case Duplicate:
			for range max(a.Copies, 1) {
				copies = append(copies, i+1)
			}
		case Drop:
			return 0, cmp.Or(a.Reason, "loss"), copies
		case Deliver:
			return n.adjusted(p, i, arith.Plus(p.At, max(a.Delay, 0))), "", copies
		}
	}
	return n.adjusted(p, len(n.judges), p.At), "", copies
}

// adjusted lets the rules before one that delivers have their say, the nearest first.
func (n *network) adjusted(p *Packet, rule int, arrival time.Duration) time.Duration {
	for i := rule - 1; i >= 0; i-- {
		if adjust := n.judges[i].adjust; adjust != nil {
			arrival = max(adjust.Adjust(p, arrival), p.At)
		}
	}
	return arrival
}
