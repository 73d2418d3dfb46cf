package answer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/internal/testenv"
)

func judge(q Question, given, right string) string {
	got, want, err := q.Compare(given, right)
	switch {
	case err != nil:
		return "unclear"
	case slices.Equal(got, want):
		return "right"
	}
	return "wrong"
}

func ask(kind Kind, text, names string) Question { return Question{kind, text, strings.Fields(names)} }

// spellings has, for each question, its answer and texts that are right, wrong and unclear, separated by " | ".
var spellings = []struct {
	question                      Question
	answer, right, wrong, unclear string
}{
	{ask(Sequence, "order of entry", "P1 P2 P3 P4 P13"), "P2, P1, P13",
		"p2 p1 p13 | [P2,P1,P13] | 2, 1, 13 | P2 -> P1 → P13 | P2 < P1 < P13 | P2, then P1 and finally P13. | " +
			`P₂;P₁;P₁₃ | "P2", "P1", "P13" | - P2 - P1 - P13 | process 2, process 1, process 13 | P2P1P13 | ` +
			"P2 (7), P1 (18), P13 (19) | (7, P2), (18, P1), (19, P13) | P2:7, P1:18, P13:19 | P2, 1, 13 | " +
			"first P2, second P1, third P13 | P2 first, P1 second, P13 last | the order is P2 P1 P13 | " +
			"P2, P1, P13 because 7 < 18 | P2 > P1 > P13 | $P_{2} \\to P_1 \\to P_{13}$ | Ｐ２，Ｐ１，Ｐ１３",
		"P1, P2, P13 | P2, P1 | P2, P1, P13, P4 | P2, P1, P1, P3 | none | P1 (18), P2 (7), P13 (19) | P13, P1, P2",
		"P2 after P1 | not P2 | P2 or P1 | T2, T1 | P13 <- P1 <- P2 | P13 > P1 > P2 | 2113 | P2, P1, P5 | " +
			"P1 second, P2 first | P13 last, P2, P1 | P2 1 P1 2 P13 3 | P2, P1, P13? | P2, ... | " +
			"P2, P1, P13 (not sure) | P2, P1, P13 (wrong, should be P1 P2 P13) | P2, P1, P13 (P13 P1 P2) | " +
			"P2, P1, P13 because I guessed"},
	{ask(Sequence, "order of commits", "T1 T2 T3"), "T2, T1, T3",
		"c2 c1 c3 | t2->t1->t3 | 213 | 1) T2 2) T1 3) T3 | 1. T2 2. T1 3. T3 | (1) T2 (2) T1 (3) T3 | " +
			"1) 2 2) 1 3) 3 | 1.T2, 2.T1, 3.T3 | 1st T2, 2nd T1, 3rd T3 | 2. 1. 3. | " +
			"T2-T1-T3 | T2 (w2(x)), T1 (r1(y)), T3 | " +
			"T2 (1), T1 (2), T3 (3) | T2 (first), T1 (2nd), T3 (last) | T2 at 7, T1 at 9, T3 at 12 | " +
			"T2, T1, T3 in that order | 1: T2 (2), 2: T1 (7), 3: T3 (9)",
		"123 | 1. 2. 3. | 1) T1 2) T2 3) T3",
		"P2, P1 | T213 | 214 | 2) T1 1) T2 3) T3 | 1) T2 3) T1 2) T3 | 2.1.3 | T1 (2), T2 (1), T3 (3) | " +
			"T1: 2, T2: 1, T3: 3 | T1 (2nd), T2 (1st), T3 | T3, T1, T2 (reversed) | 1, T2, 2, T1, 3, T3"},
	{ask(Set, "P2 defers its reply to", "P1 P2 P3"), "P1, P3",
		"P3, P1 | {1, 3} | P1 & P3 | P1 and P3 | P1, P1, P3 | (P1) (P3) | P2 defers to P1 and P3 | - P1 - P3 | [P1, P3",
		"P1 | P1, P2, P3 | nobody | P1 (it is younger)",
		"all but P2 | P1 (P3) | P1 (and P3) | P1 (P3 too) | 1 (3) | P1-P3 | P1 to P3 | P1, P3 (maybe) | P1/P3 | " +
			"P1 (later P3) | P1, because P3 too | P1 (yes), P2 (no), P3 (yes) | P1: 1, P3: 1, P2: 0 | " +
			"P1, P3 (no) | P1, P3 (n) | P1, P3 (✗) | P1 (+), P2 (-), P3 (+) | P1 (younger), P2 (older), P3 (younger)"},
	{ask(Set, "left out", "P1 P2"), "none",
		"None. | nobody | no one | [] | {} | - | – | ∅ | 0 | no processes | N/A | (none) | none (all are close)",
		"P1 | P1 is left out", "unknown | no ideas | none (P1) | none (P1 is close) | none?"},
	{ask(Set, "P3 holds back", "m1 m2 m3"), "m3",
		"M_3 | 3 | m3 [1,1,0] | m3=[1,1,0] | m3 (waits for m1) | P3 holds back m3 | only m3 | m3 only | m3 <1,1,0>",
		"m1 [1,0,0]", "a | m3, 1, 2, 1 | [1,2,1]"},
	{ask(Set, "operations that wait", "w2(x) r2(x) r1(y) c1"), "w2(x), r1(y)",
		"r1(y) w2(x) | W2[X]; R1[Y] | w2x, r1y | w₂(x) and r₁(y) | write2(x), read 1 (y) | T2:W(x), T1 reads y | " +
			"write(T2, x), read(y, T1) | w(x) by T2, T1's read of y | w2(x) (for T1), r1(y) | write 2 (x), r1(y)",
		"w2(x) | r2(x), r1(y) | none | c1", "T2 | w(x) | 1 | w3(x)"},
	{ask(Amounts, "recorded in the channel from P3 to P1", ""), "10, 5",
		"$5, $10 | 5 + 10 | [10 5] | 10 + 5 = 15 | 15 = 10 + 5 | 10 (first), 5", "15 | empty | 10, 10, 5",
		"some | 10 + 5 = 16 | 15 (10 + 5) | 10.5 | 2 x 5 | 10 (x2), 5 | 10, 5 (twice) | -10, 5 | 10, -5"},
	{ask(Number, "requests and replies sent in all", ""), "12",
		"12 messages | 2*(3-1)*3 = 12 | twelve | '12' | 12.0 | $12 | 012 | 12 = 6+6 | 6+6 | 3 x 4 | 3·2(3-1) | " +
			"12 (6 requests, 6 replies) | 6 requests + 6 replies | 12 (6+6) | 12 in all | total: 12 | " +
			"max(3, 11) + 1 | " +
			"6(n-1) = 12 | 12 = 6(n-1) | 12, because each asks twice | 12 = 6 * (n-1) | 6+6 = 12 (all of them)",
		"13 | 120 | 6+7 | 6+7 = 13 | 13 (all of them)",
		"12 or 13 | 12.5 | -12 | 12 (13) | 12 (or 13) | 12 = 6+7 | 12 = 13 | 12-13 | 12/13 | 1/0 | not 6+6 = 12 | " +
			"n != 12 | >12 | 12(6+6) | 12? | 6+6 = 13 I guess | 12 13 | 12k | 6+6 = 13 | 3*5 = 12 | " +
			"6 (+6 replies) | 6 (x2) | 6 (and 6 replies) | 12 (no, 13) | 12 (each) | 12 (it is 13) | " +
			"12 (I guess 24) | 12 (13 in the figure)"},
	{ask(Number, "sample that the client uses", ""), "2", "2nd | sample 2 | #2 | the second sample | 2 (28 ms)", "3",
		"the shortest"},
	{ask(Number, "timestamp of P2's request", "P2"), "4", "4.2 | (4, P2) | <4,2> | P2:4 | 4 (P2) | 4/2 | 4.0 | ts = 4",
		"5.2 | (2, P2)", "4.3 | (4, P1) | (2, 4) | 4/1 | 4₂ | P1 = 4"},
	{ask(Vector, "vector of a", "P1 P2 P3"), "[1,1,0]",
		"a = [1,1,0] | V(a) = [1,1,0] | V_a = [1,1,0] | V = [1,1,0] | VC = [1,1,0] | P1=1 P2=1 P3=0",
		"a = [1,0,0]", "b = [1,1,0] | V(b) = [1,1,0] | V_b = [1,1,0] | b: [1,1,0]"},
	{ask(Vector, "vector of m3", "P1 P2 P3"), "[2,1,0]",
		"(2, 1, 0) | <2 1 0> | 2;1;0 | 210 | V(m3) = [2,1,0] | ⟨2,1,0⟩ | m3 [2,1,0] | {P2: 1, P1: 2, P3: 0} | " +
			"P1=2 P2=1 P3=0 | [2,1,0] (from P1) | max([2,0,0], [0,1,0]) = [2,1,0] | [2,1,0] = max([2,0,0],[0,1,0])",
		"[2,0,1]", "[2,1] | [2,1,0,0] | [2,1,0] ([2,1,1]) | m2 = [2,1,0] | P1: 2, 1, 0 | [2,1,0] or [2,1,1]"},
	{ask(SignedMinutes, "correction of P2", ""), "−5min",
		"-5 | - 5 min | –5 minutes | -0:05 | -300 s | 5 min back | back by 5 minutes | 3 - 8 = -5 | 9:03 - 9:08 | " +
			"minus 5 | 5 min (back) | P2: -5 | -5 (it is fast) | -5 = 3 - 8",
		"5 | +5min | -5s | 5 min forward", "±5 | five | 5 (too fast) | 3-8"},
	{ask(SignedMinutes, "", ""), "+60min", "60 | 1h | +1:00 | 1 hour", "-60", "an hour"},
	{ask(SignedMillis, "offset", ""), "+250ms",
		"250 | 0.25 s | 0,25s | 0,250 s | +250 msec | 250,0 ms | (300 + 200)/2 ms | 250 ms = 0.25 s | +250 (0.25 s)",
		"-250 | 250 s | 0.5", "0.25 | 250 (each way) | +250 (in s) | +250 (min) | fast | +0.25 (s) | (0.3 + 0.2)/2 s"},
	{ask(Bound, "", ""), "±4ms",
		"4 | +/- 4 ms | +-4ms | ± 0.004 s | ±(20/2 - 6) | 20/2 - 6 = ±4", "8 | -4", "4 to 8 | 4-8 ms"},
	{ask(TimeOfDay, "", ""), "7:11:23.440",
		"07:11:23.440 | 7:11:23,44 | 7.11.23.440 | 7:11:23:440 | 7:11:23.440 am | 7:11:23.400 + 80/2 ms | " +
			"7:11:23.440 = 7:11:23.400 + 40ms",
		"7:11:23.044 | 7:11:23", "23.440 s | 400 + 40"},
	{ask(TimeOfDay, "average", ""), "9:05", "09:05 | 9.05 | 9h05 | 9:05:00 | 9:05 a.m. | the average is 9:05", "9:50",
		"9:05 pm | 9:05 (pm) | 9:00 + 5 | 8:65"},
	{ask(Relation, "order of a and f", "a f"), "a -> f",
		"a→f | a < f | A before F | a happened before f | f after a | before | -> | f <- a | a -> c -> f | " +
			"a -> f (via m1) | a, then f",
		"f -> a | after | concurrent | a happens after f", "a -> g | a | a -> f (f -> a) | a -> c -> g | a -/-> f"},
	{ask(Relation, "order of a and f", "a f"), "concurrent",
		"a || f | f∥a | || | a and f are concurrent | Parallel | a is concurrent with f | concurrent (a || f)",
		"a -> f", "not concurrent | c || f | a || a | a and g are concurrent"},
}

func TestSpellings(t *testing.T) {
	for _, c := range spellings {
		for want, texts := range map[string]string{"right": c.right, "wrong": c.wrong, "unclear": c.unclear} {
			for text := range strings.SplitSeq(texts, " | ") {
				if got := judge(c.question, text, c.answer); got != want {
					items, err := c.question.Read(text)
					t.Errorf("%q for %q is %s, want %s (read as %q, %v)", text, c.answer, got, want, items, err)
				}
			}
		}
	}
}

func oneOf(r *rand.Rand, choices ...string) string { return choices[r.IntN(len(choices))] }

// spellList writes a list of ids in a random combination of styles.
func spellList(r *rand.Rand, ids []int) string {
	position := oneOf(r, "", "", "%d) ", "%d. ", "(%d) ", "%d: ")
	name := oneOf(r, "P%d", "p %d", "P_%d", "process P%d")
	annotation := oneOf(r, "", "", " (ts %d)", " [%d,0,1]", "(%d)")
	if position == "(%d) " {
		annotation = ""
	}
	var entries []string
	for i, id := range ids {
		entry := fmt.Sprintf(name, id)
		if position != "" {
			entry = fmt.Sprintf(position, i+1) + entry
		}
		if annotation != "" {
			entry += fmt.Sprintf(annotation, 4+r.IntN(20))
		}
		entries = append(entries, entry)
	}
	return fmt.Sprintf(oneOf(r, "%s", "[%s]", "{%s}", "%s.", "the answer is %s", "%s because of the clocks"),
		strings.Join(entries, oneOf(r, ", ", " ", "; ", " -> ", " and ", ", then ")))
}

// The verdict on a list depends on its items and not on their spelling, and a doubt makes any answer unclear.
func TestListsAreJudgedByTheirItems(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(1, 2))
	draw := func() []int { return r.Perm(4)[:1+r.IntN(3)] }
	for range 3000 {
		q := ask([]Kind{Sequence, Set}[r.IntN(2)], "", "P0 P1 P2 P3")
		given, right := draw(), draw()
		text, key := spellList(r, given), spellList(r, right)
		if q.Kind == Set {
			slices.Sort(given)
			slices.Sort(right)
		}
		want := "wrong"
		if slices.Equal(given, right) {
			want = "right"
		}
		if got := judge(q, text, key); got != want {
			t.Fatalf("%q for %q is %s, want %s", text, key, got, want)
		}
		doubted := fmt.Sprintf(oneOf(r, "not %s", "%s or P1", "%s (or P2)", "%s?", "all except %s"), text)
		if got := judge(q, doubted, key); got != "unclear" {
			t.Fatalf("%q for %q is %s, want unclear", doubted, key, got)
		}
	}
}

func TestCalculationsAreJudgedByTheirValue(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	for range 1000 {
		a, b, c := 1+r.IntN(9), 1+r.IntN(9), 1+r.IntN(9)
		value := a*(b+c) + max(b, c)
		format := oneOf(r, "%d*(%d+%d)+max(%[2]d,%[3]d)", "max(%[3]d, %[2]d) + %[1]d × (%[2]d + %[3]d)")
		sum := fmt.Sprintf(format, a, b, c)
		text := fmt.Sprintf(oneOf(r, "%[2]s", "%d = %s", "%[2]s = %[1]d", "%d (%s)", "n = %[2]s"), value, sum)
		q := ask(Number, "", "")
		if judge(q, text, fmt.Sprint(value)) != "right" || judge(q, text, fmt.Sprint(value+1)) != "wrong" {
			t.Fatalf("%q is not read as %d", text, value)
		}
	}
}

// FuzzRead checks that whatever is read has only the question's names, and is read the same in its canonical form.
func FuzzRead(f *testing.F) {
	for i, c := range spellings {
		for text := range strings.SplitSeq(c.right+" | "+c.unclear, " | ") {
			f.Add(uint8(i), text)
		}
	}
	f.Fuzz(func(t *testing.T, which uint8, text string) {
		q := spellings[int(which)%len(spellings)].question
		items, err := q.Read(text)
		if err != nil || len(items) == 0 || q.Kind == TimeOfDay || slices.Equal(items, []string{"0"}) {
			return
		}
		isUnknown := func(item string) bool { return !slices.Contains(q.Names, item) }
		if (q.Kind == Sequence || q.Kind == Set) && slices.ContainsFunc(items, isUnknown) {
			t.Fatalf("%q is read as %q", text, items)
		}
		canonical := strings.Join(items, ", ")
		if again, err := q.Read(canonical); len(canonical) <= maxLength && (err != nil || !slices.Equal(again, items)) {
			t.Fatalf("%q is read as %q, and that as %q, %v", text, items, again, err)
		}
	})
}
