package locks

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/protocol"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// evaluated returns the knobs that the log header of a run records.
func evaluated(t *testing.T, name, knobs string) map[string]string {
	t.Helper()
	c, err := Family.Config(name, setting(3, 1, knobs))
	if err != nil {
		t.Fatalf("%s %s: %v", name, knobs, err)
	}
	_, s, _ := Family.Logged(c.Header)
	return s.Knobs
}

func TestTiesAgreeWithAdvise(t *testing.T) {
	for _, p := range renewal.Presets() {
		if got := evaluated(t, p.Name, "")["renew"]; got != p.Retry.String() {
			t.Errorf("%s: renew = %s, want %v", p.Name, got, p.Retry)
		}
		want := p.Retry
		if p.Renewals > 0 {
			want = 36 * time.Second / time.Duration(p.Renewals)
		}
		if got := evaluated(t, p.Name, "lease=36s")["renew"]; got != want.String() {
			t.Errorf("%s with a lease of 36s: renew = %s, want %v", p.Name, got, want)
		}
	}
}

func TestTiedKnobs(t *testing.T) {
	for _, c := range []struct{ name, knobs, knob, want string }{
		{"etcd", "", "deadline", "60s"},
		{"etcd", "lease=5s", "deadline", "5s"},
		{"etcd", "lease=5s renew=1s", "renew", "1s"},
		{"etcd", "lease=6s P2.lease=3s", "P2.renew", "1s"},
		{"etcd", "lease=6s P2.lease=3s", "renew", "2s"},
		{"zookeeper", "", "deadline", "26.666666667s"},
		{"zookeeper", "lease=20s", "deadline", "13.333333333s"},
		{"kubernetes", "lease=1m", "deadline", "10s"},
		{"kubernetes", "renew=0s", "look", "uniform(2s,4.4s)"},
	} {
		if got := evaluated(t, c.name, c.knobs)[c.knob]; got != c.want {
			t.Errorf("%s %s: %s = %s, want %s", c.name, c.knobs, c.knob, got, c.want)
		}
	}
}

func TestShorterLeasesBreakNoRule(t *testing.T) {
	for _, name := range []string{"etcd", "zookeeper", "redisson", "consul"} {
		for _, knobs := range []string{"lease=5s work=40s", "lease=10s work=40s", "lease=6s P2.lease=3s work=20s"} {
			for seed := range uint64(3) {
				l := run(t, name, 3, seed+1, knobs)
				for _, counter := range []string{"both_held", "unlocked_applied", "work_destroyed"} {
					if n := count(l, counter); n != 0 {
						t.Errorf("%s %s, seed %d: %s = %v", name, knobs, seed+1, counter, n)
					}
				}
				if n := count(l, "sent"); n != 6 {
					t.Errorf("%s %s, seed %d: %v writes were sent, want 6", name, knobs, seed+1, n)
				}
			}
		}
	}
}

func TestIndependentTimingsAreReviewed(t *testing.T) {
	review := func(name, knobs string) string {
		texts := reviewTimings(frame.Must(Family.Algorithm(name)), protocol.Setting{Knobs: evaluated(t, name, knobs)})
		return strings.Join(sliceutil.Map(evidence.AsCaveats(texts...), evidence.Caveat.String), "\n")
	}
	for _, a := range Family.Algorithms {
		c := frame.Must(Family.Config(a.Name, protocol.Setting{}))
		if _, got := reviewLog(&trace.Log{Header: c.Header}); got != nil {
			t.Errorf("%s without overrides: %s", a.Name, got)
		}
	}
	for _, c := range []struct{ name, knobs, want string }{
		{"kubernetes", "lease=10s", "lease = 10s: must be above deadline = 10s"},
		{"kubernetes", "lease=12s", "Unsafe"},
		{"kubernetes", "lease=13s", ""},
		{"kubernetes", "lease=15.9s", ""},
		{"kubernetes", "deadline=2.4s", "deadline = 2.4s: must be above 2.4s"},
		{"kubernetes", "lease=137s deadline=107s retry=26s", "retry is the wait after a failed renewal"},
		{"consul", "lease=15s", "It is twice the TTL"},
		{"consul", "lock-delay=5m", ""},
		{"etcd", "lease=1s", ""},
		{"zookeeper", "lease=60s", "maxSessionTimeout"},
		{"kafka", "lease=4s", "the brokers refuse"},
		{"kafka", "work=400s", "max.poll.interval.ms"},
		{"redlock", "delay=250ms", "longer than timeout = 400ms"},
		{"etcd", "system=none", ""},
		{"sqs", "lease=13h", ""},
		{"kubernetes", "renew=1s", ""},
		{"kubernetes", "lease=3s deadline=lease*2/3 renew=lease*2/15", ""},
		{"kubernetes", "renew=0s", ""},
		{"openshift", "P2.lease=1m", "P2: "},
		{"dynamodb", "lease=9s", "the lock client throws"},
		{"dynamodb", "lease=10s", ""},
		{"kafka", "lease=3s", "must be below lease"},
		{"kafka", "lease=6s", ""},
		{"patroni", "lease=25s", ""},
		{"patroni", "lease=5s", ""},
		{"redisson-watchdog-starved", "lease=5s", "lease = 5s ends before the preset's renew = 10s"},
		{"etcd", "lease=2s", ""},
		{"plain", "lease=2s renew=3s", ""},
	} {
		got := review(c.name, c.knobs)
		if !strings.Contains(got, c.want) || c.want == "" && got != "" || strings.Contains(got, "\n") {
			t.Errorf("%s %s: got %q, want one line with %q", c.name, c.knobs, got, c.want)
		}
	}
}
