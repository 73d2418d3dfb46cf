package history

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/internal/testenv"
)

// The oracle of this file knows nothing of conflicts or versions. It runs every serial order on the values.

type access struct {
	f     string
	key   int
	value string // a list has a blank before each element
}

type request struct {
	steps    []access
	from, to int
	answer   string
}

// world is a kind of store and workload.
type world struct {
	txns, keys, overlap     int
	lists, seeded, repeated bool
	stale                   float64 // the share of reads that return any earlier value
}

func (s access) after(value string) string {
	if s.f == "append" {
		return value + s.value
	}
	return s.value
}

func (w world) requests(seed uint64) (all []request) {
	r, written := rand.New(rand.NewPCG(seed, 2)), 0
	state, past := make([]string, w.keys), make([][]string, w.keys)
	for key := range state {
		if w.seeded {
			state[key] = " 0"
		}
		past[key] = []string{"", state[key], state[key]}
	}
	for t := range w.txns {
		q, own := request{from: 2 * (t - r.IntN(w.overlap)), to: 2*(t+r.IntN(w.overlap)) + 1, answer: "ok"}, slices.Clone(state)
		for range 1 + r.IntN(4) {
			s := access{f: "r", key: r.IntN(w.keys)}
			if s.value = own[s.key]; r.IntN(2) == 0 {
				if written++; w.repeated {
					written = 1 + r.IntN(3)
				}
				if s.f, s.value = "w", fmt.Sprint(" ", written); w.lists {
					s.f = "append"
				}
				if r.Float64() < w.stale/4 {
					own[s.key] = past[s.key][r.IntN(len(past[s.key]))]
				}
				own[s.key] = s.after(own[s.key])
				past[s.key] = append(past[s.key], own[s.key])
			} else if r.Float64() < w.stale {
				s.value = past[s.key][r.IntN(len(past[s.key]))]
			}
			q.steps = append(q.steps, s)
		}
		fate := r.IntN(20)
		if fate < 3 {
			q.answer = []string{"fail", "info", "info"}[fate]
		}
		if fate >= 2 {
			state = own
		}
		all = append(all, q)
	}
	return all
}

func (w world) edn(all []request) string {
	moments := make([]string, 2*w.txns+4*w.overlap)
	for process, q := range all {
		steps := ""
		for _, s := range q.steps {
			if s.value == "" {
				s.value = "nil"
			} else if w.lists && s.f == "r" {
				s.value = "[" + s.value + "]"
			}
			steps += fmt.Sprintf("[:%s %d %s]", s.f, s.key, s.value)
		}
		for at, kind := range map[int]string{q.from: "invoke", q.to: q.answer} {
			moments[at+2*w.overlap] += fmt.Sprintf("{:type :%s :process %d :value [%s]}\n", kind, process, steps)
		}
	}
	return strings.Join(moments, "")
}

// runs reports whether the requests can run one after the other from a state. Those without an answer may be left out.
func runs(left []request, state [2]string, inTime bool) bool {
	for k, q := range left {
		next, fits := state, q.answer != "fail"
		for _, s := range q.steps {
			if s.f != "r" {
				next[s.key] = s.after(next[s.key])
			} else if q.answer == "ok" && next[s.key] != s.value {
				fits = false
			}
		}
		early := slices.ContainsFunc(left, func(other request) bool { return inTime && other.answer == "ok" && other.to < q.from })
		if fits && !early && runs(slices.Concat(left[:k], left[k+1:]), next, inTime) {
			return true
		}
	}
	return !slices.ContainsFunc(left, func(q request) bool { return q.answer == "ok" })
}

func TestObservedHistoriesAgainstEverySerialRun(t *testing.T) {
	testenv.Slow(t)
	for _, w := range []world{{}, {lists: true}, {seeded: true}, {lists: true, seeded: true}, {repeated: true}} {
		seen := map[[2]audit.Outcome]int{}
		for seed := range uint64(1500) {
			w.txns, w.keys, w.overlap, w.stale = 3+int(seed%7), 2, 1+int(seed%3), 0.2
			all := w.requests(seed)
			c := Of(logOf(t, w.edn(all))).Conflicts()
			got, _ := c.verdicts()
			seen[[2]audit.Outcome{got[0].Outcome, got[4].Outcome}]++
			unanswered := slices.ContainsFunc(all, func(q request) bool { return q.answer == "info" })
			for k, inTime := range map[int]bool{0: false, 1: false, 4: true} {
				holds := runs(all, [2]string{}, inTime)
				may := holds || w.seeded && slices.ContainsFunc([][2]string{{" 0", " 0"}, {"", " 0"}, {" 0", ""}},
					func(initial [2]string) bool { return runs(all, initial, inTime) })
				open := may && !holds || w.repeated && (may || unanswered) || len(c.Order) == 0 && may
				if !map[audit.Outcome]bool{audit.OK: holds, audit.Violated: !may, audit.Unknown: open}[got[k].Outcome] {
					t.Fatalf("%+v, seed %d: got %v; it holds: %v, it may: %v\n%s", w, seed, got[k], holds, may, w.edn(all))
				}
			}
		}
		if len(seen) < 3 {
			t.Errorf("%+v: the histories do not separate the verdicts: %v", w, seen)
		}
	}
}

// Naming a version by its value must give what naming it by its writer gives. The order of the commits decides recoverability.
func TestValuesNameVersions(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 3))
		byValue, byWriter := "r9(x=0) r9(y=0) c9 ", "r9(x) r9(y) c9 "
		writers, commits, recoverable := [2][]int{{0}, {0}}, r.Perm(4), true
		for range 8 {
			txn, key := 1+r.IntN(4), r.IntN(2)
			if item, from := "xy"[key], writers[key][r.IntN(len(writers[key]))]; slices.Contains(writers[key], txn) {
				continue
			} else if r.IntN(2) == 0 {
				write := fmt.Sprintf("w%d(%c=%[1]d) ", txn, item)
				byValue, byWriter, writers[key] = byValue+write, byWriter+write, append(writers[key], txn)
			} else {
				byValue, byWriter = byValue+fmt.Sprintf("r%d(%c=%d) ", txn, item, from), byWriter+fmt.Sprintf("r%d(%c@%d) ", txn, item, from)
				recoverable = recoverable && slices.Index(commits, from-1) < slices.Index(commits, txn-1)
			}
		}
		ends := fmt.Sprintf("c%d c%d c%d c%d", commits[0]+1, commits[1]+1, commits[2]+1, commits[3]+1)
		got, want := initials(t, byValue+ends), initials(t, byWriter+ends)
		if got != want || strings.Contains(got, "U") || (got[5] == 'O') != recoverable {
			t.Fatalf("%s: got %s, want %s; recoverable: %v", byValue+ends, got, want, recoverable)
		}
	}
}

func initials(t *testing.T, text string) (got string) {
	all, _ := Of(logOf(t, text)).Conflicts().verdicts()
	for _, v := range all {
		got += v.Outcome.String()[:1]
	}
	return got
}

func TestLongHistoriesOfRegistersAreDecided(t *testing.T) {
	testenv.Slow(t)
	for _, keys := range []int{3, 20, 200} {
		w := world{txns: 3000, keys: keys, overlap: 5}
		all := w.requests(1)
		if got := initials(t, w.edn(all)); got[0] != 'O' || got[4] != 'O' {
			t.Errorf("%d keys: got %s", keys, got)
		}
		for k, steps := range [][]access{{{"w", 0, "-1"}, {"w", 1, "-1"}}, {{"w", 0, "-2"}, {"w", 1, "-2"}}, {{"r", 0, "-1"}, {"r", 1, "-2"}}} {
			all = append(all, request{steps, 5000 + 2*k, 5001 + 2*k, "ok"})
		}
		if got := initials(t, w.edn(all)); got[0] != 'V' {
			t.Errorf("%d keys, with a read of half a transaction: got %s", keys, got)
		}
	}
}

func BenchmarkObserved(b *testing.B) {
	for name, w := range map[string]world{"registers": {keys: 100}, "lists": {keys: 5000, lists: true}} {
		b.Run(name, func(b *testing.B) {
			w.txns, w.overlap = 50_000, 5
			text := w.edn(w.requests(1))
			for b.Loop() {
				Of(logOf(b, text)).Conflicts().verdicts()
			}
		})
	}
}
