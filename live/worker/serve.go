package worker

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"fence/internal/input/duration"
	"fence/live/backend"
)

// Environment is what tells a client where its lock is.
func Environment(service backend.Backend, space string) []string {
	return []string{"FENCE_SERVICE=" + service.Kind, "FENCE_ADDRESS=" + strings.Join(service.Addresses, " "), "FENCE_SPACE=" + space}
}

// Serve is Fence's own client, of the lock that the environment names. With check it aborts a write when its clock says that the
// lease is over.
func Serve(ctx context.Context, in io.Reader, out io.Writer, check bool) error {
	service := backend.Backend{Kind: os.Getenv("FENCE_SERVICE"), Addresses: strings.Fields(os.Getenv("FENCE_ADDRESS"))}
	service.Patience = time.Hour // the replay decides how long to wait
	space, err := service.Join(ctx, os.Getenv("FENCE_SPACE"))
	if err != nil {
		return err
	}
	defer space.Close()
	c := client{lock: space.Lock, check: check}
	requests := bufio.NewScanner(in)
	for requests.Scan() {
		answer, err := c.answer(ctx, requests.Text())
		if err != nil {
			return err
		}
		if _, err := fmt.Fprintln(out, answer); err != nil {
			return err
		}
	}
	return requests.Err()
}

type client struct {
	lock  backend.Lock
	check bool
	token int64
	ttl   time.Duration
	since time.Time // taken before the request, since the lease begins before the answer comes
}

func (c *client) answer(ctx context.Context, request string) (string, error) {
	asked := time.Now()
	switch verb, ms, _ := strings.Cut(request, " "); verb {
	case "acquire":
		ttl, err := duration.Parse(ms + "ms")
		if err != nil {
			return "", err
		}
		token, granted, err := c.lock.Acquire(ctx, ttl)
		if token == 0 || err != nil {
			return "busy", err
		}
		c.token, c.ttl, c.since = token, granted.Truncate(time.Millisecond), asked
		return fmt.Sprintf("granted %d %d", token, granted.Milliseconds()), nil
	case "renew":
		if live, err := c.lock.Renew(ctx); !live {
			return "lost", err
		}
		c.since = asked
		return "renewed", nil
	case "write":
		if c.check && time.Since(c.since) >= c.ttl {
			return "abort", nil
		}
		return fmt.Sprintf("send %d", c.token), nil
	case "release":
		if live, err := c.lock.Release(ctx); !live {
			return "lost", err
		}
		return "released", nil
	}
	return "", fmt.Errorf("unknown request %q; must be acquire, renew, write or release", request)
}
