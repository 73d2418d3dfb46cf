package lesson_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// decisions has every form of comparison that a process may say, with the signs that justify its conclusion by the
// algorithm's definition. A and B are the operands, and ? is the sign.
var decisions = [][2]string{
	{"A ? B: defers …", "<"},
	{"A ? B: … first", "<"},
	{"A ? B: goes before …", "<"},
	{"A ? B: refuses …", "<"},
	{"A ? B: wants its vote back from …", "<"},
	{"A ? B: replies to …", ">"},
	{"A ? B: waits for …", ">"},
	{"A ? B, no tie-break: replies", "="},
	{"A ? B: takes it for a replay", "≤"},
	{"A ? B", ">"},
	{"stamp A ? B", ">≤"},
	{"ts A ? read ts B: aborts", "<"},
	{"ts A ? write ts B: aborts", "<"},
	{"ts A ? read ts B: accepted", "=>"},
	{"ts A ? write ts B: accepted", "=>"},
	{"ts A ? read ts B: accepted unchecked", "<"},
	{"ts A ? write ts B: accepted unchecked", "<"},
	{"ts A ? write ts B: ignored", "<"},
	{"ts A ? read ts B", "=>"},
	{"ts A ? write ts B", "=>"},
	{"ts A ? write ts B: drops its …", "<"},
	{"ts A ? write ts B, yet replaces …", "<"},
	{"ts A ? B: older than …", "<="},
	{"ts A ? B: younger than …", ">="},
	{"term A ? B: steps down", ">"},
	{"term A ? B: ignores it", "<"},
	{"term A ? B: refuses …", "<"},
	{"last term A ? B: votes for …", "<"},
	{"last term A ? B: refuses", ">"},
	{"log length A ? B: refuses", ">"},
	{"same last term, log length A ? B", "≤"},
	{"log A ? B: refuses …", "<"},
	{"…, but term A ? B: waits", "<"},
	{"A ? B: ok", ">"},
	{"A ? B: does not follow", ">"},
	{"A ? B: sends its own", "<"},
	{"A ? B: passes it on", ">"},
	{"token A ? B: refuses…", "<"},
	{"…has no fence: …token A ? B", "<"},
	{"A left ? margin B: does not write", "≤"},
	{"has seen no renewal for A ? … lease of B: takes over", "≥"},
}

// anyComparison matches words that compare. An equals sign alone also gives a value, as in "T1 = 5ms", so it counts
// only if a conclusion follows.
var anyComparison = regexp.MustCompile(` [<>≤≥] | = .*: `)

// tie matches equal timestamps, followed by the comparison of ids that decides.
var tie = regexp.MustCompile(`^(\d+) = (\d+), (\S+ [<>] .*)`)

// decisionPatterns are those of decisions, in the same order.
var decisionPatterns = func() (all []*regexp.Regexp) {
	const operand = `(\([^()]*\)|[^\s,:]+)`
	parts := strings.NewReplacer("A", operand, "B", operand, `\?`, "([<>≤≥=])", "…", ".*")
	for _, d := range decisions {
		all = append(all, regexp.MustCompile("^"+parts.Replace(regexp.QuoteMeta(d[0]))+"$"))
	}
	return all
}()

// valueOf returns the numbers by which an operand is ordered: a duration, or the numbers in 8, v2, P3 or (2,P1).
func valueOf(operand string) (numbers []int64) {
	if d, err := time.ParseDuration(strings.ReplaceAll(operand, "−", "-")); err == nil {
		return []int64{int64(d)}
	}
	for _, digits := range regexp.MustCompile(`\d+`).FindAllString(operand, -1) {
		numbers = append(numbers, frame.Must(strconv.ParseInt(digits, 10, 64)))
	}
	return numbers
}

// checkComparison returns what is wrong with some words, or "".
func checkComparison(words string) string {
	if m := tie.FindStringSubmatch(words); m != nil && m[1] == m[2] {
		words = m[3]
	}
	at := slices.IndexFunc(decisionPatterns, func(p *regexp.Regexp) bool { return p.MatchString(words) })
	if at < 0 {
		return "is not in the table of decisions"
	}
	m := decisionPatterns[at].FindStringSubmatch(words)
	a, sign, b := valueOf(m[1]), m[2], valueOf(m[3])
	trueSigns := [...]string{"<≤", "=≤≥", ">≥"}[slices.Compare(a, b)+1]
	switch {
	case a != nil && b != nil && !strings.Contains(trueSigns, sign): // names without numbers are ordered as listed
		return "is false"
	case !strings.Contains(decisions[at][1], sign):
		return "does not justify its conclusion"
	}
	return ""
}

func TestCheckComparison(t *testing.T) {
	for words, want := range map[string]string{
		"ts 4 < write ts 9: aborts": "", "ts 9 < write ts 4: aborts": "is false",
		"ts 4 = read ts 4: aborts": "does not justify its conclusion",
		"4 < 9: shrugs":            "is not in the table of decisions",
	} {
		if got := checkComparison(words); got != want {
			t.Errorf("%s: got %q, want %q", words, got, want)
		}
	}
}

// saidBy returns the words of an algorithm's lesson, and of runs with random workloads and faults.
func saidBy(t *testing.T, f *protocol.Family, a *protocol.Algorithm, seeds uint64) (said []string) {
	for _, step := range frame.Must(frame.Must(lesson.Load(f, a.Name)).Run(t.Context())).Diagram.Steps {
		said = append(said, step.Words...)
	}
	for seed := range seeds {
		c := frame.Must(f.Config(a.Name, protocol.Setting{N: 3, Seed: seed + 1}))
		c.Explain, c.MaxEvents = true, 1000
		for _, e := range frame.Must(protocol.RunConfig(t.Context(), c)).Log.Events {
			if e.Kind == trace.KindSay {
				said = append(said, e.First("text"))
			}
		}
	}
	slices.Sort(said)
	return slices.Compact(said)
}

func TestEveryComparisonIsTrueAndDecides(t *testing.T) {
	seeds := uint64(20)
	if testenv.Short() {
		seeds = 2
	}
	checked := 0
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			for _, words := range saidBy(t, f, &a, seeds) {
				if !anyComparison.MatchString(words) {
					continue
				}
				checked++
				// The flaw of timestamp-literal is that equal timestamps abort.
				isFlaw := a.Name == "timestamp-literal" && strings.Contains(words, " = read ts")
				if wrong := checkComparison(words); wrong != "" && !isFlaw {
					t.Errorf("%s/%s: %q %s", f.Name, a.Name, words, wrong)
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d comparisons were checked", checked)
	}
}

// stampOracle keeps the timestamps of items as the textbook's rules define them.
type stampOracle struct{ read, write map[string]int }

// decide returns the words that must explain an operation under basic timestamp ordering.
func (o stampOracle) decide(writes bool, ts int, item string, thomas bool) string {
	switch {
	case writes && ts < o.read[item]:
		return fmt.Sprintf("ts %d < read ts %d: aborts", ts, o.read[item])
	case writes && ts < o.write[item] && thomas:
		return fmt.Sprintf("ts %d < write ts %d: ignored", ts, o.write[item])
	case ts < o.write[item]:
		return fmt.Sprintf("ts %d < write ts %d: aborts", ts, o.write[item])
	case writes:
		latest := max(o.read[item], o.write[item])
		o.write[item] = ts
		return fmt.Sprintf(" ts %d: accepted; write ts(%s) = %d", latest, item, ts)
	}
	o.read[item] = max(o.read[item], ts)
	return fmt.Sprintf("read ts(%s) = %d", item, o.read[item])
}

func TestBasicTimestampOrderingAgreesWithItsRules(t *testing.T) {
	operation := regexp.MustCompile(`^([rw])(\d)\((.)\)$`)
	random := dist.NewStream(1, "basic schedules")
	for i := range 200 {
		var ops []string
		for range 8 {
			verb, item := "rww"[random.Uint64n(3)], "xy"[random.Uint64n(2)]
			ops = append(ops, fmt.Sprintf("%c%d(%c)", verb, 1+random.Uint64n(4), item))
		}
		algorithm := []string{"txn/timestamp-basic", "txn/timestamp-thomas"}[i%2]
		s := frame.Must(txnSolve(t, algorithm, strings.Join(ops, " "), ""))
		oracle, decided := stampOracle{map[string]int{}, map[string]int{}}, 0
		for k, step := range s.Diagram.Steps {
			sentence := s.Diagram.Sentence(k)
			if strings.Contains(sentence, ") is skipped") || strings.HasSuffix(sentence, "); is skipped") {
				decided++
			} else if m := operation.FindStringSubmatch(cmp.Or(step.Words...)); m != nil {
				decided++
				want := oracle.decide(m[1] == "w", frame.Must(strconv.Atoi(m[2])), m[3], i%2 == 1)
				if !strings.Contains(sentence, want) {
					t.Fatalf("%s: step %d must say %q:\n%s", algorithm, k+1, want, txnStory(s))
				}
			}
		}
		wrongRow := func(row []string) bool {
			return row[1] != strconv.Itoa(oracle.read[row[0]]) || row[2] != strconv.Itoa(oracle.write[row[0]])
		}
		story := txnStory(s)
		if decided != len(ops) || slices.ContainsFunc(s.Table[1:], wrongRow) || strings.Contains(story, "Anomaly") {
			t.Fatalf("%s decides %d operations, with the table %q; want %v:\n%s", algorithm, decided, s.Table, oracle,
				story)
		}
	}
}
