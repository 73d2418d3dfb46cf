package expr

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"fence/internal/testenv"
)

var values = map[string]string{
	"lease": "10s", "lock-delay": "3s", "lock": "1s", "k": "4", "pause": "2s", "pause-every": "1m", "margin": "1s",
	"zero": "0", "s": "2",
}

var names = slices.Sorted(maps.Keys(values))

func lookup(name string) (Value, error) {
	v, _ := Literal(values[name])
	return v, nil
}

func expand(text string) (string, error) {
	t, err := ParseTemplate(text, names)
	if err != nil {
		return "", err
	}
	return t.Expand(lookup)
}

func TestValues(t *testing.T) {
	for text, want := range map[string]string{
		"lease/3": "3.333333333s", "lease*2/3": "6.666666667s", " lease - 2 * margin ": "8s", "-lease": "-10s",
		"lease/k/2": "1.25s", "lease-margin-margin": "8s", "lease+-margin": "9s", "lease*-1": "-10s",
		"lock-delay-1s": "2s", "lock-1s": "0s", "lock-delay-lock": "2s", "lease/margin": "10", "0.1*30": "3",
		"1e-3*lease": "10ms", "1 min 30 s/k": "22.5s", "1h30m/2": "45m0s", "lease*lease/margin": "1m40s",
		"lease+zero": "10s", "zero-lease": "-10s", "zero*-1": "0", "s*2s": "4s", "1/margin*lease": "10",

		"uniform(margin,2.2*margin)":              "uniform(1s,2.2s)",
		"mix(1/k:exp(lease), 0.75:PT5S)":          "mix(0.25:exp(10s), 0.75:PT5S)",
		"file(lease.csv,pause)":                   "file(lease.csv,pause)",
		`mix(1:file("a) lease/2.csv"),1:lease/2)`: `mix(1:file("a) lease/2.csv"),1:5s)`,
		"exp(lease)/2":                            "exp(10s)/2",
		"file(a (1).csv) * k/8":                   "file(a (1).csv)*0.5",
		"mix(1:file(k,k)/k)*k":                    "mix(1:file(k,k)*0.25)*4",
		"lognormal(1e-3s,1.2)":                    "lognormal(1e-3s,1.2)",
	} {
		if got, err := expand(text); got != want || err != nil {
			t.Errorf("%s = %q, %v; want %s", text, got, err, want)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		"leese/3":         `unknown name "leese"; did you mean "lease"?`,
		"lease-margn":     `unknown name "margn"; did you mean "margin"?`,
		"pause-evry/2":    `unknown name "pause-evry"; did you mean "pause-every"?`,
		"lock-dely-1s":    `unknown name "lock-dely"; did you mean "lock-delay"?`,
		"leases":          `unknown name "leases"; did you mean "lease"?`,
		"exp(2*whatever)": `unknown name "whatever"`,
		"lease/":          "expected a number, a duration or a name at the end",
		"lease**2":        `expected a number, a duration or a name, found "*2"`,
		"2lease/3":        `expected + - * or / after "2", found "lease/3"`,
		"lease+1":         errSum.Error(),
		"lease*margin":    errPower.Error(),
		"1/lease":         errRate.Error(),
		"lease/zero":      errZero.Error(),
		"lease*1e12":      errRange.Error(),
		"(lease-1s)/2":    errParentheses.Error(),
		"2*exp(lease)":    errParentheses.Error(),
		"exp(lease)+2s":   errShifted.Error(),
		"exp(1s)*k-1":     errShifted.Error(),
		"min(lease,1s)":   errParentheses.Error(),
	} {
		if got, err := expand(text); err == nil || err.Error() != want {
			t.Errorf("%s = %q, %v; want the error %s", text, got, err, want)
		}
	}
}

func TestEvalDoesNotAllocate(t *testing.T) {
	testenv.Slow(t)
	e, _ := Parse("lease*2/3-1s", names)
	lease := Duration(9e9)
	eval := func() { e.Eval(func(string) (Value, error) { return lease, nil }) }
	if n := testing.AllocsPerRun(10, eval); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestScope(t *testing.T) {
	texts := map[string]string{
		"a": "b/2", "b": "c+c", "c": "3s", "late": "", "d": "late*2", "e": "d+c", "f": "late+g", "g": "f",
		"random": "exp(c)", "h": "random*2",
	}
	s := Scope{Define: func(name string) Definition {
		template, _ := ParseTemplate(texts[name], slices.Sorted(maps.Keys(texts)))
		return Definition{Text: texts[name], Template: &template, Deferred: name == "late"}
	}}
	if got, err := s.Resolve("a"); got != "3s" || err != nil {
		t.Errorf("a = %q, %v", got, err)
	}
	if got, err := s.Resolve("e"); got != "d+c" || !errors.Is(err, ErrDeferred) {
		t.Errorf("e = %q, %v", got, err)
	}
	for name, want := range map[string]string{"f": "itself: f → g → f", "h": "random is the distribution exp(3s)"} {
		if _, err := s.Resolve(name); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v; want %s", name, err, want)
		}
	}
}

// An error is one line, and a result is a literal that evaluates to itself.
func FuzzParse(f *testing.F) {
	for _, text := range []string{"lease/3", "lock-delay-1 s", "1e3*k", `mix(1:file("a"),k:exp(lease))`, "a-\xff-b"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if _, err := expand(text); err != nil && strings.Contains(err.Error(), "\n") {
			t.Fatalf("%q: %q has several lines", text, err)
		}
		e, err := Parse(text, names)
		if err != nil {
			return
		}
		v, err := e.Eval(lookup)
		if err != nil {
			return
		}
		again, ok := Literal(v.String())
		if !ok || again.String() != v.String() || Contains(v.String()) {
			t.Fatalf("%q = %v, which reads back as %v, %v", text, v, again, ok)
		}
	})
}
