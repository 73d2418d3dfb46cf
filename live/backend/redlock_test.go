package backend

import (
	"context"
	"errors"
	"regexp"
	"strconv"
	"syscall"
	"testing"
	"time"

	"fence/fencekit/frame"
)

func TestRedlockTokensRiseFromMajorityToMajority(t *testing.T) {
	var temporary Temporary
	defer temporary.Close()
	b, err := temporary.Backend(t.Context(), "redlock")
	if err != nil {
		t.Fatal(err)
	}
	var last int64
	// Without the writing back, the third and the fourth would both get token 3.
	for _, cutOff := range [][]int{{3, 4}, {3, 4}, {0, 1}, {1, 2}, {0, 1, 2}} {
		r, err := connectRedlock(t.Context(), b.Addresses, "test")
		if err != nil {
			t.Fatal(err)
		}
		defer r.close()
		for _, i := range cutOff {
			r.servers[i].close()
			r.servers[i].address = "" // or it would connect again
		}
		token, _, err := r.Acquire(t.Context(), time.Hour)
		released, _ := r.Release(t.Context())
		if majority := len(cutOff) < 3; (token > last) != majority || (err == nil) != majority || released != majority {
			t.Errorf("without %v: token %d after %d, released %v, %v", cutOff, token, last, released, err)
		}
		last = token
	}
}

func TestRedlockIsRemovedFromTheServersThatRun(t *testing.T) {
	var temporary Temporary
	defer temporary.Close()
	b := frame.Must(temporary.Backend(t.Context(), "redlock"))
	b.Ledger = new(Ledger)
	space := frame.Must(b.Create(t.Context()))
	temporary.closers[0].Close()
	if err := space.Remove(); err == nil || len(b.Ledger.Left()) != 1 {
		t.Errorf("got %v, and left are %v", err, b.Ledger.Left())
	}
}

// stoppable is a Redis of the test's own, with a connection for looking at its keys.
type stoppable struct {
	*redisSession
	pid int
}

func (s stoppable) signal(t *testing.T, signal syscall.Signal) {
	t.Helper()
	if err := syscall.Kill(s.pid, signal); err != nil {
		t.Fatal(err)
	}
}

func (s stoppable) do(t *testing.T, command ...any) string {
	return frame.Must(s.conn.Do(t.Context(), command...))
}

// threeServers starts a Redlock for a parallel test, and connects to it.
func threeServers(t *testing.T) (r *redlock, addresses []string, servers []stoppable) {
	t.Parallel()
	for range 3 {
		address, closer, err := start(t.Context(), "redis")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { closer.Close() })
		s := stoppable{redisSession: frame.Must(connectRedis(t.Context(), address, "test"))}
		t.Cleanup(func() { s.close() })
		pid := regexp.MustCompile(`process_id:(\d+)`).FindStringSubmatch(s.do(t, "INFO", "server"))[1]
		s.pid = frame.Must(strconv.Atoi(pid))
		addresses, servers = append(addresses, address), append(servers, s)
	}
	r = frame.Must(connectRedlock(t.Context(), addresses, "test"))
	t.Cleanup(func() { r.close() })
	return r, addresses, servers
}

// hold takes the lock, renews it and releases it. Its deadline is less than a twentieth of the lease.
func hold(t *testing.T, r *redlock) int64 {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	token, _, errAcquire := r.Acquire(ctx, time.Hour)
	renewed, errRenew := r.Renew(ctx)
	released, errRelease := r.Release(ctx)
	if err := errors.Join(errAcquire, errRenew, errRelease); token == 0 || !renewed || !released || err != nil {
		t.Fatalf("token %d, renewed %v, released %v, %v", token, renewed, released, err)
	}
	return token
}

func TestRedlockOutlivesAStoppedServer(t *testing.T) {
	r, _, servers := threeServers(t)
	servers[0].signal(t, syscall.SIGSTOP)
	first := hold(t, r)

	// The next majority needs the server that was stopped. It runs the late request; DEL stands for that key's expiry.
	servers[0].signal(t, syscall.SIGCONT)
	frame.Must(connectRedis(t.Context(), r.servers[0].address, "test")).close() // by now it has read what was waiting
	servers[0].do(t, "DEL", "test/lock")
	servers[1].signal(t, syscall.SIGKILL)
	if second := hold(t, r); second <= first {
		t.Errorf("token %d after %d", second, first)
	}
}

func TestRedlockIsJoinedAndFoundBusyWithAStoppedServer(t *testing.T) {
	r, addresses, servers := threeServers(t)
	if token, _, err := r.Acquire(t.Context(), time.Hour); token == 0 {
		t.Fatal("no lock:", err)
	}
	servers[0].signal(t, syscall.SIGSTOP)
	other := frame.Must(Backend{Kind: "redlock", Addresses: addresses}.Join(t.Context(), "test"))
	defer other.Close()
	// The holder asks too: an attempt that fails must not release its earlier grant.
	for _, lock := range []Lock{r, other.Lock} {
		if token, _, err := lock.Acquire(t.Context(), time.Second); token != 0 || err != nil {
			t.Errorf("token %d, %v; want the lock to be busy", token, err)
		}
	}
	if released, err := r.Release(t.Context()); !released {
		t.Error("not released:", err)
	}
}

func TestRedlockRecoversFromAStoppedMajority(t *testing.T) {
	r, _, servers := threeServers(t)
	for _, s := range r.servers[:2] {
		s.close() // so that no request waits for them, to be run later
	}
	servers[0].signal(t, syscall.SIGSTOP)
	servers[1].signal(t, syscall.SIGSTOP)
	ctx, giveUp := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		_, _, err := r.Acquire(ctx, time.Hour)
		ended <- err
	}()
	for servers[2].do(t, "GET", "test/lock") == "" {
		time.Sleep(time.Millisecond)
	}
	giveUp()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the caller's cancellation", err)
	}
	servers[0].signal(t, syscall.SIGCONT)
	servers[1].signal(t, syscall.SIGKILL)
	hold(t, r) // needs the third server, so the failed attempt has taken its key back
}

func TestRedlockNeverLowersACounter(t *testing.T) {
	_, _, servers := threeServers(t)
	s := servers[0]
	s.do(t, "MSET", "test/lock", "late", "test/token", 10)
	for _, c := range []struct{ token, want string }{{"9", "10"}, {"11", "11"}} {
		frame.Must(s.eval(t.Context(), redisRaise, "late", c.token))
		if got := s.do(t, "GET", "test/token"); got != c.want {
			t.Errorf("after token %s: got %s, want %s", c.token, got, c.want)
		}
	}
}
