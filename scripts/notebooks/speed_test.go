//go:build notebook

package notebooks

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// peerKernels is the Jupyter folder of the latest Python tools, which scripts/needs.sh installs.
const peerKernels = checkout + "/out/_peers/share/jupyter"

// speedCase is a cell whose speed is measured. In its code, # stands for the number of the round.
type speedCase struct {
	name, cell string
	python     string // the same work for ipykernel, or ""
	before     string // a cell that runs in each round, and is not measured
}

const (
	speedSetup = "!mkdir lib && cd lib && go mod init lib 2>/dev/null && echo 'package lib' > lib.go\n" +
		"!*go work use $GONB_DIR/lib\n" +
		"x, n := 1, 200\nt := study.Sweep(`margin=0s..2s/250ms`, `trials=20000`, `postures=check`)\n" +
		"A, C := make([]float64, n*n), make([]float64, n*n)"
	// pythonSetup needs the folder of the peers.
	pythonSetup = `import sys, numpy, pandas, matplotlib.pyplot as plt
%%config InlineBackend.figure_format = 'retina'
sys.path.append(%q)
from simpy_fence import simulate, judge
x, n = 1, 200
A, C = [0.0] * (n*n), [0.0] * (n*n)
t = pandas.DataFrame({'margin': numpy.arange(9) / 4, 'abort_pct': numpy.arange(9) ** 2})
def draw(t, title):
    plt.plot(t.margin, t.abort_pct, 'o-'); plt.fill_between(t.margin, t.abort_pct - 1, t.abort_pct + 1, alpha=.2)
    plt.xlabel('margin'); plt.ylabel('aborted'); plt.title(title); plt.show()`
	plotCell = "t.Plot(`margin`, `abort_pct`)"
)

var speedCases = []speedCase{
	{name: "unchanged", cell: plotCell, python: "draw(t, '')"},
	{name: "label", cell: plotCell + ".Title(`#`)", python: "draw(t, '#')"},
	{name: "sweep", cell: "study.Sweep(`margin=0s..2s/250ms`, `trials=1000`, `seed=#000`).Plot(`margin`, `abort_pct`)",
		python: "[judge(w, p) for w in map(simulate, range(#000, #000 + 1000)) for p in range(3)]\ndraw(t, '#')"},
	// These two are chains of calls. Only literals in calls of Fence are not compiled, so each round is new code.
	{name: "chain/figure", cell: plotCell + ".Title(fmt.Sprint(#))", python: "draw(t, str(#))"},
	{name: "chain/table", cell: "t.Select(`abort_pct`).Caption(fmt.Sprint(#))", python: "t.head(x + #)"},
	{name: "figure", cell: plotCell + ".Title(fmt.Sprint(x + #))", python: "draw(t, str(#))"},
	{name: "table", cell: "t.Frame().Head(x + #)", python: "t.head(x + #)"},
	{name: "plain", cell: "x + #", python: "x + #"},
	{name: "loop",
		cell:   "for i := range n { for k := range n { for j := range n { C[i*n+j] += A[i*n+k] * A[k*n+j] * # } } }",
		python: "for i in range(n):\n for k in range(n):\n  for j in range(n): C[i*n+j] += A[i*n+k] * A[k*n+j] * #"},
	// The rest fall back to go build.
	{name: "environment/figure", before: "%env ROUND #", cell: plotCell + ".Title(fmt.Sprint(x + #))"},
	{name: "environment/plain", before: "%env ROUND #", cell: "x + #"},
	{name: "package", before: "!echo 'package lib; const N = #' > lib/lib.go", cell: "import \"lib\"\nx + lib.N + #"},
	{name: "test", cell: "func TestX(*testing.T) { _ = x + # }\n%test"},
}

// cpuTime returns the CPU time of the descendants of a process, including those that have ended. It needs Linux.
func cpuTime(root int) (total time.Duration) {
	lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", root))
	for _, list := range lists {
		children, _ := os.ReadFile(list) // a thread may have ended
		for child := range strings.FieldsSeq(string(children)) {
			stat, err := os.ReadFile("/proc/" + child + "/stat")
			if err != nil {
				continue
			}
			_, afterName, _ := strings.Cut(string(stat), ") ")
			for _, field := range strings.Fields(afterName)[11:15] { // utime, stime, cutime and cstime
				ticks, _ := strconv.Atoi(field)
				total += time.Duration(ticks) * 10 * time.Millisecond
			}
			pid, _ := strconv.Atoi(child)
			total += cpuTime(pid)
		}
	}
	return total
}

// measure runs a cell for a round, and returns the CPU seconds that the kernel has used for it.
func (s *session) measure(before, cell string, round int) float64 {
	if before != "" {
		s.run(cellCase{code: strings.ReplaceAll(before, "#", strconv.Itoa(round))})
	}
	start := cpuTime(s.pid)
	s.run(cellCase{code: strings.ReplaceAll(cell, "#", strconv.Itoa(round))})
	return (cpuTime(s.pid) - start).Seconds()
}

// BenchmarkCells runs each cell in this kernel, in a baseline and in ipykernel in turn, and reports their CPU seconds.
// The baseline is this kernel without the runner. To compare with a release instead, set FENCE_BASELINE to the folder
// that its fence lab --setup-only prints.
func BenchmarkCells(b *testing.B) {
	baseline := cmp.Or(os.Getenv("FENCE_BASELINE"), checkoutKernel)
	peers, err := filepath.Abs(checkout + "/test/bench/peers")
	if err != nil {
		b.Fatal(err)
	}
	b.Setenv("PYTHONDONTWRITEBYTECODE", "1")
	// Without this check, Jupyter would silently start the system's ipykernel, which may be years old.
	if _, err := os.Stat(peerKernels + "/kernels/python3"); err != nil {
		b.Fatalf("%v; run make install-tools TOOLS=peers", err)
	}
	ours := startSession(b)
	base := startKernel(b, baseline, "fence")
	python := startKernel(b, peerKernels, "python3")
	ours.run(cellCase{code: speedSetup})
	if baseline == checkoutKernel { // a release must run as its users have it
		base.run(cellCase{code: runnerOff})
	}
	base.run(cellCase{code: speedSetup})
	python.run(cellCase{code: fmt.Sprintf(pythonSetup, peers)})
	round := 0
	for _, c := range speedCases {
		b.Run(c.name, func(b *testing.B) {
			next := func() (oursTime, baseTime, pythonTime float64) {
				round++
				if c.python != "" {
					pythonTime = python.measure("", c.python, round)
				}
				return ours.measure(c.before, c.cell, round), base.measure(c.before, c.cell, round), pythonTime
			}
			next() // its imports may be new
			var oursSum, baseSum, pythonSum float64
			for b.Loop() {
				oursTime, baseTime, pythonTime := next()
				oursSum, baseSum, pythonSum = oursSum+oursTime, baseSum+baseTime, pythonSum+pythonTime
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(oursSum/float64(b.N), "cpu-s")
			b.ReportMetric(baseSum/float64(b.N), "base-s")
			b.ReportMetric(pythonSum/float64(b.N), "python-s")
			b.ReportMetric(oursSum/baseSum, "ratio")
		})
	}
}

// BenchmarkStoredValues reports the CPU time of a cell against that of one with less to load.
func BenchmarkStoredValues(b *testing.B) {
	const (
		sweep = ".Sweep(`margin=0s..2s/250ms`, `trials=20000`, "
		own   = "study.With(study.Posture(`own`, func(c study.Client) bool { return c.Left > c.Margin }))"
	)
	for _, c := range []struct{ name, cell, setup, otherSetup string }{
		{"own/cached", plotCell + ".Title(fmt.Sprint(t.Len() + #))", "t := " + own + sweep + "`postures=own`)",
			"t := study" + sweep + "`postures=check`)"},
		{"100MB/none", "x + #", "x, unused := 1, bytes.Repeat([]byte{1}, 100e6)", "x := 1"},
	} {
		b.Run(c.name, func(b *testing.B) {
			s, other := startSession(b), startSession(b)
			s.measure(c.setup, c.cell, 0)
			other.measure(c.otherSetup, c.cell, 0)
			var sum, otherSum float64
			for round := 1; b.Loop(); round++ {
				sum += s.measure("", c.cell, round)
				otherSum += other.measure("", c.cell, round)
			}
			b.ReportMetric(sum/otherSum, "ratio")
		})
	}
}

// BenchmarkLoops reports the CPU time of a loop over notebook variables, against the same loop in a function.
func BenchmarkLoops(b *testing.B) {
	const setup = `func cpu() float64 {
			var u syscall.Rusage
			syscall.Getrusage(0, &u)
			return float64(u.Utime.Nano() + u.Stime.Nano())
		}
		func square(x float64) float64 { return x * x }
		n, hits, sum, r := 400, 0, 0.0, rand.New(rand.NewPCG(1, 2))
		A, C := make([]float64, n*n), make([]float64, n*n)`
	s := startSession(b)
	s.run(cellCase{code: setup})
	for _, c := range []struct{ name, loop string }{
		{"matrix", "for i := range n { for k := range n { for j := range n { C[i*n+j] += A[i*n+k] * A[k*n+j] } } }"},
		{"sum", "for range n { for i, a := range A { sum += math.Abs(a); hits += i & 1 } }"},
		{"calls", "for range n { for _, a := range A { sum += square(a) } }"},
		{"random", "for range 100 * n * n { if x, y := r.Float64(), r.Float64(); x*x+y*y < 1 { hits++ } }"},
	} {
		cell := fmt.Sprintf(`func loop(n, hits int, sum float64, r *rand.Rand, A, C []float64) (int, float64) {
				%s
				return hits, sum
			}
			t0 := cpu()
			loop(n, hits, sum, r, A, C)
			t1 := cpu()
			%[1]s
			fmt.Print(t1-t0, cpu()-t1)`, c.loop)
		b.Run(c.name, func(b *testing.B) {
			var inFunction, inCell float64
			for b.Loop() {
				var f, c float64
				text := s.ask(false, "execute_request", map[string]any{"code": cell}).Text
				if _, err := fmt.Sscan(text, &f, &c); err != nil {
					b.Fatal(text)
				}
				inFunction, inCell = inFunction+f, inCell+c
			}
			b.ReportMetric(inCell/inFunction, "ratio")
		})
	}
}
