package txn

import (
	"cmp"
	"fmt"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/txn/workload"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

type nodes = func(protocol.Setting) ([]sim.Node, error)

// drawn returns the nodes that create makes for the workload of a setting.
func drawn(create func(protocol.Setting, *workload.Workload) []sim.Node) nodes {
	return func(s protocol.Setting) ([]sim.Node, error) {
		for _, knob := range []string{"check", "access", "backoff", "patience"} {
			if s.Duration(knob) > time.Hour {
				return nil, usererr.Parameter(knob).Errorf("%s: must be 1h at most", s.Text(knob))
			}
		}
		if s.Duration("patience") == 0 {
			return nil, usererr.Parameter("patience").Errorf("0s: must be above 0")
		}
		w, err := workload.Draw(s)
		if err != nil {
			return nil, err
		}
		all := create(s, w)
		if w.Schedule != nil {
			for i, node := range all[:s.N] {
				all[i].New = func() sim.Process { return newPupil(node.New().(routed), w, i, isStamped(s.Lesson)) }
			}
		}
		return all, nil
	}
}

func clients(s protocol.Setting, w *workload.Workload, by func(client int) route) []sim.Node {
	return protocol.Nodes(s.N, func(i int) sim.Process { return newClient(s, w.Clients[i], by(i)) })
}

func newClient(s protocol.Setting, todo []workload.Transaction, by route) *client {
	return &client{route: by, todo: todo, retries: s.Int("retries"), backoff: s.Duration("backoff")}
}

func newSite(s protocol.Setting, w *workload.Workload, by scheduler, shared bool) *site {
	return &site{scheduler: by, shared: shared, items: w.Items, check: s.Duration("check"), access: s.Duration("access"),
		sessions: make([]session, s.N), idle: cmp.Or(s.Int("processors"), s.N), lesson: s.Lesson != nil,
		explicitUnlocks: w.Schedule != nil && w.Schedule.HasUnlocks()}
}

// siteNodes returns S1 to Sk, which come after the clients.
func siteNodes(w *workload.Workload, create func(k int) sim.Process) []sim.Node {
	return sliceutil.Map(sliceutil.UpTo(w.Sites), func(k int) sim.Node {
		return sim.Node{Name: fmt.Sprintf("S%d", k+1), New: func() sim.Process { return create(k) }}
	})
}

func siteIDs(s protocol.Setting, w *workload.Workload) []sim.NodeID {
	return sliceutil.Map(sliceutil.UpTo(w.Sites), func(k int) sim.NodeID { return sim.NodeID(s.N + k) })
}

// oneSite returns the clients and the site S1.
func oneSite(create func(items int) scheduler) nodes {
	return drawn(func(s protocol.Setting, w *workload.Workload) []sim.Node {
		only := sim.Node{Name: "S1", New: func() sim.Process { return newSite(s, w, create(len(w.Items)), false) }}
		return append(clients(s, w, func(int) route { return direct(s.N) }), only)
	})
}

func locking(early func(*locks, lockRequest, []workload.Op) bool) nodes {
	return oneSite(func(items int) scheduler { return &twoPhase{early: early, data: make([]attempt, items)} })
}

func ordering(f flaw) nodes {
	return oneSite(func(items int) scheduler { return &timestamps{flaw: f, items: make([]stamped, items)} })
}

func basicOrdering(thomas bool) nodes {
	return oneSite(func(items int) scheduler {
		return &basicTimestamps{thomas: thomas, items: make([]basicItem, items)}
	})
}

// strict is the locking of one of several sites. It needs timeouts unless one table has all locks.
func strict(s protocol.Setting, w *workload.Workload, central bool) twoPhase {
	p := twoPhase{data: make([]attempt, len(w.Items))}
	if !central && w.Sites > 1 {
		p.patience = s.Duration("patience")
	}
	return p
}

// replicas returns the clients, the sites S1 to Sk, and the central lock manager if it is given a name.
func replicas(managers placement, central string) nodes {
	return drawn(func(s protocol.Setting, w *workload.Workload) []sim.Node {
		create := func(int) sim.Process { return newSite(s, w, &replica{strict(s, w, central != "")}, true) }
		sites := siteIDs(s, w)
		all := append(clients(s, w, func(i int) route {
			return &replicated{managers: managers, primary: w.Site, sites: sites, home: sites[i%w.Sites]}
		}), siteNodes(w, create)...)
		if central != "" {
			all = append(all, sim.Node{Name: central, New: func() sim.Process { return create(0) }})
		}
		return all
	})
}

func stampedReplicas(homeOnly bool) nodes {
	return drawn(func(s protocol.Setting, w *workload.Workload) []sim.Node {
		sites := siteIDs(s, w)
		all := clients(s, w, func(i int) route {
			return &stamping{sites: sites, home: sites[i%w.Sites], clients: s.N, homeOnly: homeOnly}
		})
		return append(all, siteNodes(w, func(int) sim.Process {
			return newSite(s, w, &timestamps{items: make([]stamped, len(w.Items))}, true)
		})...)
	})
}

func partitions(onePhase bool) nodes {
	return drawn(func(s protocol.Setting, w *workload.Workload) []sim.Node {
		items, patience := sliceutil.UpTo(len(w.Items)), s.Duration("patience")
		siteOf := sliceutil.Map(items, func(item int) sim.NodeID { return sim.NodeID(s.N + w.Site(item)) })
		all := protocol.Nodes(s.N, func(i int) sim.Process {
			m := &manager{siteOf: siteOf, patience: patience, onePhase: onePhase}
			m.client = newClient(s, w.Clients[i], m)
			return m
		})
		return append(all, siteNodes(w, func(k int) sim.Process {
			part := &partition{strict(s, w, false), sliceutil.Map(items, func(item int) bool { return w.Site(item) == k })}
			return participant{newSite(s, w, part, true), part}
		})...)
	})
}
