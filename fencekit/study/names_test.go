package study

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/protocol"
	"fence/fencekit/sweepspec"
	"fence/internal/colname"
	"fence/internal/testenv"
)

// noMistake is what mistake returns for a call that succeeds.
const noMistake = "<nil>"

// spellings returns the ways to name the column of a parameter.
func spellings(parameter, column string) (all []string) {
	for _, name := range []string{parameter, column} {
		all = append(all, name, strings.ReplaceAll(name, "-", "_"), strings.ReplaceAll(name, "_", "-"))
	}
	return all
}

// checkSpellings names the column of a varied parameter in every way, in each method that takes a column.
func checkSpellings(t *testing.T, table Table, parameter, value, measure string) {
	t.Helper()
	var c frame.Column
	for _, name := range table.parameters {
		if strings.TrimSuffix(colname.Bare(name), "_ppm") == parameter {
			c = frame.Must(table.f.Column(name))
		}
	}
	if c.Name == "" {
		t.Errorf("%s is not among the parameters %v", parameter, table.parameters)
		return
	}
	if _, err := strconv.Atoi(value); err == nil && strings.Contains(parameter, ".") && named(c) {
		t.Errorf("%s = %s is in a column of text", parameter, value)
	}
	for _, name := range spellings(parameter, c.Name) {
		line := mistake(func() {
			if got := table.column(name).Name; got != c.Name {
				t.Errorf("%s names the column %s, want %s", name, got, c.Name)
			}
			if got := table.Where(name, value).f.Rows(); got != table.f.Rows()/2 {
				t.Errorf("Where(%q, %q) keeps %d of %d rows", name, value, got, table.f.Rows())
			}
			table.Plot(name, measure)
			table.Plot(measure, measure).By(name)
			table.Plot(measure, measure).Facet(name)
			table.Plot(measure, measure).Slider(name).At(value)
			table.Derive("derived", func(r Record) float64 { return float64(len(r.String(name))) })
			table.Select(name).GroupBy(name)
			From(table.f, name)
			if !named(c) {
				table.Least(name, measure+">=0")
			}
		})
		if line != noMistake {
			t.Errorf("%s as %s: %s", parameter, name, line)
		}
	}
}

// otherValues returns values that may be valid for a parameter or knob, judging by its default.
func otherValues(value string) []string {
	if d, err := time.ParseDuration(value); err == nil && value != "0" {
		return []string{(d + time.Millisecond).String()}
	}
	if n, err := strconv.Atoi(value); err == nil {
		return []string{strconv.Itoa(n + 1), strconv.Itoa(n - 1), strconv.Itoa(n + 2)}
	}
	return []string{"0.5", "7ms", "true", "yes", "no", "none", "lossy", "1-3", "uncompared", "monotonic", "wall",
		"reads+writes"}
}

func TestEveryParameterCanBeNamedInEveryWay(t *testing.T) {
	testenv.Slow(t)
	for _, a := range fencekit.Parameters() {
		published := lease.Default()
		first, second := a.Get(&published), ""
		candidates := otherValues(first)
		if a.Kind == "distribution" {
			first, candidates = "1s", []string{"2s"}
		}
		for _, value := range append(candidates, strings.Fields(strings.ReplaceAll(a.Kind, ",", ""))...) {
			p := lease.Default()
			p.ReadModifyWrite = true
			if second == "" && value != first && a.Set(&p, value) == nil && p.Validate() == nil {
				second = value
			}
		}
		sweep := []string{a.Name + "=" + first + "," + second, "trials=2", "postures=check"}
		switch a.Name {
		case "fence":
			sweep = append(sweep, "rmw=true")
		case "wire-off":
			sweep = append(sweep, "sources=pauses")
		case "pause":
			sweep = append(sweep, "pause-p=0.29")
		case "pause-p", "pause-rate":
			sweep = append(sweep, "pause=uniform(1s,17s)")
		case "step":
			sweep = append(sweep, "step-every=exp(18s)", "sources=pauses+steps+drift")
		case "step-every":
			sweep = append(sweep, "step=uniform(150ms,2.5s)", "sources=pauses+steps+drift")
		case "drift":
			sweep = append(sweep, "sources=pauses+steps+drift")
		case "failover-every", "failover-loses":
			sweep = append(sweep, "failover=lossy", "warm-up=0s")
		}
		var table Table
		logged(func() { table = Sweep(sweep...) })
		checkSpellings(t, table, a.Name, second, "abort_pct")
		for _, name := range spellings(a.Name, table.parameters[0]) {
			words := append(slices.Clone(sweep), "versus="+name+":"+second)
			if line := mistake(func() { logged(func() { Sweep(words...) }) }); line != noMistake {
				t.Errorf("%v: %s", words, line)
			}
		}
	}
}

// validValue returns an algorithm of the family and a value besides the default that it accepts for a knob.
func validValue(f *protocol.Family, k protocol.Knob, name string) (algorithm, value string) {
	for _, a := range f.Algorithms {
		for _, value := range otherValues(k.Default) {
			s := protocol.Setting{N: 3}
			_, errDefault := f.Config(a.Name, s.With(name, k.Default))
			if _, err := f.Config(a.Name, s.With(name, value)); err == nil && errDefault == nil && value != k.Default {
				return a.Name, value
			}
		}
	}
	return "", ""
}

func TestEveryKnobCanBeNamedInEveryWay(t *testing.T) {
	testenv.Slow(t)
	swept := 0
	for _, f := range families.All {
		for _, k := range f.AllKnobs() {
			names := []string{k.Name}
			if k.Each {
				names = append(names, "P2."+k.Name)
			}
			for _, name := range names {
				algorithm, value := validValue(f, k, name)
				if k.Fault { // alone it would be refused
					continue
				}
				if value == "" { // its values are words that cannot be guessed, so its column has no unit
					checkSpellings(t, textTable(name), name, "b", "x")
					continue
				}
				swept++
				var table Table
				logged(func() {
					values := "[" + k.Default + "],[" + value + "]"
					words := []string{"algorithm=" + algorithm, "n=3", "runs=1", name + "=" + values}
					if name != "until" {
						words = append(words, "until=1ms") // only the names of the columns matter
					}
					table = SweepFamily(f, words...)
				})
				checkSpellings(t, table.Derive("x", func(Record) float64 { return 1 }), name, value, "x")
			}
		}
	}
	if swept < 150 {
		t.Errorf("only %d knobs were swept", swept)
	}
}

func textTable(parameter string) Table {
	f := frame.Must(frame.New(frame.Strings(parameter, []string{"a", "b"}), frame.Floats("x", []float64{1, 2})))
	return From(f, parameter)
}

func TestANameWithItsUnitTakesABareNumber(t *testing.T) {
	table := readText(t, "lock-delay_ms,a-b,a_b\n0,1,2\n5000,3,4\n", "lock_delay")
	for _, name := range []string{"lock-delay_ms", "lock_delay_ms", "lock-delay-ms"} {
		if rows := table.Where(name, 5000).f.Rows(); rows != 1 {
			t.Errorf("Where(%q, 5000) keeps %d rows", name, rows)
		}
		if c, err := sweepspec.ParseCondition(table.f, name+"<=5"); err != nil || c.Target != 5 {
			t.Errorf("%s<=5 has the target %v, %v", name, c.Target, err)
		}
	}
	if line := mistake(func() { table.Where("lock_delay", 5000) }); !strings.Contains(line, "with its unit") {
		t.Errorf("a number without any unit gives %q", line)
	}
	for _, name := range []string{"a-b", "a_b"} {
		if got := table.column(name).Name; got != name {
			t.Errorf("%s names the column %s", name, got)
		}
	}
}
