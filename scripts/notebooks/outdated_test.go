//go:build notebook

package notebooks

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// control is a slider that a cell has shown.
type control struct {
	program string
	cell    int
}

var (
	programName = regexp.MustCompile(`"program":"(\w+)"`)
)

const slider = "nb.Slider(`x`, 0, 9, 1, 0)"

// drawing returns a cell whose control draws an expression.
func drawing(expression string) string {
	return "nb.Tweak(func(in nb.Values) []any { return []any{fmt.Sprint(" + expression + ")} }, " + slider + ")"
}

// showControl runs a cell that shows one slider.
func (s *session) showControl(code string) control {
	s.t.Helper()
	a := s.ask(false, "execute_request", map[string]any{"code": code})
	name := programName.FindStringSubmatch(a.HTML)
	if name == nil || a.Content["status"] != "ok" {
		s.t.Fatalf("%s\nshows no control, but %q", code, a.Text)
	}
	return control{name[1], int(a.Content["execution_count"].(float64))}
}

// move moves a slider to 1, as a page would. It returns the text of the drawing, or why there is none.
func (s *session) move(c control) (drawn, outdated string) {
	s.t.Helper()
	reply := s.ask(false, "fence_request",
		map[string]any{"program": c.program, "step": map[string]any{"values": []string{"1"}}}).Content
	outdated, _ = reply["outdated"].(string)
	return htmlTag.ReplaceAllString(reply["html"].(string), ""), outdated
}

func (s *session) draws(c control, want string) {
	s.t.Helper()
	if drawn, outdated := s.move(c); !strings.Contains(drawn, want) {
		s.t.Errorf("the control of cell %d draws %q, want %q; %s", c.cell, drawn, want, outdated)
	}
}

// hasStopped checks that a control draws nothing, and names its cell and what has changed.
func (s *session) hasStopped(c control, changed string) {
	s.t.Helper()
	drawn, outdated := s.move(c)
	if drawn != "" || !strings.Contains(outdated, " "+changed+" ") ||
		!strings.Contains(outdated, fmt.Sprintf("[%d]", c.cell)) {
		s.t.Errorf("the control of cell %d draws %q and says %q, want it stopped by %s",
			c.cell, drawn, outdated, changed)
	}
}

func TestAControlStopsWhileItsVariableDiffers(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run(cellCase{code: "term, late, start := `3s`, 7, 2\nbig := make([]int, 1<<20)"})
	c := s.showControl("fmt.Println(start)\n" + drawing("term, len(big), func() int { "+
		"if in.Int(`x`) > 0 { return late }; return 0 }()"))
	s.run(cellCase{code: "term, late, start := `3s`, 7, 5\nbig[0]"})
	s.draws(c, "3s1048576 7")
	s.run(cellCase{code: "term = `10s`"})
	s.hasStopped(c, "term")
	s.run(cellCase{code: "term = `3s`"})
	s.draws(c, "3s")
	s.run(cellCase{code: "late++; panic(1)", fails: true}) // the first drawing has not read it
	s.hasStopped(c, "late")
	s.run(cellCase{code: "late--; big[9] = 1"})
	s.hasStopped(c, "big")
	s.run(cellCase{code: "big[9] = 0"}, cellCase{code: "%rm term"})
	s.hasStopped(c, "term")
}

func TestAControlStopsAfterAnIndirectEdit(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run(cellCase{code: `const (base, other = 1, 1; twice = 2 * base)
		type model struct{ rate int }
		func (m *model) draw(nb.Values) []any { return []any{m.rate} }
		func rule(c study.Client) bool { return c.Left > 0 }
		func named(nb.Values) []any { return []any{twice} }
		m := &model{4}
		held := func(nb.Values) []any { return []any{"held"} }
		run := picker.Simulate(&election.Family, "bully")`})
	posture := s.showControl(drawing("study.With(study.Posture(`p`, rule)).Sweep(`postures=p`, `trials=5`)"))
	method := s.showControl("nb.Tweak(m.draw, " + slider + ")")
	named := s.showControl("nb.Tweak(named, " + slider + ")")
	held := s.showControl("nb.Tweak(held, " + slider + ")")
	varied := s.showControl("picker.Vary(run, `seed=1..3`)")
	s.run(cellCase{code: "const other = 2\n// A comment.\nfunc rule(c study.Client) bool { return c.Left > 0 }\n" +
		"run := picker.Simulate(&mutex.Family, `maekawa`)"})
	s.draws(posture, "5 trials")
	s.draws(method, "4")
	s.draws(named, "2")
	s.draws(held, "held")
	s.run(cellCase{code: `const (base, other = 3, 1; twice = 2 * base)
		func rule(c study.Client) bool { return true }
		m.rate++
		held = func(nb.Values) []any { return nil }`})
	s.hasStopped(posture, "rule")
	s.hasStopped(method, "m")
	s.hasStopped(named, "twice")
	s.hasStopped(held, "held")
	if _, outdated := s.move(varied); outdated != "" {
		t.Errorf("a control of a copied run says %q", outdated)
	}
}

func TestAStoredClosureUsesTheLatestFuncAsAValue(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run([]cellCase{
		{code: `func rule(c study.Client) bool { return true }
			sweep := func() study.Table { return study.With(study.Posture("p", rule)).Sweep("postures=p", "trials=5") }
			call := func(f func(study.Client) bool) bool { return f(study.Client{}) }
			draw := func(nb.Values) []any { return []any{call(rule)} }`},
		{code: "old := sweep()"},
		{code: "old.Lanes(1);"},
	}...)
	c := s.showControl("nb.Tweak(draw, " + slider + ")")
	s.run(cellCase{code: "func rule(c study.Client) bool { return false }"})
	s.hasStopped(c, "rule")
	s.draws(s.showControl("nb.Tweak(draw, "+slider+")"), "false")
	s.run(cellCase{code: "old", shows: "5 trials"})
	s.run(cellCase{code: "old.Lanes(1);", fails: true, shows: "rule has changed"})
}

func TestAControlStopsAfterAnEditInATestCell(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run(cellCase{code: "func rate() (n int) { for range 4 { n++ }; return n }"})
	c := s.showControl(drawing("rate()"))
	s.run(cellCase{code: "%test\nfunc TestRate(t *testing.T) { rate() }"})
	s.draws(c, "4")
	s.run(cellCase{code: "%test\nfunc rate() int { return 5 }\nfunc TestRate(t *testing.T) { rate() }"})
	s.hasStopped(c, "rate")
}

func TestAControlThatAssignsAVariableGetsAWarning(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "chosen, counts := 0, map[int]int{}\nfunc count(x int) int { counts[x]++; return x }"},
		{code: drawing("func() int { chosen = in.Int(`x`); return 0 }()"), shows: " chosen."},
		{code: "chosen = 1\n" + drawing("count(chosen)"), shows: " counts.", not: "chosen"},
	}...)
}

func TestTimeRunsItsStatement(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "%time n := max(1,\n2)", shows: "Wall time"},
		{code: "%%time\nn *= 21\nn", shows: "s\n42"},
		{code: "%time panic(n)", fails: true, shows: "panic: 42"},
		{code: "%timeit n++"},
		{code: "n", shows: "43"},
	}...)
}
