package audit

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func wantCounters(t *testing.T, text string, want map[string]int) {
	t.Helper()
	r, err := Of(timeline(t, text))
	if err != nil {
		t.Fatal(err)
	}
	for name, n := range want {
		if got, ok := r.Get(name); !ok || got != int64(n) {
			t.Fatalf("%s = %d, want %d, of\n%s", name, got, n, text)
		}
	}
}

func TestTiesAgainstEveryPairOfMessagesAndReplicas(t *testing.T) {
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		var text strings.Builder
		var orders [][]int
		want := 0
		for replica := range 4 {
			order := random.Perm(5)[random.IntN(3):]
			for i, m := range order {
				fmt.Fprintf(&text, "0 | seq | order | msg=m%d num=7\n0 | R%d | deliver | msg=m%[1]d\n", m, replica)
				for _, before := range order[:i] {
					for _, other := range orders {
						if at := slices.Index(other, m); at >= 0 && at < slices.Index(other, before) {
							want++
						}
					}
				}
			}
			orders = append(orders, order)
		}
		wantCounters(t, text.String(), map[string]int{"order_inversion": want})
	}
}

func TestCountsAsContextsAgainstTwoStores(t *testing.T) {
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		var text strings.Builder
		var puts [2]int
		var coarse, exact [2][]int
		for value := range 10 {
			at := random.IntN(2)
			read := random.IntN(puts[at] + 1)
			fmt.Fprintf(&text, "0 | A | put | at=n%d ctx=%d val=%d\n", at, read, value+1)
			if read == puts[at] {
				coarse[at] = nil
			}
			puts[at]++
			coarse[at] = append(coarse[at], puts[at])
			exact[at] = append(slices.DeleteFunc(exact[at], func(n int) bool { return n <= read }), puts[at])
		}
		kept, concurrent := len(coarse[0])+len(coarse[1]), len(exact[0])+len(exact[1])
		wantCounters(t, text.String(), map[string]int{"siblings_kept": kept, "truly_concurrent": concurrent, "false_sibling": kept - concurrent})
	}
}

func TestWhatACopyShowsGoesBeforeWhatItsContextsSuggest(t *testing.T) {
	const puts = "0 | A | put | at=S ctx=0 val=a\n1 | B | put | at=S ctx=0 val=b\n2 | A | put | at=S ctx=1 val=c\n"
	wantCounters(t, puts, map[string]int{"false_sibling": 1})
	wantCounters(t, puts+"3 | S | state | val=b,c\n", map[string]int{"false_sibling": 0})
}

func TestAnUnseenVersionIsDroppedRightlyOnlyWithAReason(t *testing.T) {
	const log = "0 | S | event-applied | obj=x ver=2\n1 | S | event-dropped | obj=x ver=1"
	wantCounters(t, log, map[string]int{"unique_dropped": 1})
	wantCounters(t, log+" reason=late", map[string]int{"unique_dropped": 0})
	wantCounters(t, log+" reason=below-threshold", map[string]int{"unique_dropped": 1})
}

// Beyond maxTold violations the audit forgets most of what a replica lacks.
func TestALongChainWithHolesIsCountedExactly(t *testing.T) {
	const n = 3 * maxTold
	for lost, after := range map[int]int{none: 0, n - 5: 1} {
		var text strings.Builder
		for m := 1; m <= n; m++ {
			fmt.Fprintf(&text, "0|A|create|msg=m%d deps=m%d\n", m, max(1, m-1))
		}
		// Of every ten, the first two come last, and the second of them later each time.
		for ten := 0; ten < n; ten += 10 {
			for _, m := range []int{3, 4, 5, 6, 7, 8, 9, 10, 1} {
				if ten+m != lost {
					fmt.Fprintf(&text, "%d|R|deliver|msg=m%d\n", ten*n, ten+m)
				}
			}
			fmt.Fprintf(&text, "%d|R|deliver|msg=m%d\n", ten*n+ten/10, ten+2)
		}
		fmt.Fprintf(&text, "%d|R|deliver|msg=last deps=m%d\n", n*n, n)
		wantCounters(t, text.String(), map[string]int{"causal_violation": n / 10 * 8, "max_late_ms": (n/10 - 1) * 1e6, "never_delivered": after})
	}
}

func TestAnErrorClipsALongValue(t *testing.T) {
	if _, err := Of(timeline(t, "0|A|acked|obj=x ts="+strings.Repeat("z", 5000))); err == nil || len(err.Error()) > 250 {
		t.Errorf("got %v", err)
	}
}

func TestObjectsBelongToTheirStores(t *testing.T) {
	const grants = "0|svc|grant|lock=L to=A token=1 until=10\n1|S1|applied|id=a by=A obj=x token=1\n10|svc|grant|lock=L to=B token=2 until=99\n"
	const newer = "11|S2|applied|id=b by=B obj=x token=2\n"
	for events, want := range map[string]map[string]int{
		"10|S2|applied|id=a obj=x replica=1\n" + newer:               {"diverged": 0, "unlocked_arrived": 0, "sent": 2},
		newer + "12|S1|applied|id=c by=A obj=x token=1":              {"diverged": 1, "unlocked_applied": 1, "work_destroyed": 0},
		newer + "12|S2|applied|id=a by=A obj=x token=1 replica=1":    {"diverged": 0, "unlocked_applied": 0, "work_destroyed": 1},
		newer + "12|S1|read|by=A obj=x saw=a\n13|S1|discard|id=a":    {"diverged": 1, "stale_read": 1, "acked_lost": 1},
		"11|B|applied|by=B obj=x token=2\n12|A|applied|by=A obj=x":   {"diverged": 0, "work_destroyed": 1},
		"11|G|applied|by=B obj=x store=S1\n12|S1|applied|by=A obj=x": {"diverged": 0, "work_destroyed": 1},
	} {
		wantCounters(t, grants+events, want)
		s, err := Tell(timeline(t, grants+events), 0)
		if err != nil || s.Guards[0].WorkDestroyed != int64(want["work_destroyed"]) || s.Guards[1].Effect == nil {
			t.Errorf("%s: the story has other figures: %v", events, err)
		}
	}
}

func TestAHolderThatCrashesIsNoFinding(t *testing.T) {
	r, err := Of(timeline(t, "0|svc|grant|lock=L to=A until=10\n0|A|begin|lock=L\n5|A|crash\n"+
		"10|svc|grant|lock=L to=B until=20\n10|B|begin|lock=L\n15|B|end|lock=L"))
	if err != nil || r.Found > 0 {
		t.Errorf("got %v, %v", r.Findings, err)
	}
}
