package backend

import (
	"context"
	"crypto/rand"
	"errors"
	"time"
)

// A redlock is held by whoever has the key on a majority of separate Redis servers.
//
// The published algorithm has no fencing token. Ours is the highest counter of the majority, written back to a majority
// before it is used. Two majorities share a server, so tokens rise as long as no server loses its data.
//
// A request that timed out may still run later. So each attempt has an owner's name of its own, and no counter is lowered.
type redlock struct {
	servers []*redlockServer
	owner   string        // of the latest grant
	ttl     time.Duration // of the latest grant
}

const redisRaise = redisIfOwner + `if tonumber(redis.call('GET', KEYS[2])) < tonumber(ARGV[2]) then
	redis.call('SET', KEYS[2], ARGV[2]) end return 1`

// longestTimeout limits the timeout of a server: a twentieth of a replay's long lease would be three minutes.
const longestTimeout = time.Second

// serverTimeout is the share of a lease that redsync gives each server, its timeoutFactor of 0.05.
func serverTimeout(ttl time.Duration) time.Duration { return min(ttl/20, longestTimeout) }

// A request is put to one server. An answer above 0 is a yes.
type request func(context.Context, *redisSession) (int64, error)

func script(text string, args ...any) request {
	return func(ctx context.Context, s *redisSession) (int64, error) { return s.eval(ctx, text, args...) }
}

// A redlockServer connects when it is asked, so one that failed takes part again once it is back.
type redlockServer struct {
	address, space string
	session        *redisSession // nil while there is no connection
}

func (s *redlockServer) ask(ctx context.Context, r request) (int64, error) {
	if s.session == nil {
		session, err := connectRedis(ctx, s.address, s.space)
		if err != nil {
			return 0, err
		}
		s.session = session
	}
	answer, err := r(ctx, s.session)
	if err != nil || ctx.Err() != nil { // the end of the context closes a connection even as its answer arrives
		_ = s.close()
	}
	return answer, err
}

func (s *redlockServer) close() (err error) {
	if s.session != nil {
		err, s.session = s.session.close(), nil
	}
	return err
}

func connectRedlock(ctx context.Context, addresses []string, space string) (*redlock, error) {
	r := new(redlock)
	for _, address := range addresses {
		r.servers = append(r.servers, &redlockServer{address: address, space: space})
	}
	greet := func(context.Context, *redisSession) (int64, error) { return 1, nil }
	if _, err := r.majority(ctx, longestTimeout, greet); err != nil {
		return nil, errors.Join(err, r.close())
	}
	return r, nil
}

func (r *redlock) create(context.Context) error { return nil }

func (r *redlock) close() (err error) {
	for _, s := range r.servers {
		err = errors.Join(err, s.close())
	}
	return err
}

// majority asks all servers at once. It returns the highest answer if a majority says yes, and 0 otherwise. A server that
// fails or times out counts as a no, unless so many do that no majority is left.
//
// Unlike redsync's, the timeout starts only when a majority has answered, or cannot. A busy machine delays all servers
// alike, and that must not change the outcome of a replay.
func (r *redlock) majority(ctx context.Context, timeout time.Duration, req request) (int64, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type reply struct {
		answer int64
		err    error
	}
	replies := make(chan reply)
	for _, s := range r.servers {
		go func() {
			answer, err := s.ask(ctx, req)
			replies <- reply{answer, err}
		}()
	}
	quorum := len(r.servers)/2 + 1
	var answers, yes int
	var highest int64
	var failures []error
	for range r.servers {
		if got := <-replies; got.err != nil {
			failures = append(failures, got.err)
		} else if answers++; got.answer > 0 {
			yes, highest = yes+1, max(highest, got.answer)
		}
		if answers == quorum || len(r.servers)-len(failures) < quorum {
			defer time.AfterFunc(timeout, cancel).Stop()
		}
	}
	switch {
	case answers < quorum:
		return 0, errors.Join(failures...)
	case yes < quorum:
		return 0, nil
	}
	return highest, nil
}

func (r *redlock) Acquire(ctx context.Context, ttl time.Duration) (token int64, granted time.Duration, err error) {
	began, owner, timeout := time.Now(), rand.Text(), serverTimeout(ttl)
	var raised int64
	if token, err = r.majority(ctx, timeout, script(redisAcquire, owner, ttl.Milliseconds())); token > 0 {
		raised, err = r.majority(ctx, timeout, script(redisRaise, owner, token))
	}
	granted = ttl - ttl/100 - 2*time.Millisecond // the usual allowance for the drift of the servers' clocks
	if raised > 0 && time.Since(began) < granted {
		r.owner, r.ttl = owner, ttl
		return token, granted, nil
	}
	// The keys that we got would block others for a whole lease, so they go even if the caller has given up.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), longestTimeout)
	defer cancel()
	_, _ = r.majority(ctx, timeout, script(redisRelease, owner)) // what this misses expires
	return 0, 0, err
}

func (r *redlock) Renew(ctx context.Context) (bool, error) {
	renewed, err := r.majority(ctx, serverTimeout(r.ttl), script(redisRenew, r.owner, r.ttl.Milliseconds()))
	return renewed > 0, err
}

func (r *redlock) Release(ctx context.Context) (bool, error) {
	released, err := r.majority(ctx, serverTimeout(r.ttl), script(redisRelease, r.owner))
	return released > 0, err
}
