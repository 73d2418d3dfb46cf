package dist

import (
	"io"
	"strings"
	"testing"
	"time"
)

func openThreePauses(string) (io.ReadCloser, error) {
	return io.NopCloser(strings.NewReader("# recorded: 10s\npause_ms\n1\n20\n300\n")), nil
}

func TestAFactorMultipliesEveryDraw(t *testing.T) {
	for _, text := range []string{"uniform(1s,3s)", "exp(2s)", "lognormal(20ms,1.2)", "pareto(20ms,2.5)",
		"weibull(1s,0.7)", "file(a.csv)", "file(a.csv)*3", "mix(0.5:5ms,0.5:file(a.csv)/3)", "uniform(0.1,0.5)",
		"mix(0.5:0.2,0.5:exp(0.1))"} {
		for suffix, factor := range map[string]float64{"*2": 2, " / 4": 0.25, "*3/2": 1.5, "*0": 0, "*1": 1} {
			plain, scaled := Must(ParseWith(text, openThreePauses)), Must(ParseWith(text+suffix, openThreePauses))
			if again := Must(ParseWith(scaled.String(), openThreePauses)); !again.Equal(scaled) {
				t.Errorf("%s%s is written as %v, which reads as another", text, suffix, scaled)
			}
			if scaled.Rate() != plain.Rate() {
				t.Errorf("%s%s: the rate is %v, want %v", text, suffix, scaled.Rate(), plain.Rate())
			}
			plain, scaled = plain.Of(time.Second), scaled.Of(time.Second)
			var a, b Stream
			a.Reset(1, 2)
			b.Reset(1, 2)
			for range 100 {
				got, want := scaled.Draw(&a), time.Duration(float64(plain.Draw(&b))*factor)
				if (got - want).Abs() > 10 {
					t.Fatalf("%s%s: drew %v, want %v", text, suffix, got, want)
				}
			}
		}
	}
}

func TestAFactorKeepsTheDirectionOfSteps(t *testing.T) {
	for text, want := range map[string]time.Duration{"forward(2s)*3": 6 * time.Second, "mix(1:2s)*3": -6 * time.Second} {
		d := Must(Parser{Steps: true}.Parse(text))
		if got := d.DrawStep(new(Stream)); got != want {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
}

func TestWrongFactorsAndBareFileNames(t *testing.T) {
	for text, want := range map[string]string{
		"exp(1s)*-2": "below 0", "exp(1s)/0": "finite", "exp(1s)*2s": "without a unit", "exp(1s)*": "without a unit",
		"gc.csv": "write file(gc.csv)", "logs/gc.log.1": "write file(logs/gc.log.1)",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}
