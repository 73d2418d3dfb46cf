package replay

import (
	"context"
	"time"

	"fence/fencekit/lease"
)

// probeLease is the shortest lease whose end can be measured on a busy machine.
const probeLease = 200 * time.Millisecond

// Probe tests the rule Lasts or Extends, which no schedule does: a second client asks for the lock late in the lease of the first.
// An answer that comes after the lease's end proves nothing. Then it tries longer leases, and at last reports the rule as not tested.
func (setup Setup) Probe(ctx context.Context, rule string) (broken *Fault, tested bool, err error) {
	setup.Lease = max(setup.Lease, probeLease)
	if setup.Service.Kind == "etcd" { // it expires up to half a second late, which would hide what a short lease lacks
		setup.Lease = max(setup.Lease, 3*time.Second)
	}
	result, err := setup.conduct(ctx, idle(2), func(c *conductor) (err error) {
		c.began = time.Now()
		for try := 0; try < 4 && !tested && err == nil; try++ {
			tested, err = c.probe(ctx, rule)
			c.setup.Lease *= 2
		}
		return err
	})
	if err != nil {
		return nil, false, err
	}
	return result.Fault, tested, nil
}

// idle is a schedule of clients without attempts.
func idle(clients int) *lease.Schedule {
	params := lease.Default()
	params.Clients = clients
	return &lease.Schedule{Params: &params, Clients: make([]lease.Client, clients)}
}

func (c *conductor) probe(ctx context.Context, rule string) (tested bool, err error) {
	holder, rival := c.clients[lease.ClientName(0)], c.clients[lease.ClientName(1)]
	// Each takes a turn first, so that the time which a process needs to start is not taken from the lease.
	for _, who := range []*client{rival, holder} {
		if err := c.acquire(ctx, who, "first"); err != nil {
			return false, err
		}
		if _, err := c.setup.patiently(ctx, who.Release); err != nil {
			return false, err
		}
	}
	c.expires["probe"] = true
	if err := c.acquire(ctx, holder, "probe"); err != nil {
		return false, err
	}
	g, verb := holder.grant, "took"
	if rule == Extends {
		if renewed, err := c.renewHalfway(ctx, holder); !renewed {
			return false, err
		}
		verb = "renewed"
	}
	if err := sleep(ctx, g.until-g.ttl/5-c.now()); err != nil {
		return false, err
	}
	if granted, err := c.try(ctx, rival, "rival"); !granted {
		return true, err
	}
	if at := c.now(); at < g.safe-g.allowance() {
		return true, fault(rule, "%s got the lock %v after %s %s a lease of %v",
			rival.name, (at - g.safe + g.ttl).Round(time.Millisecond), holder.name, verb, g.ttl)
	}
	_, err = c.setup.patiently(ctx, rival.Release)
	return false, err
}

func (c *conductor) renewHalfway(ctx context.Context, who *client) (bool, error) {
	g := who.grant
	if err := sleep(ctx, g.until-g.ttl/2-c.now()); err != nil {
		return false, err
	}
	asked := c.now()
	renewed, err := c.setup.patiently(ctx, who.Renew)
	if renewed {
		g.safe, g.until = asked+g.ttl, c.now()+g.ttl
	} else if err == nil && c.now() < g.safe-g.allowance() {
		err = fault(LiveStays, "%s could not renew its live %v", who.name, g)
	}
	return renewed, err
}

func (setup Setup) patiently(ctx context.Context, ask func(context.Context) (bool, error)) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, setup.Patience)
	defer cancel()
	return ask(ctx)
}
