package renewal

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/internal/lockspec"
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
	defaults := func(*Lease) {}
	job := func(d time.Duration) func(*Lease) { return func(l *Lease) { l.Section = d } }
	for _, c := range []struct {
		system   string
		change   func(*Lease)
		fault    Fault
		survives bool
		rows     []string
	}{
		{"kubernetes", defaults, Fault{Outage: 45 * second}, false,
			[]string{release, release + " may-lose:old-client-go"}},
		{"kubernetes", timed(23, 10, 2), Fault{}, true, []string{""}},
		{"kubernetes", timed(22, 10, 2), Fault{}, true, []string{release}},
		{"kubernetes", timed(12, 10, 2), Fault{}, true, []string{"unsafe:cut-off", release}},
		{"patroni", timed(134, 62, 10), Fault{}, true, []string{"may-overlap:on-zookeeper may-lose:fatal-errors"}},
		{"patroni", timed(60, 10, 10), Fault{}, true, []string{"may-lose:on-zookeeper may-lose:fatal-errors"}},
		{"patroni", timed(30, 30, 10), Fault{Outage: 12 * second, OutageKind: "hold"}, true,
			[]string{"unsafe:old-patroni changed:not-as-given", "may-overlap:on-zookeeper"}},
		{"patroni", timed(30, 1, 10), Fault{Pause: 2 * second}, false,
			[]string{"changed:not-as-given may-lose:old-patroni", ""}},
		{"etcd", timed(10, 0, 7), Fault{Pause: 4 * second}, false,
			[]string{cutOff + " may-lose:other-client", cutOff + " may-lose:other-client"}},
		{"kafka", defaults, Fault{Outage: time.Minute}, false,
			[]string{cutOff, cutOff + " may-lose:consumer-protocol"}},
		{"kafka", job(time.Minute), Fault{}, true, []string{cutOff + " may-lose:whole-poll"}},
		{"dynamodb", job(19 * second), Fault{}, true, []string{""}},
		{"dynamodb", job(20 * second), Fault{}, true, []string{cutOff}},
		{"redlock", job(9 * second), Fault{}, false,
			[]string{"unsafe:long-job may-overlap:lost-keys", "may-overlap:lost-keys"}},
		{"shedlock", timed(60, 0, 0), Fault{Pause: 90 * second}, false,
			slices.Repeat([]string{"may-overlap:clock-ahead may-lose:example-job"}, 2)},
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
					if r.Severity == lockspec.MayLose { // only that remedy names a deadline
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
		{"patroni", timed(30, 10, 10), "may-overlap:worker-runs-on", []string{" 15 s with your"}},
		{"patroni", timed(20, 2, 16), "may-overlap:worker-runs-on changed:not-as-given", []string{" 31 s with your"}},
		// ZooKeeper cuts the ttl to 40 s, which that pause ends in half of all cases, so once in eight years.
		{"patroni", timed(60, 10, 10), "may-lose:on-zookeeper", []string{"=60000", "once in 8."}},
		{"kubernetes", func(l *Lease) { l.ClientOption = "release-on-cancel" }, "unsafe:cut-off",
			[]string{" 7 s with your", " 12 s with the option", "lease of 23 s", "at most 10 s"}},
		{"sqs", func(l *Lease) { l.Work = dist.Must(dist.Parse("uniform(1m,40m)")) },
			"needs-fence:long-job may-overlap:redelivery may-lose:waiting-job", []string{"2400 s"}},
	} {
		l := preset(t, c.system)
		c.change(&l)
		a := frame.Must(Question{Lease: l, WriteEvery: second, Stops: []recordings.Stops{pauses}}.answer(500))
		got, text := lockspec.Of(a).Rows[0].Names(), strings.Join(a.Warnings, "\n")
		missing := sliceutil.Where(c.says, func(part string) bool { return !strings.Contains(text, part) })
		if got != c.current || missing != nil {
			t.Errorf("%s, %s: got %q, want %q; %q is missing from:\n%s",
				c.system, l.Phrase(), got, c.current, missing, text)
		}
	}
}
