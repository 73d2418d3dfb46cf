package servers

import (
	"context"
	"crypto/rand"
	"errors"
	"os"

	"fence/live/redis"
)

// Redis starts a Redis that keeps nothing on disk.
func Redis(ctx context.Context) (*Server, error) { return startRedis(ctx, rand.Text()) }

// OpenRedis is like [Redis] without a password, for programs that are given only a host and a port.
func OpenRedis(ctx context.Context) (*Server, error) { return startRedis(ctx, "") }

func startRedis(ctx context.Context, password string) (*Server, error) {
	s, err := newServer("redis-server", "redis-server")
	if err != nil {
		return nil, err
	}
	s.ping = func(ctx context.Context) error {
		c, err := redis.Dial(ctx, s.URL)
		if err != nil {
			return err
		}
		return c.Close()
	}
	account, settings := "", ""
	if password != "" { // it goes into a file, since every user can read the arguments of a process
		account, settings = ":"+password+"@", "requirepass "+password+"\n"
	}
	if err := os.WriteFile(s.file("redis.conf"), []byte(settings), 0o600); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	err = onFreePorts(1, func(ports []string) error {
		s.URL = "redis://" + account + "127.0.0.1:" + ports[0]
		s.args = []string{s.file("redis.conf"), "--bind", "127.0.0.1", "--port", ports[0], "--save", ""}
		return s.Start(ctx)
	})
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}
