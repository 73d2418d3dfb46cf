package etcdlab

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/live/internal/etcd"
	"fence/live/internal/servers"
	"fence/live/linear"
)

// requestTimeout is how long the client waits for a member without a majority. No wait would be long enough.
const requestTimeout = 500 * time.Millisecond

// outage is one client of a cluster that loses members.
type outage struct {
	steps
	client  *etcd.Client
	history []byte
	process int
}

// Quorum starts three members, stops one follower and then the other, and starts that one again. It writes at each stage.
// The write without a majority times out. If the last member still took itself for the leader, the write is in its log and is
// committed later. Quorum also returns the client's history in Jepsen's EDN.
func Quorum(ctx context.Context) (_ frame.Frame, history []byte, err error) {
	members, err := servers.EtcdCluster(ctx, 3)
	if err != nil {
		return frame.Frame{}, nil, err
	}
	defer func() {
		for _, m := range members {
			err = errors.Join(err, m.Close())
		}
	}()
	var o outage
	if err := o.run(ctx, slices.Clone(members)); err != nil {
		return frame.Frame{}, nil, err
	}
	register, err := linear.OfJepsen(o.history, "nil")
	if err != nil {
		return frame.Frame{}, nil, err
	}
	o.add("check the history", "%s", register[0].Check(ctx).Sentence)
	f, err := o.frame()
	return f, o.history, err
}

func (o *outage) run(ctx context.Context, members []*servers.Server) error {
	for running, value := 3, 1; running > 1; running, value = running-1, value+1 {
		err := retry(ctx, func(ctx context.Context) error {
			if err := o.selectLeader(ctx, members[:running]); err != nil {
				return err
			}
			return o.write(ctx, value)
		})
		if err != nil {
			return err
		}
		o.add(fmt.Sprintf("%d of 3 run: write %d", running, value), "acknowledged")
		members[running-1].Stop()
	}
	o.tryWithTimeout(ctx, "1 of 3 runs: write 3", func(ctx context.Context) error { return o.write(ctx, 3) })
	var value string
	read := func(ctx context.Context) (err error) {
		value, err = o.read(ctx)
		return err
	}
	o.tryWithTimeout(ctx, "1 of 3 runs: read", read)
	if err := members[1].Start(ctx); err != nil {
		return err
	}
	if err := retry(ctx, read); err != nil {
		return err
	}
	fate := "has not happened"
	if value == "3" {
		fate = "happened after all"
	}
	o.add("2 of 3 run again: read", "%s: the unacknowledged write %s", value, fate)
	if err := retry(ctx, func(ctx context.Context) error { return o.write(ctx, 4) }); err != nil {
		return err
	}
	o.add("2 of 3 run again: write 4", "acknowledged")
	return nil
}

// selectLeader points the client at the leader, and moves that to the front of the members.
func (o *outage) selectLeader(ctx context.Context, members []*servers.Server) error {
	for i, m := range members {
		var status struct {
			Leader string
			Header struct {
				Member string `json:"member_id"`
			}
		}
		o.client = etcd.New(m.URL)
		if err := o.client.Call(ctx, "maintenance/status", etcd.Object{}, &status); err != nil {
			return err
		}
		if status.Leader == status.Header.Member {
			members[0], members[i] = m, members[0]
			return nil
		}
	}
	return errors.New("no etcd member is the leader")
}

func (o *outage) tryWithTimeout(ctx context.Context, what string, request func(context.Context) error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	switch err := request(ctx); {
	case err == nil:
		o.add(what, "acknowledged")
	case ctx.Err() != nil:
		o.add(what, "no result: timed out after %v", requestTimeout)
	default:
		o.add(what, "no result: %v", err)
	}
}

func (o *outage) write(ctx context.Context, value int) error {
	text := fmt.Sprint(value)
	_, err := o.client.Put(ctx, workKey, text, 0)
	o.record("write", text, text, err)
	return err
}

func (o *outage) read(ctx context.Context) (string, error) {
	value := "nil"
	e, found, err := o.client.Get(ctx, workKey)
	if found {
		value = string(e.Value)
	}
	o.record("read", "nil", value, err)
	return value, err
}

// record adds an operation to the history, and leaves it open after any error. As in Jepsen, the client then goes on as
// a new process.
func (o *outage) record(f, request, reply string, err error) {
	const entry = "{:process %d, :type :%s, :f :%s, :value %s}\n"
	process, kind := o.process, "ok"
	if err != nil {
		o.process, kind = process+1, "info"
	}
	o.history = fmt.Appendf(o.history, entry+entry, process, "invoke", f, request, process, kind, f, reply)
}
