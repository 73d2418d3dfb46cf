package tabletest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/fencekit/study"
	"fence/internal/testenv"
)

// A scenario joins two sweeps, whose rows have "a" or "b" in the column input. Those of b prove the target. Those of a
// have the same kind of intervals, but prove it only if aIsSound.
type scenario struct {
	name               string
	a, b               func() study.Table
	parameter, measure string
	target             float64
	aIsSound           bool
	onlyExact          bool   // b proves the target because its zeros are by construction
	onlyA, onlyB       string // words that describe the rows of one input, and must appear exactly if some are left
}

func leaseSweep(args ...string) func() study.Table {
	return func() study.Table {
		return study.Sweep(append(args, "lease=5s,6s", "clients=2,3", "work=500ms", "sources=pauses",
			"pause-p=0.29", "think=uniform(250ms,17.5s)")...)
	}
}

// withStoredBound adds the bound for a recording that the tables of 0.10.0 have beside their limits.
func withStoredBound(sweep func() study.Table) func() study.Table {
	return func() study.Table {
		f := evidence.Add(sweep().Frame(), evidence.Doubt(evidence.Unrecorded, "", 100))
		return study.From(evidence.WithRecordingBounds(f, f.Columns()...))
	}
}

func elections(args ...string) func() study.Table {
	return func() study.Table { return study.SweepFamily(&election.Family, append(args, "n=3,4", "runs=10")...) }
}

func leaders(args ...string) func() study.Table {
	return func() study.Table {
		return study.SweepFamily(&locks.Family, append(args, "n=2,3", "lease=5s", "lead=20m", "write-every=0s",
			"runs=2")...)
	}
}

const shortPauses = "pause=uniform(10ms,30ms)"

var scenarios = []scenario{
	{name: "recording", parameter: "lease_ms", measure: "work_destroyed_per_hour", target: 10,
		a: withStoredBound(leaseSweep("postures=unprotected", "pause=file(short.csv)", "trials=40")),
		b: leaseSweep("postures=unprotected", shortPauses, "trials=50"), onlyA: "40 trials", onlyB: "50 trials"},
	{name: "exact", parameter: "lease_ms", measure: "work_destroyed_per_trial", target: 1e-9, onlyExact: true,
		a: leaseSweep("postures=unprotected", shortPauses, "trials=40"),
		b: leaseSweep("postures=fencing", shortPauses, "trials=50"), onlyA: "40 trials", onlyB: "50 trials"},
	{name: "unfinished", parameter: "n", measure: "messages", target: 1000,
		a: elections("algorithm=raft", "until=190ms"), b: elections("algorithm=raft"), onlyA: "did not finish"},
	{name: "violation", parameter: "n", measure: "messages", target: 1000, aIsSound: true,
		a: elections("algorithm=ring", "loss=0.5"), b: elections("algorithm=ring"), onlyA: "violated the rule"},
	{name: "warning", parameter: "n", measure: "lost_per_hour", target: 1000, aIsSound: true,
		a: leaders("algorithm=kubernetes", "deadline=4500ms"), b: leaders("algorithm=etcd"), onlyA: "replicas can lead"},
}

// A state is a table in a pipeline, with the test's own account of it.
type state struct {
	table   study.Table
	keys    []string // the parameters, beginning with the one that is searched
	measure string
	scale   float64
	inputs  []string // of the rows behind the table
	// cautious is true once an operation may have spread doubts over more cells, or dropped a guarantee.
	cautious bool
	edited   bool // a file was changed behind its description
	fresh    int  // counts the names that were made
}

// start returns the first state of a scenario. It uses only what every release has, so it can run on those too.
func (s scenario) start() state {
	keys := []string{s.parameter, "input"}
	var parts []frame.Frame
	for i, sweep := range []study.Table{s.a(), s.b()} {
		f := sweep.Select(s.measure).Frame()
		f = frame.Must(f.With(frame.Strings("input", slices.Repeat([]string{"ab"[i : i+1]}, f.Rows()))))
		if i == 0 && slices.Contains(f.Columns(), "clients") {
			keys = append(keys, "clients")
		}
		parts = append(parts, frame.Must(f.Select(slices.Concat(keys, withLimits(f, s.measure))...)))
	}
	table := study.From(frame.Must(frame.Concat(parts...)), keys...)
	return state{table: table, keys: keys, measure: s.measure, scale: 1, inputs: []string{"a", "b"}}
}

// run applies random steps, and keeps account of the inputs that are left.
func (s state) run(r *rand.Rand, steps []step) (_ state, names []string) {
	for range 6 {
		step := steps[r.IntN(len(steps))]
		step.apply(&s, r)
		names = append(names, step.name)
		if cells, err := frame.Col[string](s.table.Frame(), "input"); err == nil {
			s.inputs = slices.DeleteFunc(slices.Clone(s.inputs), func(input string) bool {
				return !slices.ContainsFunc(cells, func(cell string) bool { return cell[:1] == input })
			})
		}
	}
	return s, names
}

// check returns the first fault in the last state of a pipeline, or "". It counts the verdicts that it has checked.
func (s scenario) check(end state, counts map[string]int) string {
	found := end.table.Least(s.parameter, fmt.Sprintf("%s<=%g", end.measure, s.target*end.scale)).Frame()
	inputs, _ := frame.Col[string](found, "input")
	for row, verdict := range frame.Must(frame.Col[string](found, "verdict")) {
		hasA := slices.Contains(end.inputs, "a")
		if inputs != nil {
			hasA = inputs[row][:1] == "a"
		}
		isSound := (!hasA || s.aIsSound) && !(end.edited && s.onlyExact)
		switch counts[verdict]++; {
		case verdict == "reached" && !isSound:
			return "a claim was strengthened:\n" + found.String()
		case verdict != "reached" && isSound && !end.cautious:
			return "a proof was lost:\n" + found.String()
		}
	}
	shown := end.table.Select(end.measure)
	text := strings.Join(strings.Fields(shown.Frame().Caption()+" "+shown.String()), " ")
	for input, words := range map[string]string{"a": s.onlyA, "b": s.onlyB} {
		switch isLeft, isNamed := slices.Contains(end.inputs, input), strings.Contains(text, words); {
		case words == "":
		case isLeft && !isNamed && !end.edited:
			return fmt.Sprintf("nothing says %q:\n%s", words, text)
		case !isLeft && isNamed && !end.cautious:
			return fmt.Sprintf("%q describes rows that are gone:\n%s", words, text)
		}
	}
	if end.edited && !strings.Contains(text, "data differ") {
		return "nothing says that the data were changed:\n" + text
	}
	return ""
}

// faults runs some pipelines of a scenario, and returns what is wrong with each that fails.
func (s scenario) faults(pipelines int, steps []step) (faults []string, counts map[string]int) {
	first, counts := s.start(), map[string]int{}
	for seed := range uint64(pipelines) {
		end, names := first.run(rand.New(rand.NewPCG(seed, 1)), steps)
		if fault := s.check(end, counts); fault != "" {
			faults = append(faults, fmt.Sprintf("seed %d, %q: %s", seed, names, fault))
		}
	}
	return faults, counts
}

func prepare(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("FENCE_CACHE", "off")
	if err := os.WriteFile("short.csv", []byte("pause_ms\n"+strings.Repeat("10\n20\n30\n", 20)), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestNoPipelineStrengthensAClaimOrDescribesRowsThatAreGone(t *testing.T) {
	prepare(t)
	pipelines := 200
	if testenv.Long() {
		pipelines = 3000
	} else if testenv.Short() {
		pipelines = 20
	}
	for _, s := range scenarios {
		t.Run(s.name, func(t *testing.T) {
			faults, counts := s.faults(pipelines, steps)
			if faults != nil {
				t.Errorf("%d of %d pipelines fail; the first: %s", len(faults), pipelines, faults[0])
			}
			if counts["reached"] < pipelines/10 || !s.aIsSound && counts["undecided"] < pipelines/10 {
				t.Errorf("the pipelines test too little: %v", counts)
			}
		})
	}
}
