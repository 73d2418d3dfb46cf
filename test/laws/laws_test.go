package laws

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/internal/input/duration"
	"fence/internal/testenv"
)

// respelt returns another text for the same distribution.
func respelt(text string, r *rand.Rand) string {
	forms := []string{"mix(1:%s)", "mix(0.25:%s,0.75:%[1]s)"}
	if mean, ok := strings.CutPrefix(text, "exp("); ok && r.IntN(2) == 0 {
		return "weibull(" + strings.TrimSuffix(mean, ")") + ",1)"
	}
	if duration.Valid(text) {
		forms = append(forms, "uniform(%s,%[1]s)", "lognormal(%s,0)", "mix(0:1h,1:%s)")
	}
	return fmt.Sprintf(pick(r, forms...), text)
}

func TestEqualDistributions(t *testing.T) {
	law(func(q question, r *rand.Rand) []violation {
		other := q
		for _, k := range q.knobs() {
			if k.isDist && q[k.name] != "" {
				other = other.with(k.name, respelt(q[k.name], r))
			}
		}
		return comparison{}.of(q, other)
	}).check(t, models...)
}

// The defaults include the zeros that switch a fault off.
func TestEqualDefaults(t *testing.T) {
	law(func(q question, r *rand.Rand) []violation {
		defaults, other := q.resolved(), q
		for _, k := range q.knobs() {
			if k.isDist && r.IntN(4) == 0 && q[k.name] == "" {
				q, other = q.with(k.name, defaults[k.name]), other.with(k.name, respelt(defaults[k.name], r))
			}
		}
		return comparison{}.of(q, other)
	}).check(t, models...)
}

var durationText = regexp.MustCompile(`(?:[\d.]+(?:ns|us|µs|ms|s|m|h))+`)

func scaled(text string, factor float64) string {
	return durationText.ReplaceAllStringFunc(text, func(text string) string {
		d, _ := time.ParseDuration(text)
		return time.Duration(factor * float64(d)).String()
	})
}

func TestEqualExpressions(t *testing.T) {
	law(func(q question, _ *rand.Rand) []violation {
		other := q
		for _, k := range q.knobs() {
			if k.choices == nil {
				other = other.with(k.name, durationText.ReplaceAllString(scaled(q[k.name], 2), "$0/2"))
			}
		}
		return comparison{exact: true}.of(q.repeated(0.1), other.repeated(0.1))
	}).check(t, models...)
}

func TestEqualFunctions(t *testing.T) {
	law(func(q question, r *rand.Rand) []violation {
		name := pick(r, "lease", "lease", "lock-delay", "renew", "retry", "deadline", "margin")
		value := knob{}.around(r, time.Minute)
		q = q.with(name, value)
		if !q.isValid() || q["expiry"] == "seen-own" { // which refuses a function
			return nil
		}
		// A system does not correct a function. Neither do its poll period and all its timeouts follow one.
		resolved := q.resolved()
		for _, timing := range []string{"lease", "renew", "deadline", "lock-delay", "look", "timeout"} {
			q = q.with(timing, resolved[timing])
		}
		value = resolved[name]
		for _, padding := range []string{"warm-up", "cool-down"} { // the function would get other automatic ones
			if q["lead"] != "" && q[padding] == "" {
				q = q.with(padding, "0s")
			}
		}
		return comparison{exact: true}.of(q, q.with(name, function).with(function, value))
	}).check(t, turns, crashes)
}

func TestEqualForAllAndForEach(t *testing.T) {
	law(func(q question, r *rand.Rand) []violation {
		q = q.with("lease", knob{}.around(r, time.Minute))
		other := q
		for _, k := range q.knobs() {
			for i := 0; k.each && i < q.number("n"); i++ {
				other = other.with(k.name, "").with(protocol.Name(i)+"."+k.name, q[k.name])
			}
		}
		if !q.isValid() && !other.isValid() { // a system may refuse the new lease, but then in both forms
			return nil
		}
		return comparison{exact: true}.of(q, other)
	}).check(t, turns, crashes)
}

func TestScaling(t *testing.T) {
	law(func(q question, r *rand.Rand) []violation {
		factor := pick(r, 0.125, 3, 20)
		if q.isLocks() { // the constants in a real client's source are no knobs, so they cannot be scaled
			q = q.with("system", "none")
			if q.resolved()["timeout"] == "0s" {
				q = q.with("timeout", "1s")
			}
		}
		other := q.resolved()
		for _, padding := range []string{"warm-up", "cool-down"} { // an explicit 0s would turn off the automatic one
			other = other.with(padding, q[padding])
		}
		for name, value := range other {
			other[name] = scaled(value, factor)
		}
		if rate, err := strconv.ParseFloat(other["pause-rate"], 64); err == nil {
			other["pause-rate"] = fmt.Sprint(rate / factor)
		}
		return comparison{factor: func(column string) float64 {
			switch {
			case strings.HasSuffix(column, "_s_per_hour"):
			case strings.HasSuffix(column, "_per_hour"), strings.HasSuffix(column, "_per_year"):
				return 1 / factor
			case strings.HasSuffix(column, "_s"):
				return factor
			}
			return 1
		}}.of(q, other)
	}).check(t, models...)
}

// longRun compares the rates of a long run. Its tolerance is the bias up to which a model need not warn.
func longRun(q question) comparison {
	c := comparison{tolerance: startBias,
		factor: only("_per_hour", "_per_year", "_per_write", "_per_million", "abort_pct", "leaderless_pct", "_s")}
	if q.isLocks() {
		c.tolerance = 0.1
		c.excused = func(a answer) bool { return mentions(a.warnings, "depend on lead") }
	}
	return c
}

func TestLengthOfARun(t *testing.T) {
	law(func(q question, _ *rand.Rand) []violation {
		longer := q.with("horizon", scaled(q["horizon"], 8)).with("lead", scaled(q["lead"], 8))
		return longRun(q).of(q.repeated(2), longer.repeated(0.5))
	}).check(t, plain, idle, rare, leader)
}

// Whether a write is aborted depends only on its own hold and clock, so only periodic clock steps need a warm-up.
func abortsInALongerRun(q question, _ *rand.Rand) []violation {
	q = q.with("postures", "check")
	c := comparison{factor: only("abort_pct")}
	return c.of(q.repeated(4), q.with("horizon", scaled(q["horizon"], 8)).repeated(0.5))
}

func TestLengthOfARunAndAborts(t *testing.T) {
	law(abortsInALongerRun).check(t, plain, idle)
	defaults := parse("trials=1000 seed=1 horizon=2m")
	law(abortsInALongerRun).checkOne(t, defaults)
	if abortsInALongerRun(defaults.with("end", "cut"), nil) == nil {
		t.Error("the law does not detect the bias of end=cut")
	}
}

// Without failovers and uncompared releases, whether a write is late does not depend on the other clients. So no
// warning excuses a wrong number of late writes per hour, however few turns a run has.
func TestLengthOfATurn(t *testing.T) {
	law(func(q question, _ *rand.Rand) []violation {
		q = q.with("postures", "unprotected").with("failover", "").with("release", "")
		c := comparison{factor: only("unlocked_applied_per_hour")}
		return c.of(q, q.with("horizon", scaled(q["horizon"], 64)).repeated(1.0/32))
	}).check(t, idle)
}

func TestSeed(t *testing.T) {
	law(func(q question, _ *rand.Rand) []violation { return comparison{}.of(q, q.reseeded()) }).check(t, models...)
}

func TestOtherRows(t *testing.T) {
	law(func(q question, r *rand.Rand) []violation {
		k := pick(r, q.knobs()...)
		own, other := k.draw(r), k.draw(r)
		if own == other || k.name == "lead" || !q.with(k.name, own).isValid() || !q.with(k.name, other).isValid() {
			return nil
		}
		q = q.repeated(0.25)
		return comparison{exact: true}.of(q.with(k.name, own), q.with(k.name, other+","+own))
	}).check(t, models...)
}

// A regular fault that is far rarer than a run does as much damage in the long run as a random one.
func TestRareIntervals(t *testing.T) {
	law(func(q question, _ *rand.Rand) []violation {
		for _, name := range []string{"failover-every", "step-every"} {
			if every, err := dist.Parse(q[name]); err == nil && every.Mean() > time.Hour {
				random := q.with(name, fmt.Sprintf("exp(%v)", every.Mean()))
				return comparison{tolerance: 0.1}.of(random, q)
			}
		}
		return nil
	}).check(t, rareFaults)
}

func TestRareAgreesWithPlain(t *testing.T) {
	law(func(q question, _ *rand.Rand) []violation {
		q = q.with("early-release", "")
		return comparison{}.of(q.with("sampling", "plain").repeated(4), q.with("sampling", "rare"))
	}).check(t, plain, rare)
}

// The easier cause is a long network delay. It is boosted, so it has many hits, and it is too rare to prevent anything.
func TestAnEasierCauseHidesNothing(t *testing.T) {
	testenv.Slow(t)
	law(func(q question, r *rand.Rand) []violation {
		other, chance := q, pick(r, 1e-7, 1e-11, 1e-15)
		for _, name := range []string{"wire", "wire-off"} {
			other = other.with(name, fmt.Sprintf("mix(%.15f:1m,%.15f:%s)", chance, 1-chance, q.resolved()[name]))
		}
		// More trials may reach a cause that the second question misses.
		return comparison{atLeast: true, factor: only("_per_write")}.of(q.repeated(4), other)
	}).check(t, rare, rareFaults)
}
