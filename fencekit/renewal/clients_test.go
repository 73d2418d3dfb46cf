package renewal

import (
	"slices"
	"testing"
	"time"
)

func TestEveryPresetNamesItsVersion(t *testing.T) {
	for _, p := range Presets() {
		if p.behavior().version == "" {
			t.Errorf("%s has no version", p.Name)
		}
	}
}

func TestKafkaTakeoverWaitsForTheOtherBatches(t *testing.T) {
	l := preset(t, "kafka")
	for section, want := range map[time.Duration]time.Duration{4 * time.Minute: 288 * second, time.Hour: 348 * second} {
		l.Section = section
		if got := l.longestTakeover(); got != want {
			t.Errorf("batches of %v: the longest takeover is %v, want %v", section, got, want)
		}
	}
	// The longer of two uniform remainders has the median 240 s / √2.
	l.Section = 4 * time.Minute
	got := (&trial{Lease: &l, moments: l.moments(few, l.lengths())}).failover()
	if want := (45 + 170) * second; (got - want).Abs() > 6*second {
		t.Errorf("the median takeover is %v, want about %v", got, want)
	}
}

func TestRedissonRepeatsAFailedRenewal(t *testing.T) {
	l := preset(t, "redisson")
	if got, want := l.survivedOutage(unreachable), 17*second; got != want { // 3.5 s, 10 s and 3.5 s
		t.Errorf("survives %v, want %v", got, want)
	}
}

func TestKeepAlivePeriodFollowsTheLease(t *testing.T) {
	for _, c := range []struct{ retry, pause, wantLease, wantRetry time.Duration }{
		{30 * second, 130 * second, 260 * second, 130 * second},
		{20 * second, 130 * second, 150 * second, 20 * second}, // the program extends the lock itself
		{30 * second, second, 30 * second, 15 * second},        // the provider accepts no less
	} {
		l := preset(t, "shedlock")
		l.Lasts, l.Retry, l.Section = time.Minute, c.retry, 3*time.Hour
		a, err := Question{Lease: l, WriteEvery: second, Stops: year(0, c.pause), Target: 3}.answer(few)
		if err != nil {
			t.Fatal(err)
		}
		if a.Proposed.Lasts != c.wantLease || a.Proposed.Retry != c.wantRetry {
			t.Errorf("%+v: proposed %s", c, a.Proposed.Phrase())
		}
	}
}

func TestLongWorkGetsTheRemedyOfItsSystem(t *testing.T) {
	for _, c := range []struct{ system, work, option string }{
		{"shedlock", "lognormal(20m,1.2)", "KeepAliveLockProvider"},
		{"kafka", "lognormal(20s,1)", "poll interval of 600 s"},
	} {
		l := preset(t, c.system)
		l.Work = every(c.work)
		a, err := Question{Lease: l, WriteEvery: second}.answer(few)
		if err != nil {
			t.Fatal(err)
		}
		i := slices.IndexFunc(a.Options, func(o Option) bool { return o.Name == c.option })
		if i < 0 || a.Options[i].Lost.Estimate > a.Options[0].Lost.Estimate/5 {
			t.Errorf("%s: want far fewer losses with %q, got %+v", c.system, c.option, a.Options)
		}
	}
}

func TestTargetKeepsTheDeadlineOfOpenShift(t *testing.T) {
	a := advise(t, Question{Lease: preset(t, "openshift"), Stops: year(0, 130*second), Target: 1})
	if l := a.Proposed; l.Lasts != 241*second || l.Deadline != 107*second {
		t.Errorf("proposed %s, want a lease of 241 s and a deadline of 107 s", l.Phrase())
	}
}
