package dist

import (
	"math"
	"strings"
	"testing"
	"time"
)

func TestHeavyTailsAreAccurateFarOut(t *testing.T) {
	for text, exact := range map[string]func(seconds float64) float64{
		"pareto(20ms,3.3)":   func(x float64) float64 { return math.Pow(0.02/x, 3.3) },
		"weibull(20ms,0.45)": func(x float64) float64 { return math.Exp(-math.Pow(x/0.02, 0.45)) },
		"weibull(1s,4)":      func(x float64) float64 { return math.Exp(-math.Pow(x, 4)) },
	} {
		tail := must(t, text).Tail()
		for x, want := 20*time.Millisecond, 1.0; want > 1e-24; x += x / 8 {
			want = exact(x.Seconds())
			near(t, text+" above "+x.String(), tail(x)/want, 1, 1e-12)
		}
	}
}

func TestHeavyMeans(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"pareto(1s,2)":                2 * time.Second,
		"pareto(1s,1)":                unbounded,
		"pareto(0s,0.5)":              0,
		"mix(1e-12:pareto(1s,1),1:0)": unbounded,
		"mix(0:pareto(1s,1),1:2s)":    2 * time.Second,
		"weibull(1s,1)":               time.Second,
		"weibull(1ms,0.2)":            120 * time.Millisecond,
		"weibull(1s,2)":               886226925, // √π/2
		"weibull(1s,1e-320)":          unbounded,
	} {
		if got := must(t, text).Mean(); got != want {
			t.Errorf("%s: the mean is %v, want %v", text, got, want)
		}
	}
	for x := 1.0; x < 200; x *= 1.1 {
		want, _ := math.Lgamma(x)
		near(t, "logGamma", logGamma(x), want, 1e-12)
	}
}

func TestMeanUpToIsWhatDrawsFind(t *testing.T) {
	const n = 20_000
	texts := []string{"pareto(1ms,0.5)", "pareto(10ms,1)", "weibull(1ms,0.1)", "weibull(1s,9)", "lognormal(1s,4)"}
	for _, text := range append(texts, goldenDists...) {
		d := must(t, text)
		for _, limit := range []time.Duration{0, 10 * time.Millisecond, 2 * time.Second, time.Minute} {
			s, want := NewStream(1, "limit"), float64(d.MeanUpTo(limit))
			var sum, squares float64
			for range n {
				x := float64(min(d.Draw(&s), limit)) - want
				sum += x
				squares += x * x
			}
			near(t, text+" up to "+limit.String(), sum/n, 0, 4.5*math.Sqrt(squares)/n+want/n+1)
		}
	}
}

func TestExtremeShapesStayInRange(t *testing.T) {
	for _, name := range []string{"pareto", "weibull"} {
		for _, scale := range []string{"0s", "1ns", "1s", "2500000h1ns"} {
			for _, shape := range []string{"1e-320", "0.001", "1", "1e300"} {
				d := must(t, name+"("+scale+","+shape+")")
				s := NewStream(1, "extreme")
				for range 200 {
					x := d.Draw(&s)
					p, mean := d.Tail()(x/2), d.MeanUpTo(x)
					if x < d.Min() || x > d.Max() || !(p >= 0 && p <= 1) || mean < 0 || mean > x {
						t.Fatalf("%v: drew %v, with the tail %v and the mean %v up to it", d, x, p, mean)
					}
				}
			}
		}
	}
}

func TestHeavyText(t *testing.T) {
	for text, d := range map[string]Dist{
		"pareto(1s,2.5)":  Must(ParetoShare(0.25, 2.5)).Of(4 * time.Second),
		"weibull(1s,0.7)": Must(WeibullShare(0.25, 0.7)).Of(4 * time.Second),
		"pareto(2s,1)":    Must(Pareto(2*time.Second, 1)),
		"weibull(2s,3)":   Must(Weibull(2*time.Second, 3)),
		"pareto(0.1,2)":   Must(ParetoShare(0.1, 2)),
		"weibull(0.1,2)":  Must(WeibullShare(0.1, 2)),
	} {
		if d.String() != text || !d.Equal(must(t, text)) {
			t.Errorf("got %v, want %s", d, text)
		}
	}
	for text, want := range map[string]string{
		"pareto(1s,0)":   "alpha is 0, but must be above 0",
		"pareto(1s)":     "after the minimum of pareto",
		"weibull(1s,-1)": "shape is -1, but must be above 0",
		"weibull(1s,2s)": "a number without a unit",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %q", text, err, want)
		}
	}
}
