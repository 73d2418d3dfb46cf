package renewal

import (
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/internal/testenv"
)

func TestSurvive(t *testing.T) {
	testenv.Slow(t)
	const s = time.Second
	defaults := func(*Lease) {}
	section := func(d time.Duration) func(*Lease) { return func(l *Lease) { l.Section = d } }
	releases := func(l *Lease) { l.ClientOption = "release-on-cancel" }
	keptAlive := func(l *Lease) { l.Lasts, l.Retry = 60*s, 30*s }
	for i, c := range []struct {
		system        string
		change        func(*Lease)
		fault         Fault
		survives      bool
		lease, second time.Duration // as proposed; second is the deadline or the limit on a batch
	}{
		{"kubernetes", defaults, Fault{Outage: 7 * s}, true, 0, 0},
		{"kubernetes", defaults, Fault{Outage: 8 * s}, false, 25 * s, 11 * s},
		{"kubernetes", defaults, Fault{Outage: 9 * s, OutageKind: "hold"}, true, 0, 0},
		{"kubernetes", defaults, Fault{Pause: 13 * s}, false, 31 * s, 14 * s},
		{"kubernetes", defaults, Fault{Pause: 60 * s, Outage: 45 * s}, false, 125 * s, 61 * s},
		{"kubernetes", releases, Fault{Outage: s}, true, 23 * s, 10 * s},
		{"kubernetes", releases, Fault{Outage: 45 * s}, false, 99 * s, 48 * s},
		{"openshift", defaults, Fault{Outage: 45 * s}, true, 241 * s, 107 * s},
		{"patroni", func(l *Lease) { l.Deadline = 40 * s }, Fault{Outage: 45 * s}, false, 106 * s, 48 * s},
		{"zookeeper", defaults, Fault{Outage: 35 * s, OutageKind: "failover"}, true, 0, 0},
		{"redisson", defaults, Fault{Outage: 45 * s}, false, 115 * s, 0},
		{"redisson", section(5 * s), Fault{Outage: 45 * s}, true, 0, 0},
		{"kafka", section(290 * s), Fault{Pause: 20 * s}, false, 45 * s, 311 * s},
		{"kafka", section(360 * s), Fault{Outage: s}, false, 45 * s, 720 * s},
		{"kafka", defaults, Fault{Pause: time.Hour}, false, 0, 0},
		{"sqs", defaults, Fault{Outage: time.Hour}, false, 0, 0},
		{"patroni", defaults, Fault{Pause: 18 * s}, false, 48 * s, 19 * s},
		{"redlock", section(10 * s), Fault{}, false, 20 * s, 0},
		{"redisson", section(time.Hour), Fault{}, true, 0, 0},
		{"kafka", section(2 * time.Hour), Fault{}, false, 45 * s, 4 * time.Hour},
		{"sqs", section(time.Hour), Fault{Outage: s}, false, 2 * time.Hour, 0},
		{"shedlock", keptAlive, Fault{Pause: 130 * s}, false, 261 * s, 0},
		{"shedlock", keptAlive, Fault{Outage: s}, false, 0, 0},
	} {
		l := preset(t, c.system)
		c.change(&l)
		got, err := l.Survive(c.fault)
		if err != nil {
			t.Fatal(err)
		}
		var p Lease
		if got.Proposed != nil {
			p = *got.Proposed
		}
		if got.Survives != c.survives || p.Lasts != c.lease || p.Deadline+p.MaxSection != c.second {
			t.Errorf("case %d: want %v, %v and %v, got\n%v", i, c.survives, c.lease, c.second, got)
		}
	}
}

func TestSurvivalAssumptions(t *testing.T) {
	for _, c := range []struct {
		system string
		fault  Fault
		want   bool
	}{
		{"kubernetes", Fault{Outage: 7 * second}, false},
		{"kubernetes", Fault{Outage: 45 * second}, false}, // the proposal holds in every variant
		{"kubernetes", Fault{Outage: 45 * second, OutageKind: "hold"}, false},
		{"redlock", Fault{Outage: second}, true},
		{"redlock", Fault{Pause: second}, false},
		{"redisson", Fault{Outage: second}, true},
		{"shedlock", Fault{Outage: second}, false},
	} {
		rows := frame.Must(new(preset(t, c.system)).Survive(c.fault)).Assessment.Rows
		if got := rows[len(rows)-1].requires(); (got != "") != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestDefaultsAreOfferedOnlyIfTheySuffice(t *testing.T) {
	testenv.Slow(t)
	l := preset(t, "dynamodb")
	l.Lasts, l.Section = 900*second, 900*second
	for f, want := range map[Fault]bool{{}: true, {Pause: second}: true, {Pause: time.Minute}: false} {
		if s, err := l.Survive(f); err != nil || (s.defaults != nil) != want {
			t.Errorf("%+v: got %v and error %v", f, s, err)
		}
	}
}

func TestSurviveRefusesAnInvalidFault(t *testing.T) {
	l := preset(t, "etcd")
	for _, f := range []Fault{{Pause: -second, Outage: second}, {Pause: never}, {Outage: second, OutageKind: "x"}} {
		if _, err := l.Survive(f); err == nil {
			t.Errorf("%+v: no error", f)
		}
	}
}
