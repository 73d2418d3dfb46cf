package clientgo

import (
	"context"
	"math/rand/v2"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"
)

// timedLock is the check that docs/reference/choosing-a-lease.md recommends for both modes of client-go. It records
// until when the last successful request has secured the lease.
type timedLock struct {
	resourcelock.Interface
	validUntil atomic.Pointer[time.Time]
}

func (l *timedLock) Create(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Create)
}

func (l *timedLock) Update(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Update)
}

func (l *timedLock) write(ctx context.Context, r resourcelock.LeaderElectionRecord,
	send func(context.Context, resourcelock.LeaderElectionRecord) error) error {
	if r.HolderIdentity != l.Identity() { // a release may take effect even if its reply is lost
		l.validUntil.Store(nil)
		return send(ctx, r)
	}
	// The lease counts from before the request, because a pause may delay the reply.
	until := time.Now().Add(time.Duration(r.LeaseDurationSeconds) * time.Second)
	if err := send(ctx, r); err != nil {
		return err
	}
	l.validUntil.Store(&until)
	return nil
}

func (l *timedLock) isValid() bool {
	until := l.validUntil.Load()
	return until != nil && time.Now().Before(*until)
}

// store accepts every request that reaches it.
type store struct{}

func (store) RoundTrip(*http.Request) (*http.Response, error) { return &http.Response{}, nil }

// A trial is one fault of a leader, in one mode of client-go.
type trial struct {
	recovery, releaseOnCancel bool
	isPaused                  bool          // otherwise it is cut off
	timeout                   time.Duration // of a request during a cut
}

// lateWrites counts the writes that each guard lets through after a rival has taken over.
type lateWrites struct{ context, check, gate, timed int }

const (
	faultLength = 40 * time.Second
	fastWrites  = 4 * time.Millisecond // shorter than the elector's round trip
)

// run returns the late writes of a trial, and how long after the last renewal the gate closed.
func (c trial) run(t *testing.T, rng *rand.Rand) (late lateWrites, gateClosed time.Duration) {
	phase := func() time.Duration { return time.Duration(rng.Int64N(int64(retryPeriod))) }
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(klog.NewContext(context.Background(), logr.Discard()))
		defer time.Sleep(2 * renewDeadline) // lets the electors return, also from a release that hangs
		defer cancel()

		s := &server{}
		from := time.Now().Add(10*retryPeriod + phase())
		a := &lock{pause: &pause{}, name: "A", s: s}
		if c.isPaused {
			a.pause = &pause{from, from.Add(faultLength)}
		} else {
			a.cut = &cut{from, c.timeout}
		}
		timed := &timedLock{Interface: a}
		started := make(chan context.Context, 1)
		elector := c.newElector(t, timed, started)
		// With Recovery, the elector's last call before its timer is to the logger, and not to lock.Describe.
		logger := funcr.New(func(_, _ string) { a.Describe() }, funcr.Options{Verbosity: 5})
		go elector.Run(klog.NewContext(ctx, logger))
		leading := <-started
		time.Sleep(phase())
		elect(ctx, &lock{pause: &pause{}, name: "B", s: s}, func() {})

		gated := elector.WriteGate()(store{})
		time.Sleep(time.Until(from) - time.Second)
		for time.Since(from) < faultLength+time.Second {
			_, refusal := gated.RoundTrip(&http.Request{Method: http.MethodPut})
			if time.Now().Before(from) && (refusal != nil || !timed.isValid()) {
				t.Fatal("a guard stops the writes of a healthy leader")
			}
			if refusal != nil && gateClosed == 0 {
				gateClosed = s.sinceRenewal()
			}
			if s.lost() && leading.Err() == nil {
				late.add(elector.IsLeader() && elector.Check(0) == nil, refusal == nil, timed.isValid())
			}
			a.sleep(fastWrites)
		}
	})
	return late, gateClosed
}

func (c trial) newElector(t *testing.T, l *timedLock, started chan<- context.Context) *leaderelection.LeaderElector {
	config := leaderelection.LeaderElectionConfig{
		Lock: l, LeaseDuration: leaseDuration, RenewDeadline: renewDeadline, RetryPeriod: retryPeriod,
		ReleaseOnCancel: c.releaseOnCancel,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(ctx context.Context) { started <- ctx },
			OnStoppedLeading: func() {},
		},
	}
	if c.recovery {
		config.Recovery = &leaderelection.RecoveryConfig{}
	}
	elector, err := leaderelection.NewLeaderElector(config)
	if err != nil {
		t.Fatal(err)
	}
	return elector
}

// add counts a late write of a leader whose context has not ended.
func (w *lateWrites) add(passesCheck, passesGate, passesTimed bool) {
	w.context++
	if passesCheck {
		w.check++
	}
	if passesGate {
		w.gate++
	}
	if passesTimed {
		w.timed++
	}
}

func (s *server) sinceRenewal() time.Duration {
	s.Lock()
	defer s.Unlock()
	return time.Since(s.renewed)
}

// With Recovery, Check measures the last attempt and not the last renewal. Only the timed lock holds in every mode.
func TestWhichGuardStopsAReplacedLeader(t *testing.T) {
	const runs, hangs = 50, time.Hour
	for _, c := range []struct {
		name string
		trial
		want lateWrites // runs with any
	}{
		{"cut off", trial{}, lateWrites{}},
		{"paused", trial{isPaused: true}, lateWrites{context: runs, gate: runs}},
		{"the release hangs", trial{releaseOnCancel: true, timeout: hangs}, lateWrites{context: runs, gate: runs}},
		{"Recovery, cut off", trial{recovery: true}, lateWrites{context: runs, check: runs}},
		{"Recovery, requests hang", trial{recovery: true, timeout: hangs}, lateWrites{context: runs, check: runs}},
		{"Recovery, paused", trial{recovery: true, isPaused: true}, lateWrites{context: runs, check: runs, gate: runs}},
	} {
		rng := rand.New(rand.NewPCG(4, 0))
		var got lateWrites
		for range runs {
			if late, _ := c.run(t, rng); late.context > 0 {
				got.add(late.check > 0, late.gate > 0, late.timed > 0)
			}
		}
		t.Logf("%s: of %d runs, these have a late write: %+v", c.name, runs, got)
		// One pause in 200 begins during a request. Its late reply deceives Check, or ends the term at once.
		// And a rival that polls slowly may come after the release has timed out.
		exceptions := 0
		if c.isPaused || c.releaseOnCancel {
			exceptions = 3
		}
		isNear := func(got, want int) bool { return max(got-want, want-got) <= exceptions }
		fits := isNear(got.context, c.want.context) && isNear(got.check, c.want.check) && isNear(got.gate, c.want.gate)
		if !fits || got.timed > 0 {
			t.Errorf("%s: want %+v", c.name, c.want)
		}
	}
}

// For gated writes, fence advise refers a user of Recovery to the figures without ReleaseOnCancel.
func TestWithRecoveryTheGateClosesAtTheDeadline(t *testing.T) {
	const want = retryPeriod + renewDeadline
	rng := rand.New(rand.NewPCG(5, 0))
	for _, releaseOnCancel := range []bool{false, true} {
		for _, timeout := range []time.Duration{0, renewDeadline / 2, time.Hour} {
			c := trial{recovery: true, releaseOnCancel: releaseOnCancel, timeout: timeout}
			if _, closed := c.run(t, rng); closed.Round(100*time.Millisecond) != want {
				t.Errorf("%+v: the gate closes %v after the last renewal, want %v", c, closed, want)
			}
		}
	}
}
