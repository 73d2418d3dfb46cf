package etcdlab

import (
	"cmp"
	"context"
	"errors"
	"time"

	"fence/fencekit/frame"
	"fence/live/internal/etcd"
	"fence/live/internal/servers"
)

const ownerKey, workKey = "owner", "work"

// expiry holds the state of the experiment [Lease], in which the keepalive of worker A stops.
type expiry struct {
	steps
	client       *etcd.Client
	ttl          time.Duration
	lease, token int64
}

// Lease lets A own a key under a short lease and stops its keepalive. A works on while the key expires and B takes over.
// Then A writes twice: on condition that it is still the owner, and without a condition.
func Lease(ctx context.Context) (_ frame.Frame, err error) {
	server, err := servers.Etcd(ctx)
	if err != nil {
		return frame.Frame{}, err
	}
	defer func() { err = errors.Join(err, server.Close()) }()
	x := &expiry{client: etcd.New(server.URL)}
	if err := retry(ctx, x.acquire); err != nil {
		return frame.Frame{}, err
	}
	for _, act := range []func(context.Context) error{x.workOn, x.takeOver, x.writeLate} {
		if err := act(ctx); err != nil {
			return frame.Frame{}, err
		}
	}
	return x.frame()
}

// acquire lets A attach the key to a lease. On a busy machine the lease may end before its keepalive, so each attempt
// asks for a second more.
func (x *expiry) acquire(ctx context.Context) (err error) {
	x.steps = nil
	if x.lease, x.ttl, err = x.client.Grant(ctx, x.ttl+time.Second); err != nil {
		return err
	}
	if x.token, err = x.client.Put(ctx, ownerKey, "A", x.lease); err != nil {
		return err
	}
	x.add("A attaches the key to a lease", "TTL %v, token %d", x.ttl, x.token)
	left, err := x.client.KeepAlive(ctx, x.lease)
	if left == 0 {
		return cmp.Or(err, errors.New("the lease ended before its first keepalive"))
	}
	x.add("A sends its last keepalive", "%v left", left)
	return nil
}

func (x *expiry) workOn(ctx context.Context) error {
	writes := 0
	return retry(ctx, func(ctx context.Context) error {
		if _, err := x.client.Put(ctx, workKey, "A", 0); err != nil {
			return err
		}
		writes++
		if _, found, err := x.client.Get(ctx, ownerKey); found || err != nil {
			return cmp.Or(err, errors.New("the key has not expired"))
		}
		x.add("A works on", "the key is gone after %s", frame.Counted(writes, "write"))
		return nil
	})
}

func (x *expiry) takeOver(ctx context.Context) error {
	token, done, err := x.client.PutIf(ctx, ownerKey, "B", 0, 0)
	if !done {
		return cmp.Or(err, errors.New("etcd: the key is still taken after its lease expired"))
	}
	x.add("B takes the key", "token %d", token)
	return x.write(ctx, "B writes if it is the owner", "B", ownerCondition(token))
}

func (x *expiry) writeLate(ctx context.Context) error {
	if err := x.write(ctx, "A writes if it is the owner", "A", ownerCondition(x.token)); err != nil {
		return err
	}
	if err := x.write(ctx, "A writes without a condition", "A"); err != nil {
		return err
	}
	left, err := x.client.KeepAlive(ctx, x.lease)
	x.add("A tries a keepalive", "%v left", left)
	return err
}

func ownerCondition(token int64) etcd.Object {
	return etcd.Object{"key": []byte(ownerKey), "target": "MOD", "mod_revision": token}
}

func (x *expiry) write(ctx context.Context, what, value string, conditions ...etcd.Object) error {
	var out struct{ Succeeded bool }
	put := etcd.Object{"request_put": etcd.Object{"key": []byte(workKey), "value": []byte(value)}}
	if err := x.client.Call(ctx, "kv/txn", etcd.Object{"compare": conditions, "success": []etcd.Object{put}}, &out); err != nil {
		return err
	}
	fate := "refused"
	if out.Succeeded {
		fate = "applied"
	}
	stored, _, err := x.client.Get(ctx, workKey)
	x.add(what, "%s; the value is %s's", fate, stored.Value)
	return err
}
