package clientgo

import (
	"context"
	"errors"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/klog/v2"
)

// A cut separates one replica from the server.
type cut struct {
	from    time.Time
	timeout time.Duration // of a request; 0 if requests are refused
}

func (c *cut) fail(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(c.timeout):
		return errors.New("the server is unreachable")
	}
}

type settings struct {
	lease, deadline, retry, timeout time.Duration
	releaseOnCancel                 bool
}

func (c settings) elect(ctx context.Context, l *lock, work func(context.Context)) {
	leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
		Lock: l, LeaseDuration: c.lease, RenewDeadline: c.deadline, RetryPeriod: c.retry,
		ReleaseOnCancel: c.releaseOnCancel,
		Callbacks:       leaderelection.LeaderCallbacks{OnStartedLeading: work, OnStoppedLeading: func() {}},
	})
}

// cutOff returns how long after its last renewal the context of a cut-off leader ends, and whether a rival leads
// by then.
func cutOff(t *testing.T, rng *rand.Rand, c settings) (works time.Duration, twoLeaders bool) {
	phase := func() time.Duration { return time.Duration(rng.Int64N(int64(c.retry))) }
	synctest.Test(t, func(*testing.T) {
		ctx, cancel := context.WithCancel(klog.NewContext(context.Background(), logr.Discard()))
		defer time.Sleep(time.Second) // lets the electors return
		defer cancel()
		s, stopped := &server{}, make(chan struct{})
		a := &lock{pause: &pause{}, name: "A", s: s, cut: &cut{time.Now().Add(10*c.retry + phase()), c.timeout}}
		go c.elect(ctx, a, func(leading context.Context) {
			<-leading.Done()
			close(stopped)
		})
		for _, name := range []string{"B", "C"} {
			time.Sleep(time.Second + phase())
			go c.elect(ctx, &lock{pause: &pause{}, name: name, s: s}, func(context.Context) {})
		}
		<-stopped
		twoLeaders = s.lost()
		works = time.Since(s.renewed)
	})
	return works, twoLeaders
}

// The tests of the packages renewal and locks expect the times without a request timeout, which are the longest.
func TestReleaseOnCancelDelaysTheStop(t *testing.T) {
	const runs, s = 200, time.Second
	const none = time.Hour // no request timeout, as in client-go's own example
	for _, c := range []struct {
		name string
		settings
		works       time.Duration
		least, most int // runs with two leaders
	}{
		{"openshift", settings{137 * s, 107 * s, 26 * s, 107 * s, true}, 240 * s, runs - 5, runs},
		{"openshift, refused requests", settings{137 * s, 107 * s, 26 * s, 0, true}, 133 * s, 0, 0},
		{"openshift without the option", settings{137 * s, 107 * s, 26 * s, 107 * s, false}, 133 * s, 0, 0},
		{"openshift as proposed", settings{241 * s, 107 * s, 26 * s, 107 * s, true}, 240 * s, 0, 0},
		{"kubernetes", settings{15 * s, 10 * s, 2 * s, 5 * s, false}, 12 * s, 0, 0},
		{"kubernetes without a timeout", settings{15 * s, 10 * s, 2 * s, none, false}, 12 * s, 0, 0},
		{"the option with a timeout", settings{15 * s, 10 * s, 2 * s, 5 * s, true}, 17 * s, 30, 120},
		{"the option without a timeout", settings{15 * s, 10 * s, 2 * s, none, true}, 22 * s, runs - 5, runs},
		{"a lease that counts on the timeout", settings{18 * s, 10 * s, 2 * s, none, true}, 22 * s, 150, runs},
		{"as proposed, with a timeout", settings{23 * s, 10 * s, 2 * s, 5 * s, true}, 17 * s, 0, 0},
		{"as proposed, without a timeout", settings{23 * s, 10 * s, 2 * s, none, true}, 22 * s, 0, 0},
		{"for 45 s, kube-scheduler", settings{50 * s, 47 * s, 2 * s, 47 * s / 2, true}, 145 * s / 2, runs, runs},
		{"for 45 s, counting on the timeout", settings{74 * s, 47 * s, 2 * s, none, true}, 96 * s, runs, runs},
		{"for 45 s, as proposed", settings{97 * s, 47 * s, 2 * s, none, true}, 96 * s, 0, 0},
		{"for 45 s, with the remedy for old versions", settings{99 * s, 48 * s, 2 * s, none, true}, 98 * s, 0, 0},
	} {
		rng, overlaps := rand.New(rand.NewPCG(3, 0)), 0
		for range runs {
			works, twoLeaders := cutOff(t, rng, c.settings)
			if works.Round(100*time.Millisecond) != c.works {
				t.Fatalf("%s: the leader works for %v, want %v", c.name, works, c.works)
			}
			if twoLeaders {
				overlaps++
			}
		}
		t.Logf("%s: two leaders in %d of %d runs", c.name, overlaps, runs)
		if overlaps < c.least || overlaps > c.most {
			t.Errorf("%s: want %d to %d", c.name, c.least, c.most)
		}
	}
}
