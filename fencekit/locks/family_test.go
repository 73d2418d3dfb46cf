package locks

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

func Example() {
	for _, expiry := range []string{"stamp", "service"} {
		s := protocol.Setting{Seed: 1}.With("P2.offset", "5m").With("expiry", expiry)
		run, _ := Family.Run(context.Background(), "shedlock-three-minute-skew", s)
		report, _ := audit.Lease(run.Log)
		n, _ := report.Get("both_held")
		fmt.Println(expiry, n)
	}
	// Output:
	// stamp 1
	// service 0
}

// setting reads words such as lease=2s. What follows a bar is the knob fault.
func setting(n int, seed uint64, knobs string) protocol.Setting {
	knobs, fault, _ := strings.Cut(knobs, "|")
	return protocol.Setting{N: n, Seed: seed, Knobs: preset("", "", knobs).Preset}.With("fault", fault)
}

func run(t testing.TB, name string, n int, seed uint64, knobs string) *trace.Log {
	t.Helper()
	r, err := Family.Run(t.Context(), name, setting(n, seed, knobs))
	if err != nil {
		t.Fatalf("%s: %v", knobs, err)
	}
	return r.Log
}

func count(l *trace.Log, counter string) float64 { return measure(counter, "").Of(l) }

// first returns when a client first did something or the service did it for the client, or -1.
func first(l *trace.Log, kind trace.Kind, clients ...string) time.Duration {
	for _, e := range l.Events {
		if e.Kind == kind && (slices.Contains(clients, e.Actor) || slices.Contains(clients, e.First("to"))) {
			return e.At
		}
	}
	return -1
}

func text(l *trace.Log) string {
	var b bytes.Buffer
	_ = trace.Write(&b, l) // a buffer takes everything
	return b.String()
}

// Each preset has the counters of its report's own timeline, whatever the seed, and none after one knob is changed.
func TestIncidentsAndTheirRemedies(t *testing.T) {
	for name, remedy := range map[string]string{
		"01-redisson-watchdog-starved":          "check=clock",
		"02-etcd-lock-granted-after-lease-died": "wake-dead=no",
		"05-clientgo-unequal-lease-durations":   "expiry=seen",
		"09-shedlock-three-minute-skew":         "expiry=service",
		"12-redis-failover-reissues-lock":       "failover-loses=0",
		"15-celery-visibility-redelivery":       "renew=20m",
		"17-posthog-zombie-fences-the-owner":    "token=service",
		"24-etcd-stale-unlock-retry":            "unlock=hold",
	} {
		report := frame.Must(trace.Read(bytes.NewReader(frame.Must(os.ReadFile("../trace/testdata/cases/" + name + ".md")))))
		for seed := range uint64(3) {
			saved := frame.Must(trace.Read(strings.NewReader(text(run(t, name, 0, seed, "")))))
			if got, want := summary(saved)[2], summary(report)[2]; got != want {
				t.Errorf("%s:\ngot  %s\nwant %s", name, got, want)
			}
			if got, want := frame.Must(audit.Of(saved)).Verdicts, Family.Judge(saved, true); fmt.Sprint(got) != fmt.Sprint(want) {
				t.Errorf("%s: the audit says %v, and the rules %v", name, got, want)
			}
		}
		for seed := range seeds(2) {
			for _, v := range Family.Judge(run(t, name[:2], 6, seed, ""), true) {
				if slices.Contains(frame.Must(Family.Algorithm(name)).Breaks, v.Property) && v.Outcome != audit.Violated {
					t.Errorf("%s with 6 clients, seed %d: %v", name, seed, v)
				}
			}
		}
		l := run(t, name[3:], 0, 1, remedy)
		if count(l, "unlocked_applied")+count(l, "newer_overwritten")+count(l, "refused_live") > 0 || count(l, "sent") == 0 {
			t.Errorf("%s with %s: %s", name, remedy, summary(l))
		}
	}
}

func TestALogRunsAgain(t *testing.T) {
	l := run(t, "clientgo-unequal-lease-durations", 0, 5, "work=uniform(20s,40s) P1.jitter=0.2")
	name, s, _ := Family.Logged(l.Header)
	if again := frame.Must(Family.Run(t.Context(), name, s)); text(again.Log) != text(l) {
		t.Error("the log of the second run differs")
	}
	if s.Knobs["P2.work"] != "" || s.Knobs["P2.lease"] != "10s" {
		t.Errorf("a knob for all must replace the preset's for one client, and no other: %v", s.Knobs)
	}
}

func TestRefusals(t *testing.T) {
	for knobs, want := range map[string]string{
		"lease=0s":                    "lease = 0s: must be above 0",
		"P2.look=0s":                  "P2: look = 0s",
		"P2.lease=-1s":                `P2.lease = "-1s": must be a duration`,
		"lease=2000000h":              "to 10000h",
		"P9.lease=1s":                 `no process "P9": must be P1 to P3, S or svc`,
		"P1.leese=1s":                 `did you mean "lease"`,
		"dupl=1":                      `did you mean "duplicate-p" or "duplicate-delay"`,
		"P1.fence=lower":              "set it for all as fence",
		"svc.lease=1s":                "applies only to clients",
		"fence=yes":                   "must be none, lower",
		"work=5":                      "must be durations",
		"drift=NaN":                   "must be a number",
		"holds=1000000000":            "from 0 to 10000",
		"holds=9999 writes=9999":      "events, but the limit is",
		"renew=1ns":                   "events, but the limit is",
		"servers=0":                   "from 1 to 15",
		"servers=3 fence=lower":       "issues no tokens",
		"expiry=seen queue=fifo":      "queue must be none",
		"expiry=seen restart-ttl=yes": "needs expiry=service",
		"margin=1s":                   "without check=clock",
		"lead=1h":                     "lead needs a lease that is renewed",
		"lead=1000h renew=1s":         "shorten lead and use more runs",
		"lead=1h renew=1s gap=1s":     "must be below write-every",
	} {
		if _, err := Family.Config("plain", setting(3, 1, knobs)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", knobs, err, want)
		}
	}
}

// Whatever knobs are combined, a run gives a log that the audit reads, and a store that asks the service applies no unlocked write.
func TestRandomKnobs(t *testing.T) {
	var o options
	valid := 0
	for seed := range seeds(150) {
		random := dist.NewStream(seed, "knobs")
		pick := func(values ...string) string { return values[random.Uint64n(uint64(len(values)))] }
		knobs := "holds=2 until=3m loss=" + pick("0", "0.1")
		for _, x := range append(o.ofClient(), o.ofServers()...) {
			value := pick(strings.Split(x.values, "|")...)
			switch x.field.(type) {
			case *int:
				value = pick("1", "2", "3")
			case *float64:
				value = "0.5"
			case *time.Duration, *dist.Dist, *signed, *timing, *timeout:
				value = pick("300ms", "3s", "12s")
			}
			if random.Uint64n(4) == 0 {
				knobs += " " + x.name + "=" + value
			}
		}
		knobs += pick("", " fence=validated")
		knobs += pick("", "|at 3s crash P1; at 5s restart P1", " servers=1|at 3s crash svc; at 5s restart svc")
		c, err := Family.Config("plain", setting(3, seed, knobs))
		if err != nil {
			continue
		}
		r, err := Family.RunConfig(t.Context(), c)
		if err != nil {
			t.Fatalf("seed %d, %s: %v", seed, knobs, err)
		}
		valid++
		if n := count(r.Log, "unlocked_applied"); math.IsNaN(n) || n > 0 && strings.Contains(knobs, "validated") || r.Events == mostEvents {
			t.Fatalf("seed %d, %s: %v unlocked writes in %d events", seed, knobs, n, r.Events)
		}
		// Knobs that are said to have no effect can be left out.
		s := setting(3, seed, knobs)
		for _, warning := range summary(r.Log)[3:] {
			// Opening a store without a fence protects nothing, but its messages shift the times of the others.
			opens := s.Knobs["raise"] == "open" && strings.Fields(warning)[1] == "raise"
			if strings.Contains(warning, "it needs") && !opens {
				delete(s.Knobs, strings.Fields(warning)[1])
			}
		}
		if got, want := summary(frame.Must(Family.Run(t.Context(), "plain", s)).Log), summary(r.Log); !slices.Equal(got[1:3], want[1:3]) {
			t.Errorf("seed %d: %q, but without those knobs %q", seed, want, got[1:3])
		}
	}
	if valid < 40 {
		t.Errorf("only %d settings were valid", valid)
	}
}

// After a pause, the service approves a write and handles the unlock behind it in one instant.
func TestAVerdictDoesNotOutliveItsLease(t *testing.T) {
	const knobs = "fence=validated holds=1 writes=1 work=2s timeout=1s resends=0 start=0s|at 1s pause svc for 4s"
	l := run(t, "plain", 1, 1, knobs)
	if count(l, "unlocked_applied") > 0 || first(l, trace.KindRefused, storeName) < 0 {
		t.Errorf("the store did not refuse the write:\n%s", text(l))
	}
}

// seeds returns how many seeds a test runs.
func seeds(few uint64) uint64 {
	if testenv.Long() {
		return 30 * few
	}
	return few
}

// BenchmarkRun is 5,000 holds with renewals, a queue and outages, and their log.
func BenchmarkRun(b *testing.B) {
	for b.Loop() {
		run(b, "jepsen-etcd", 5, 1, "holds=1000 outages=500")
	}
}

// Costs count the messages that the log leaves out, and the audit's work destroyed.
func TestMessagesAndWorkDestroyed(t *testing.T) {
	s := protocol.Setting{Seed: 1}.With("P1.pause", "20s")
	run := frame.Must(Family.Run(t.Context(), "plain", s.With("log", "messages")))
	destroyed, _ := frame.Must(audit.Lease(run.Log)).Get("work_destroyed")
	costs := frame.Must(Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{"plain"}, Settings: []protocol.Setting{s}, Runs: 1}))
	for name, want := range map[string]float64{"messages": loggedMessages(run.Log), "work_destroyed": float64(destroyed)} {
		if got := frame.Must(frame.Col[float64](costs, name))[0]; got != want || want == 0 {
			t.Errorf("%s: got %v, want %v, above 0", name, got, want)
		}
	}
}
