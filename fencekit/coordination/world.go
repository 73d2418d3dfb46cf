package coordination

import (
	"fmt"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/usererr"
)

const (
	warmUp    = 100 * time.Millisecond // for the first election, which is no cost of an order
	gap       = 100 * time.Millisecond // between orders; with the default delay they do not overlap
	deadline  = 400 * time.Millisecond // for the answer to an order; most elections take less
	leaseTime = 100 * time.Millisecond
	stallTime = 2 * leaseTime

	mostOrders = 1000
)

// phase is a part of a run. It lasts until the deadline of its last order, so that no order belongs to two.
type phase int

const (
	calm phase = iota
	partition
	stalls
	end
)

func (p phase) String() string { return [...]string{"calm", "partition", "stalls", "end"}[p] }

func (p phase) start(s protocol.Setting) time.Duration {
	return warmUp + time.Duration(p)*(time.Duration(s.Int("orders")-1)*gap+deadline)
}

type order struct {
	id    string
	at    time.Duration
	phase phase
}

// drawOrders returns the orders of each site. They are drawn before the run, so that all algorithms get the same.
func drawOrders(s protocol.Setting) ([][]order, error) {
	if s.Lesson != nil {
		return make([][]order, s.N), nil
	}
	if n := s.Float("orders"); n < 1 || n > mostOrders {
		return nil, usererr.Parameter("orders").Errorf("%s: must be from 1 to %d", s.Text("orders"), mostOrders)
	}
	all, random, n := make([][]order, s.N), dist.NewStream(s.Seed, "orders"), s.Int("orders")
	for p := range end {
		for i := range n {
			site := random.Uint64n(uint64(s.N))
			all[site] = append(all[site], order{fmt.Sprint("o", int(p)*n+i+1), p.start(s) + time.Duration(i)*gap, p})
		}
	}
	return all, nil
}

func drawCutOff(s protocol.Setting) sim.NodeID {
	random := dist.NewStream(s.Seed, "partition")
	return sim.NodeID(random.Uint64n(uint64(s.N)))
}

// network cuts off a random site and later stalls messages. The servers, which follow the sites, are on P1's side of any partition.
func network(s protocol.Setting) ([]sim.Rule, error) {
	delay, err := s.Dist("delay")
	if err != nil {
		return nil, err
	}
	if s.Float("stalls") > 1 {
		return nil, usererr.Parameter("stalls").Errorf("%s: must be from 0 to 1", s.Text("stalls"))
	}
	if s.Lesson != nil {
		return []sim.Rule{sim.Delay(delay)}, nil
	}
	alone, sites := drawCutOff(s), sim.NodeID(s.N)
	cutOff := func(n sim.NodeID) bool { return n == alone || n >= sites && alone == 0 }
	crosses := sim.Match{Also: func(p *sim.Packet) bool { return cutOff(p.From) != cutOff(p.To) }}
	return []sim.Rule{
		sim.During(partition.start(s), stalls.start(s), sim.Only(crosses, sim.Lose("partition"))),
		sim.During(stalls.start(s), 0, sim.Reorder(s.Float("stalls"), dist.Must(dist.Constant(stallTime)))),
		sim.Delay(delay),
	}, nil
}
