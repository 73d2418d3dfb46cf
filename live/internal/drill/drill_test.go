package drill

import (
	"context"
	"os"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/live/internal/servers"
)

func TestPhasesFollowTheSeedAndCoverALease(t *testing.T) {
	phases := func(seed uint64) []time.Duration {
		d := Drill{Lease: 4 * time.Second, Faults: []Fault{partition}, Runs: 4, Seed: seed}
		return sliceutil.Map(d.plan(), func(r *Result) time.Duration { return r.phase })
	}
	for i, phase := range phases(1) {
		if phase < time.Duration(i)*time.Second || phase > time.Duration(i+1)*time.Second {
			t.Errorf("run %d has the phase %v", i+1, phase)
		}
	}
	if !slices.Equal(phases(1), phases(1)) || slices.Equal(phases(1), phases(2)) {
		t.Errorf("got %v, %v and %v", phases(1), phases(1), phases(2))
	}
}

func TestRunLeavesNoGoroutineDescriptorOrChild(t *testing.T) {
	// The first copy keeps the lock, and the others end without it and are started again.
	const program = `[ "$(redis-cli -u "$LOCK_URL" set "$LOCK_NAME" x nx)" ] && echo acquired && exec sleep 600`
	d := Drill{Command: []string{"sh", "-c", program}, Start: servers.OpenRedis, Lease: 300 * time.Millisecond,
		Faults: []Fault{partition, restart}, Runs: 1, Patience: time.Minute}
	count := func() [2]int {
		runtime.GC() // a janitor's handle goes only so
		return [2]int{runtime.NumGoroutine(), len(frame.Must(os.ReadDir("/proc/self/fd")))}
	}
	before := count()
	results, err := d.Run(t.Context())
	if err != nil || results[1].Outcome != NoTakeover {
		t.Fatalf("got %v and %+v", err, results)
	}
	if pid, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); err != syscall.ECHILD {
		t.Errorf("a child is left: %d, %v", pid, err)
	}
	began := time.Now()
	for after := count(); after[0] > before[0] || after[1] > before[1]; after = count() {
		if time.Sleep(20 * time.Millisecond); time.Since(began) > 20*time.Second {
			t.Fatalf("goroutines and descriptors: %v before, %v after", before, after)
		}
	}
}

func TestRedisKeepsItsPasswordIfTheProgramSendsIt(t *testing.T) {
	const acquire = ` -h 127.0.0.1 -p "${LOCK_ADDRESS#*:}" set "$LOCK_NAME" x nx)" = OK ] && echo acquired && sleep 600`
	for login, wantsOpen := range map[string]bool{
		`p=${LOCK_URL#redis://:}; export REDISCLI_AUTH=${p%@*}`: false,
		`true`: true,
	} {
		isOpen := false
		d := Drill{Command: []string{"sh", "-c", login + `; [ "$(redis-cli` + acquire}, Start: servers.Redis,
			Lease: 300 * time.Millisecond, Patience: time.Minute}
		d.StartOpen = func(ctx context.Context) (*servers.Server, error) {
			isOpen = true
			return servers.OpenRedis(ctx)
		}
		if _, err := d.Run(t.Context()); err != nil || isOpen != wantsOpen {
			t.Errorf("%s: Redis is open: %v; %v", login, isOpen, err)
		}
	}
}
