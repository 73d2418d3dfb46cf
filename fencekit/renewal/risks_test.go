package renewal

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/internal/sliceutil"
)

// timed returns a change of the lease, the deadline and the retry period, in seconds.
func timed(lease, deadline, retry time.Duration) func(*Lease) {
	return func(l *Lease) {
		l.Lasts, l.Deadline, l.Retry, l.Renewals = lease*second, deadline*second, retry*second, 0
	}
}

func TestRisksOfOneFault(t *testing.T) {
	const cutOff, release = "needs-fence:cut-off", "may-overlap:release-on-cancel"
	const kept, lostKeys, onZooKeeper = "may-overlap:kept-lock", " may-overlap:lost-keys", "may-overlap:on-zookeeper"
	defaults := func(*Lease) {}
	job := func(d time.Duration) func(*Lease) { return func(l *Lease) { l.Section = d } }
	for _, c := range []struct {
		system   string
		change   func(*Lease)
		fault    Fault
		survives bool
		rows     []string
	}{
		{"kubernetes", defaults, Fault{Outage: 45 * second}, false, []string{release, ""}},
		{"kubernetes", timed(99, 47, 2), Fault{Outage: 45 * second}, true, []string{"may-lose:old-client-go"}},
		{"kubernetes", timed(23, 10, 2), Fault{}, true, []string{""}},
		{"kubernetes", timed(22, 10, 2), Fault{}, true, []string{release}},
		{"kubernetes", timed(12, 10, 2), Fault{}, true, []string{"unsafe:cut-off", ""}},
		{"patroni", timed(134, 62, 10), Fault{}, true, []string{"may-overlap:on-zookeeper may-lose:fatal-errors"}},
		{"patroni", timed(60, 10, 10), Fault{}, true, []string{"may-lose:on-zookeeper may-lose:fatal-errors"}},
		{"patroni", timed(30, 30, 10), Fault{Outage: 12 * second, OutageKind: "hold"}, true,
			[]string{"unsafe:old-patroni changed:not-as-given", ""}},
		{"patroni", timed(30, 1, 10), Fault{Pause: 2 * second}, false,
			[]string{"changed:not-as-given may-lose:old-patroni", ""}},
		{"etcd", timed(10, 0, 7), Fault{Pause: 4 * second}, false,
			[]string{cutOff + " needs-fence:pause may-lose:other-client", cutOff + " may-lose:other-client"}},
		{"kafka", defaults, Fault{Outage: time.Minute}, false, []string{cutOff, cutOff}},
		{"kafka", job(time.Minute), Fault{}, true, []string{cutOff + " may-lose:whole-poll"}},
		{"dynamodb", job(19 * second), Fault{}, true, []string{kept}},
		{"dynamodb", job(20 * second), Fault{}, true, []string{cutOff}},
		{"redlock", job(9 * second), Fault{}, false,
			[]string{"unsafe:long-job may-overlap:lost-keys", "may-overlap:lost-keys"}},
		{"shedlock", timed(60, 0, 0), Fault{Pause: 90 * second}, false,
			[]string{"needs-fence:pause may-overlap:clock-ahead may-lose:example-job"}},
		{"redlock", timed(1, 0, 0), Fault{Pause: 2 * second}, false,
			[]string{"needs-fence:pause may-overlap:lost-keys may-lose:example-job"}},
		// A pause can begin one retry period after a renewal. A shorter one only misses the deadline.
		{"kubernetes", timed(23, 10, 2), Fault{Pause: 21 * second}, false, []string{"needs-fence:pause", ""}},
		{"kubernetes", timed(23, 10, 2), Fault{Pause: 20 * second}, false, []string{"", ""}},
		{"zookeeper", defaults, Fault{Pause: time.Minute}, false, []string{"needs-fence:pause may-overlap:error-policy",
			"may-overlap:outside-limit may-overlap:error-policy"}},
		// A shorter lease must not need a fence if the current one does not.
		{"redisson", job(25 * second), Fault{Pause: 15 * second}, true, []string{kept + lostKeys, kept + lostKeys}},
		{"dynamodb", func(l *Lease) { l.Lasts, l.Section = 122*second, 120*second }, Fault{}, true, []string{kept}},
		// ZooKeeper cuts the ttl to 40 s, and the pause can begin 10 s after a renewal.
		{"patroni", timed(100, 10, 10), Fault{Pause: 45 * second}, false, []string{onZooKeeper, ""}},
		{"patroni", timed(100, 10, 10), Fault{Pause: 29 * second}, false, []string{"", ""}},
		{"patroni", timed(100, 10, 10), Fault{Pause: 30 * second}, false, []string{onZooKeeper, ""}},
		// Only newer versions raise the ttl to 20 s. If the pause outlasts that too, one fence covers both.
		{"patroni", timed(19, 8, 2), Fault{Pause: 16 * second}, false,
			[]string{"changed:not-as-given may-lose:watchdog", ""}},
		{"patroni", timed(19, 8, 2), Fault{Pause: 17 * second}, false,
			[]string{"may-overlap:old-patroni changed:not-as-given may-lose:watchdog", ""}},
		{"patroni", timed(19, 8, 2), Fault{Pause: 18 * second}, false,
			[]string{"needs-fence:pause may-overlap:worker-runs-on changed:not-as-given", ""}},
	} {
		l := preset(t, c.system)
		c.change(&l)
		s := frame.Must(l.Survive(c.fault))
		got := frame.Must(frame.Col[string](frame.Must(s.Frame()), "risks"))
		if s.Survives != c.survives || !slices.Equal(got, c.rows) {
			t.Errorf("%s, %s, %+v: got %v and %q, want %v and %q", c.system, l.Phrase(), c.fault, s.Survives, got,
				c.survives, c.rows)
		}
	}
}

func TestRemediesAreComplete(t *testing.T) {
	job := func(l *Lease) { l.Section = 20 * time.Hour }
	for _, c := range []struct {
		system string
		change func(*Lease)
		outage time.Duration
		part   string
		want   bool
	}{
		{"kubernetes", timed(15, 10, 2), 5 * second, "use a lease of 23 s", true},
		{"kubernetes", timed(15, 10, 2), 45 * second, "use a lease of", false},
		{"kafka", timed(45, 0, 3), 53 * second, "consumer.session.timeout.ms=60000", true},
		{"kafka", timed(45, 0, 3), 53 * second, "consumer.max.session", false},
		{"kafka", timed(45, 0, 3), 54 * second, "consumer.max.session.timeout.ms=61000", true},
		{"zookeeper", timed(30, 0, 10), 70 * second, "Keep the default", true},
		{"sqs", job, 0, "longer lease", false},
	} {
		l := preset(t, c.system)
		c.change(&l)
		text := frame.Must(l.Survive(Fault{Outage: c.outage})).String()
		if strings.Contains(text, c.part) != c.want {
			t.Errorf("%s, outage of %v: want %q to be present: %v, got\n%s", c.system, c.outage, c.part, c.want, text)
		}
	}
}

func TestPromisesOfCorrectedSettingsNameTheException(t *testing.T) {
	for deadline, want := range map[time.Duration]bool{10: false, 30: true} {
		l := preset(t, "patroni")
		timed(30, deadline, 10)(&l)
		for _, rows := range [][][]string{l.Promises(), frame.Must(l.Survive(Fault{})).Assessment.Promises} {
			if strings.Contains(rows[0][1], "before Patroni 3.2") != want {
				t.Errorf("%s: got %q", l.Phrase(), rows[0])
			}
		}
	}
}

// A user who has several variants follows all their remedies, and takes the longest value of each setting.
func TestRemediesHoldWhenVariantsCombine(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 0))
	draw := func(n int) time.Duration { return time.Duration(1 + rng.IntN(n)) }
	fixes := 0
	for range 300 {
		l := preset(t, "kubernetes")
		retry := draw(10)
		deadline := 2*retry + draw(40)
		timed(deadline+retry+draw(int(deadline)+5), deadline, retry)(&l)
		s := &Survival{fault: Fault{Outage: (deadline - draw(int(retry)+1)) * second}, given: &l, isLong: true}
		all := l.rules().variants
		for _, has := range [][]variant{all[:1], all[1:], all} {
			followed := l
			for _, r := range l.risks(s.concern()) {
				if slices.ContainsFunc(has, func(v variant) bool { return v.name == r.Name }) {
					fixes++
					followed.Lasts = max(followed.Lasts, r.fix.Lasts)
					if r.Severity == MayLose { // only that remedy names a deadline
						followed.Deadline = r.fix.Deadline
					}
				}
			}
			if real := followed.in(has...); real.overlaps() || s.concern().harm(&l, real) != "" {
				t.Errorf("%s, %+v: the remedies give %s, which fails in %d variants", l.Phrase(), s.fault,
					followed.Phrase(), len(has))
			}
		}
	}
	if fixes < 300 {
		t.Errorf("only %d remedies were tried", fixes)
	}
}

func TestAGivenPeriodIsNotPastedIntoAClientThatIgnoresIt(t *testing.T) {
	for _, system := range []string{"etcd", "redisson", "consul", "zookeeper"} {
		l := preset(t, system)
		timed(40, 0, 2)(&l)
		s := frame.Must(l.Survive(Fault{Pause: time.Minute}))
		if p := s.Proposed; p.Retry != 2*second || !slices.Equal(p.Settings(), []string{p.Phrase()}) {
			t.Errorf("%s: got %s as %q", system, p.Phrase(), p.Settings())
		}
	}
}

func TestRisksOfRecordings(t *testing.T) {
	pauses := frame.Must(recordings.LoadPauses("a", holding("pause_s\n1\n27\n35\n"), 35040*time.Hour))
	for _, c := range []struct {
		system  string
		change  func(*Lease)
		current string
		says    []string // the numbers that the warnings must have
	}{
		// The pause of 35 s can begin one loop_wait after a renewal.
		{"patroni", timed(30, 10, 10), "needs-fence:pause may-overlap:worker-runs-on", []string{" 15 s with your"}},
		{"patroni", timed(20, 2, 16), "needs-fence:pause may-overlap:worker-runs-on changed:not-as-given",
			[]string{" 31 s with your"}},
		// ZooKeeper cuts the ttl to 40 s, which that pause can outlast.
		{"patroni", timed(60, 10, 10), "may-overlap:on-zookeeper", []string{"=60000"}},
		// Each row needs twice its deadline, the retry period and one more second.
		{"kubernetes", timed(15, 10, 2), "needs-fence:pause may-overlap:release-on-cancel",
			[]string{" 23 s", " 10 s", " 43 s"}},
		{"kubernetes", func(l *Lease) { l.ClientOption = "release-on-cancel" },
			"unsafe:cut-off needs-fence:pause may-overlap:endless-release",
			[]string{" 7 s with your", " 12 s with the option", "lease of 23 s", "at most 10 s"}},
		{"sqs", func(l *Lease) { l.Work = dist.Must(dist.Parse("uniform(1m,40m)")) },
			"needs-fence:long-job may-overlap:redelivery may-lose:waiting-job", []string{"2400 s"}},
	} {
		l := preset(t, c.system)
		c.change(&l)
		a := frame.Must(Question{Lease: l, WriteEvery: second, Stops: []recordings.Stops{pauses}}.answer(500))
		got, text := a.Assessment.Rows[0].Names(), strings.Join(a.Warnings, "\n")
		missing := sliceutil.Where(c.says, func(part string) bool { return !strings.Contains(text, part) })
		if got != c.current || missing != nil {
			t.Errorf("%s, %s: got %q, want %q; %q is missing from:\n%s",
				c.system, l.Phrase(), got, c.current, missing, text)
		}
	}
}

func TestALeaseWithoutRenewalsGetsNoSettingOfARenewedOne(t *testing.T) {
	for system, want := range map[string]string{
		"redisson": "lock.lock(80000, TimeUnit.MILLISECONDS);", "etcd": "", "consul": "", "zookeeper": "",
	} {
		l := preset(t, system)
		timed(30, 0, 0)(&l)
		l.Section = 40 * second
		p := frame.Must(l.Survive(Fault{})).Proposed
		if got := p.settingsLine(); got != cmp.Or(want, p.Phrase()) {
			t.Errorf("%s: got %q", system, got)
		}
	}
}

func TestPatronisProposalLeavesTimeForItsWatchdog(t *testing.T) {
	pauses := frame.Must(recordings.LoadPauses("a", holding("pause_s\n1\n24.1\n"), 2160*time.Hour))
	q := Question{Lease: preset(t, "patroni"), WriteEvery: second, Stops: []recordings.Stops{pauses}, Target: 1}
	// The watchdog goes unfed for loop_wait plus the pause, and fires 5 s before the ttl ends.
	if p := frame.Must(q.answer(20000)).Proposed; p.Lasts != 40*second {
		t.Errorf("got %s, want a ttl of 40 s", p.Phrase())
	}
}
