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
}
