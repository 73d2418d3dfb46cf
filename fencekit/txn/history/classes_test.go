package history

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

func classesOf(schedule string) string {
	var outcomes []string
	for _, v := range Of(frame.Must(Parse(schedule))).classes() {
		outcomes = append(outcomes, v.Outcome.String())
	}
	return strings.Join(outcomes, " ")
}

func TestStrictAndTwoPhaseOnTheExamplesOfBooks(t *testing.T) {
	for _, c := range [][2]string{
		// Bernstein, Hadzilacos and Goodman, section 2.4: H9 avoids cascading aborts, and only H10 is strict.
		{"w1[x] w1[y] r2[u] w2[x] w1[z] c1 r2[y] w2[y] c2", "Violated OK"},
		{"w1[x] w1[y] r2[u] w1[z] c1 w2[x] r2[y] w2[y] c2", "OK OK"},
		// Weikum and Vossen, section 4.3: serialisable, and not of two-phase locking.
		{"w1(x) r2(x) c2 r3(y) c3 w1(y) c1", "Violated Violated"},
		{"r1(A) w2(A) w1(A) w3(A)", "Unknown Violated"},
		{"w1(x) r2(x) w1(y)", "Violated OK"},
		{"w1(x) a1 w2(x) c2", "OK OK"},
		{"l1(x) r1(x) u1(x) l1(y) w1(y) u1(y) c1", "OK Violated"},
		{"l1(x) r1(x) l1(y) u1(x) w1(y) u1(y) c1", "OK OK"},
		{"w1(x) r2(x@0) c1 c2", ""},
	} {
		if got := classesOf(c[0]); got != c[1] {
			t.Errorf("%s: strict and two-phase are %q; want %q", c[0], got, c[1])
		}
	}
}

// scheduled is a read (mode 1) or a write (mode 2), or with mode 0 the end of a transaction.
type scheduled struct{ txn, item, mode int }

// locking is a state of a search that tries every way to lock and unlock.
type locking struct {
	done      int
	held      [3][2]int
	shrinking [3]bool
}

func (s locking) finishes(ops []scheduled, seen map[locking]bool) bool {
	if s.done == len(ops) || seen[s] {
		return s.done == len(ops)
	}
	seen[s] = true
	var moves []locking
	if op, next := ops[s.done], s; s.held[op.txn][op.item] >= op.mode {
		next.done++
		moves = append(moves, next)
	}
	for k := range 6 {
		txn, item, next := k/2, k%2, s
		others := max(s.held[(txn+1)%3][item], s.held[(txn+2)%3][item])
		if next.held[txn][item]++; !s.shrinking[txn] && next.held[txn][item]+others <= 2 {
			moves = append(moves, next)
		}
		next.held[txn][item], next.shrinking[txn] = 0, true
		moves = append(moves, next)
	}
	return slices.ContainsFunc(moves, func(next locking) bool { return next.finishes(ops, seen) })
}

func isStrict(ops []scheduled) bool {
	for i, write := range ops {
		for _, later := range ops[i+1:] {
			if later.txn == write.txn && later.mode == 0 {
				break
			}
			if write.mode == 2 && later.mode > 0 && later.txn != write.txn && later.item == write.item {
				return false
			}
		}
	}
	return true
}

func TestStrictAndTwoPhaseAgreeWithASearch(t *testing.T) {
	testenv.Slow(t)
	random, met := dist.NewStream(1, "schedules"), map[string]bool{}
	outcome := map[bool]audit.Outcome{true: audit.OK, false: audit.Violated}
	for range 300 {
		var ops []scheduled
		text := "r4(z) c4 " // so that a missing commit means that the transaction is open
		for range 8 {
			op := scheduled{int(random.Uint64n(3)), int(random.Uint64n(2)), int(random.Uint64n(5)+1) / 2}
			if slices.ContainsFunc(ops, func(o scheduled) bool { return o.txn == op.txn && o.mode == 0 }) {
				continue
			}
			ops = append(ops, op)
			text += fmt.Sprintf([]string{"c%[1]d ", "r%d(%c) ", "w%d(%c) "}[op.mode], op.txn+1, 'x'+op.item)
		}
		want := fmt.Sprint(outcome[isStrict(ops)], " ", outcome[locking{}.finishes(ops, map[locking]bool{})])
		if met[want] = true; classesOf(text) != want {
			t.Errorf("%s: strict and two-phase are %q; want %q", text, classesOf(text), want)
		}
	}
	if len(met) != 4 {
		t.Errorf("the schedules meet only %v", met)
	}
}
