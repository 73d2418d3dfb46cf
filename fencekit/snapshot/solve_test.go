package snapshot

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"fence/data"
	"fence/fencekit/dist"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

func ExampleExercise_Solve() {
	x, _ := ReadExercise(bytes.NewReader(data.Exam), "exam")
	s, _ := x.Solve()
	fmt.Print(s)
	// Output:
	// The token on D→F is spurious. A process sends tokens (snapshot markers) only when it saves its state. D cannot have saved its state yet: it did not start the snapshot, and no token has reached it on C→D. The spurious token is removed.
	// There are 21 outcomes, depending on the order of arrivals. In each, the saved values and the values in transit add up to the same total, 87.
	// The table shows one outcome. It assumes that each process gets its first token by the shortest path. It also assumes that the messages on D→F and F→C arrive after the receiving process has saved its state.
	//
	// A 2  C→A={5}, E→A={2}
	// B 1  A→B={}, D→B={4,5}
	// C 12 B→C={}, F→C={9,2}
	// D 8  C→D={}
	// E 2  A→E={}, C→E={5}
	// F 18 E→F={}, D→F={3,9}
}

func TestSpeedsLeaveOneOutcome(t *testing.T) {
	s := must(must(ReadExercise(strings.NewReader(strings.Replace(string(data.Exam), "# speeds", "speeds", 1)), "exam")).Solve())
	table := s.Table(s.Outcomes[0])
	if len(s.Outcomes) != 1 || !strings.Contains(table, "C 12 B→C={}, F→C={9,2}\n") || !strings.Contains(table, "F 17 E→F={9,4}, D→F={}\n") {
		t.Error(s)
	}
}

// everyOrder plays the algorithm in every order of arrivals that the speeds allow, and returns the outcomes as text.
func everyOrder(x *Exercise) []string {
	seen, ends := map[string]bool{}, map[string]bool{}
	var play func(o Outcome, saved []bool, queues []queue)
	play = func(o Outcome, saved []bool, queues []queue) {
		key := fmt.Sprint(o, saved, queues)
		if seen[key] {
			return
		}
		seen[key] = true
		ready := x.channels(func(c int) bool { return queues[c].String() != "" })
		if ready == nil {
			ends[fmt.Sprint(o)] = true
		}
		for _, c := range ready {
			if slices.ContainsFunc(ready, func(d int) bool { return queues[d].slowness < queues[c].slowness }) {
				continue
			}
			o, saved, queues := Outcome{slices.Clone(o.Saved), slices.Clone(o.Recorded)}, slices.Clone(saved), slices.Clone(queues)
			q, e := &queues[c], x.net.Edges[c]
			switch {
			case q.token == 0 && !saved[e.To]:
				saved[e.To] = true
				for _, d := range x.channels(func(d int) bool { return x.net.Edges[d].From == e.To }) {
					queues[d].token = len(queues[d].values)
				}
			case q.token == 0:
			case !saved[e.To]:
				o.Saved[e.To] += q.values[0]
			case q.token > 0 || !saved[e.From]:
				o.Recorded[c] = append(slices.Clip(o.Recorded[c]), q.values[0])
			}
			if q.token != 0 {
				q.values = q.values[1:]
			}
			q.token = max(q.token-1, noToken)
			play(o, saved, queues)
		}
	}
	play(Outcome{x.states, make([][]int, len(x.queues))}, x.saved, x.queues)
	return slices.Sorted(maps.Keys(ends))
}

func TestSolverAgainstEveryOrder(t *testing.T) {
	testenv.Slow(t)
	several := 0
	for seed := range uint64(60) {
		x, stream := must(Generate(seed, 3+int(seed%3), false)), dist.NewStream(seed, "speeds")
		for c, e := range x.net.Edges {
			if x.queues[c].slowness = int(stream.Uint64n(1 + seed%4%3)); x.saved[e.To] {
				x.queues[c].slowness = -2 + c%2 // these decide nothing, and would multiply the orders
			}
		}
		got := slices.Sorted(slices.Values(sliceutil.Map(must(x.Solve()).Outcomes, func(o Outcome) string { return fmt.Sprint(o) })))
		if want := everyOrder(x); !slices.Equal(got, want) {
			t.Fatalf("%s\ngot  %v\nwant %v", x.YAML(), got, want)
		}
		several += min(1, len(got)-1)
	}
	if several < 20 {
		t.Errorf("only %d exercises have a race", several)
	}
}

func TestGeneratedExercisesAreValid(t *testing.T) {
	for seed := range uint64(120) {
		x := must(Generate(seed, 3+int(seed/2%6), seed%2 == 1))
		back := must(ReadExercise(strings.NewReader(x.YAML()), x.YAML()))
		if len(x.channels(x.spurious)) != int(seed%2) || must(back.Solve()).Markdown() != must(x.Solve()).Markdown() {
			t.Errorf("seed %d:\n%s", seed, x.YAML())
		}
	}
}

func TestBadExercises(t *testing.T) {
	for _, c := range [][3]string{
		{"  C->D: [2, 3]\n", "", "D cannot be reached from A"},
		{"D->F:", "D:", `line 18: "D" is not a channel`}, {"D->F:", "D->G:", `no process "G"`},
		{"[9, 3, T]", "[T, 3, T]", "line 11: B→C has two tokens"}, {"[9, 3, T]", "[9]", "B→C has no token"},
		{"C: 0", "G: 0", `line 7: running has a state for the unknown node "G"`}, {"C: 0, ", "", "C has no state"},
		{"C: 0", "B: 0", "B has two states"}, {"A->E: []", "A->E: [T]", "E has saved, but no token"},
		{"[5, 3]", "[5.5]", "whole number"},
		{"initiator: A", "initiator: C", "must be one process that has saved"}, {"F->C:", "C->A:", "listed twice"},
		{"# speeds", "fifo: false #", "chandy-lamport-unordered"}, {"# speeds: {B: fast", "speeds: {B: quick", "must be very fast, fast"},
	} {
		_, err := ReadExercise(strings.NewReader(strings.Replace(string(data.Exam), c[0], c[1], 1)), "exam")
		if err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q for %q: got %v, want %q", c[1], c[0], err, c[2])
		}
	}
}

func FuzzExercise(f *testing.F) {
	f.Add(data.Exam)
	f.Fuzz(func(t *testing.T, text []byte) {
		x, err := ReadExercise(bytes.NewReader(text), "fuzz")
		if err != nil {
			return
		}
		if s, err := x.Solve(); err == nil && slices.ContainsFunc(s.Outcomes, func(o Outcome) bool { return o.Total() != s.Outcomes[0].Total() }) {
			t.Errorf("totals differ:\n%s", s)
		}
	})
}

func TestAMessageMayHaveANameInPlaceOfANumber(t *testing.T) {
	const file = "nodes: [A, B]\ninitiator: A\nsaved: {A: 1}\nrunning: {B: 2}\n" +
		"channels: {A->B: [m1, 4, T], B->A: [3, m2]}"
	x, err := ReadExercise(strings.NewReader(file), "mine")
	if err != nil {
		t.Fatal(err)
	}
	s, err := x.Solve()
	if err != nil {
		t.Fatal(err)
	}
	got := s.Table(s.Outcomes[0])
	if got != "A 1  B→A={3,m2}\nB 6  A→B={}\n" || !strings.Contains(x.YAML(), "[m1, 4, T]") {
		t.Errorf("got\n%s\nof\n%s", got, x.YAML())
	}
}
