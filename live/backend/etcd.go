package backend

import (
	"context"
	"errors"
	"net/url"
	"time"

	"fence/live/internal/etcd"
)

// etcdSession locks by a key that is attached to a lease. The token is the revision that created the key.
type etcdSession struct {
	client *etcd.Client
	space  string
	lease  int64
}

func connectEtcd(ctx context.Context, address, space string) (*etcdSession, error) {
	u, err := url.Parse(address)
	if err != nil {
		return nil, err
	}
	s := &etcdSession{client: etcd.New(u.Scheme + "://" + u.Host), space: space}
	if password, ok := u.User.Password(); ok {
		err = s.client.Login(ctx, u.User.Username(), password)
	}
	return s, err
}

func (s *etcdSession) version(ctx context.Context) (string, error) { return s.client.Version(ctx) }
func (s *etcdSession) close() error                                { return nil }

func (s *etcdSession) create(ctx context.Context) error {
	_, err := s.client.Put(ctx, s.space+"/value", record(Write{}), 0)
	return err
}

func (s *etcdSession) remove(ctx context.Context) error {
	all := etcd.Object{"key": []byte(s.space + "/"), "range_end": []byte(s.space + "0"), "prev_kv": true} // '0' follows '/'
	var out struct {
		Deleted []etcd.Entry `json:"prev_kvs"`
	}
	err := s.client.Call(ctx, "kv/deleterange", all, &out)
	for _, e := range out.Deleted {
		if e.Lease != 0 && err == nil {
			_, err = s.revoke(ctx, e.Lease)
		}
	}
	return err
}

func (s *etcdSession) Acquire(ctx context.Context, ttl time.Duration) (int64, time.Duration, error) {
	// A look first, so that waiting costs no writes to the disk.
	if _, taken, err := s.client.Get(ctx, s.space+"/lock"); taken || err != nil {
		return 0, 0, err
	}
	lease, granted, err := s.client.Grant(ctx, ttl)
	if err != nil {
		return 0, 0, err
	}
	revision, done, err := s.client.PutIf(ctx, s.space+"/lock", "", lease, 0)
	if err != nil && !leaseEnded(err) {
		// Without its key, the removal of the space would not find this lease.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
		defer cancel()
		_, _ = s.revoke(ctx, lease) // if this fails too, the lease runs out by itself
		return 0, 0, err
	}
	if !done {
		_, err := s.revoke(ctx, lease)
		return 0, 0, err
	}
	s.lease = lease
	return revision, granted, nil
}

func (s *etcdSession) Renew(ctx context.Context) (bool, error) {
	ttl, err := s.client.KeepAlive(ctx, s.lease)
	return ttl > 0, err
}

func (s *etcdSession) Release(ctx context.Context) (bool, error) { return s.revoke(ctx, s.lease) }

func (s *etcdSession) revoke(ctx context.Context, lease int64) (bool, error) {
	err := s.client.Revoke(ctx, lease)
	if leaseEnded(err) {
		return false, nil
	}
	return err == nil, err
}

func leaseEnded(err error) bool {
	refusal, ok := errors.AsType[*etcd.Error](err)
	return ok && refusal.Code == etcd.NotFound
}

// Send fences by one transaction. etcd compares values as bytes, which orders records by their tokens.
func (s *etcdSession) Send(_ context.Context, w Write) (Arrival, error) {
	limit, err := w.limit()
	if err != nil {
		return nil, err
	}
	key, tooHigh := []byte(s.space+"/value"), []byte(record(Write{Token: limit + 1}))
	return func(ctx context.Context) (bool, error) {
		var out struct{ Succeeded bool }
		err := s.client.Call(ctx, "kv/txn", etcd.Object{
			"compare": []etcd.Object{{"key": key, "target": "VALUE", "result": "LESS", "value": tooHigh}},
			"success": []etcd.Object{{"request_put": etcd.Object{"key": key, "value": []byte(record(w))}}},
		}, &out)
		return out.Succeeded, err
	}, nil
}

func (s *etcdSession) Value(ctx context.Context) (string, error) {
	e, _, err := s.client.Get(ctx, s.space+"/value")
	if err != nil {
		return "", err
	}
	w, err := readRecord(e.Value)
	return w.Value, err
}
