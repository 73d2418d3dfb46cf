package backend

import (
	"context"
	"errors"
	"io"

	"fence/live/internal/servers"
)

// redlockServers is the number that Redis' description of the algorithm uses.
const redlockServers = 5

// Temporary starts backends, one of each kind at most. The zero value is ready.
type Temporary struct {
	started map[string]Backend
	closers []io.Closer
}

// Backend returns the backend of a kind, which it starts at the first call.
func (t *Temporary) Backend(ctx context.Context, kind string) (Backend, error) {
	if b, ok := t.started[kind]; ok {
		return b, nil
	}
	b, n := Backend{Kind: kind}, 1
	if kind == "redlock" {
		n = redlockServers
	}
	for range n {
		address, closer, err := start(ctx, serverOf(kind))
		if err != nil {
			return Backend{}, err
		}
		b.Addresses, t.closers = append(b.Addresses, address), append(t.closers, closer)
	}
	if t.started == nil {
		t.started = map[string]Backend{}
	}
	t.started[kind] = b
	return b, nil
}

func start(ctx context.Context, kind string) (address string, closer io.Closer, err error) {
	var s *servers.Server
	switch kind {
	case "etcd":
		s, err = servers.Etcd(ctx)
	case "redis":
		s, err = servers.Redis(ctx)
	case "postgres":
		s, err = servers.Postgres(ctx)
	default:
		folder, err := servers.NewFolder()
		if err != nil {
			return "", nil, err
		}
		return folder.Path, folder, nil
	}
	if err != nil {
		return "", nil, err
	}
	return s.URL, s, nil
}

// Close ends the servers and removes the folders.
func (t *Temporary) Close() (err error) {
	for _, c := range t.closers {
		err = errors.Join(err, c.Close())
	}
	return err
}
