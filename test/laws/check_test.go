package laws

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

var settings = flag.Int("settings", 0, "the number of settings for each law and model; 0 depends on the make target")

func sampleSize() int {
	switch {
	case *settings > 0:
		return *settings
	case testenv.Long():
		return 50
	case testenv.Short():
		return 1
	}
	return 5
}

// firstSetting returns the number of the first setting. At the long size the version chooses it, so that each release
// tries new settings.
func firstSetting(t *testing.T) int {
	if !testenv.Long() {
		return 0
	}
	first := 1000 * int(dist.LabelHash(trace.Program)%1000)
	t.Logf("%s begins with setting %d", trace.Program, first)
	return first
}

// A violation is a result that breaks a law.
type violation struct {
	cell   string // a confirmation must find the same one
	detail string
}

// A law returns the violations for a question. It makes its own choices with r.
type law func(q question, r *rand.Rand) []violation

// randomOf returns a generator that depends only on the name of a test, so that -run repeats one setting.
func randomOf(t *testing.T, stream uint64) *rand.Rand {
	return rand.New(rand.NewPCG(dist.LabelHash(t.Name()), stream))
}

// check tests the law on drawn settings of some models.
func (l law) check(t *testing.T, models ...model) {
	first := firstSetting(t)
	for _, m := range models {
		for i := first; i < first+sampleSize(); i++ {
			t.Run(m.name+"-"+strconv.Itoa(i), func(t *testing.T) { l.checkOne(t, m.draw(randomOf(t, 0))) })
		}
	}
}

func (l law) checkOne(t *testing.T, q question) {
	if detail := l.shortestViolation(t, q); detail != "" {
		t.Error(detail)
	}
}

// shortestViolation describes a violation that recurs on four times as many new seeds, or returns "". It removes every
// argument that the violation does not need.
func (l law) shortestViolation(t *testing.T, q question) string {
	suspects := l(q, randomOf(t, 1))
	if suspects == nil {
		return ""
	}
	confirm := func(q question) string {
		for _, v := range l(q, randomOf(t, 1)) {
			if slices.ContainsFunc(suspects, func(s violation) bool { return s.cell == v.cell }) {
				return v.cell + ": " + v.detail
			}
		}
		return ""
	}
	q = q.reseeded().reseeded().repeated(4)
	detail := confirm(q)
	for shrunk := detail != ""; shrunk; {
		shrunk = false
		for _, k := range q.knobs() {
			shorter := q.with(k.name, "")
			if q[k.name] == "" || slices.Contains(structural, k.name) || !shorter.isValid() {
				continue
			}
			if still := confirm(shorter); still != "" {
				q, detail, shrunk = shorter, still, true
			}
		}
	}
	return detail
}

// A comparison says how the answers to two questions must relate. The zero value wants all intervals to overlap.
type comparison struct {
	exact     bool                        // the estimates are equal, since the draws are the same
	atLeast   bool                        // the second result may be any larger
	tolerance float64                     // a relative bias that the manual allows
	factor    func(column string) float64 // converts the first result to the second; 0 skips the column
	excused   func(answer) bool           // the answer warns of the difference
}

// widening turns a 95 % interval into one of three standard errors. Two such intervals of the same value are disjoint
// at most 3 times in 1,000, and 3 times in 100,000 if they are equally wide. A confirmation squares that.
const widening = 1.5

func (c comparison) widened(x frame.Limits) (low, high float64) {
	low, high = x.Low/widening, x.High*widening
	if x.Estimate > 0 {
		low, high = x.Estimate-widening*(x.Estimate-x.Low), x.Estimate+widening*(x.High-x.Estimate)
	}
	return low, high * (1 + c.tolerance + 1e-6)
}

// differ reports whether two results contradict each other. A missing limit contradicts nothing.
func (c comparison) differ(a, b frame.Limits) bool {
	if c.exact {
		return a.Estimate != b.Estimate && !(math.IsNaN(a.Estimate) && math.IsNaN(b.Estimate))
	}
	aLow, aHigh := c.widened(a)
	bLow, bHigh := c.widened(b)
	return aLow > bHigh || bLow > aHigh && !c.atLeast
}

// of compares the rows of the first question with the last rows of the second.
func (c comparison) of(first, second question) (all []violation) {
	commands := fmt.Sprintf("\n%v\n%v", first, second)
	a, errA := first.ask()
	b, errB := second.ask()
	if errA != nil && first.autoGivesUp() || errB != nil && second.autoGivesUp() {
		return nil // a refusal is no wrong result
	}
	if errA != nil || errB != nil {
		return []violation{{"refusal", fmt.Sprint(errA, " and ", errB, commands)}}
	}
	if c.excused != nil && (c.excused(a) || c.excused(b)) {
		return nil
	}
	for _, column := range a.Columns() {
		column, hasLimits := strings.CutSuffix(column, "_high")
		factor := 1.0
		if c.factor != nil {
			factor = c.factor(column)
		}
		if !hasLimits || factor == 0 || strings.HasSuffix(column, "_diff") {
			continue
		}
		for row := range a.Rows() {
			x, y := a.Frame.Limits(column, row),
				b.Frame.Limits(column, b.Rows()-a.Rows()+row)
			x = frame.Limits{Estimate: factor * x.Estimate, Low: factor * x.Low, High: factor * x.High}
			if c.differ(x, y) {
				all = append(all, violation{fmt.Sprintf("%s in row %d", column, row+1),
					fmt.Sprintf("%.4g and %.4g%s", x, y, commands)})
			}
		}
	}
	return all
}

// only returns a factor that selects the columns with one of the suffixes.
func only(suffixes ...string) func(string) float64 {
	return func(column string) float64 {
		if slices.ContainsFunc(suffixes, func(s string) bool { return strings.HasSuffix(column, s) }) {
			return 1
		}
		return 0
	}
}

func TestAFalseLawFailsWithItsShortestCommand(t *testing.T) {
	twin := law(func(q question, _ *rand.Rand) []violation { return comparison{}.of(q, q.with("pause-p", "0.35")) })
	got := twin.shortestViolation(t, parse("trials=1000 seed=1 gap=20ms writes=2"))
	if !strings.HasSuffix(got, "\nfence compare --pause-p=0.35 --seed=20000001 --trials=4000") {
		t.Errorf("got %q, want a command without gap and writes", got)
	}
}
