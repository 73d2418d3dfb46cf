package spans

import (
	"math/rand/v2"
	"testing"
)

// The oracle is Bellman and Ford without a shortcut: what still grows after many rounds has no constant.
func TestShiftsAgreeWithPlainRounds(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	for range 300 {
		all := []*shift{{}, {}, {}, {}, {}, {}}
		for range 7 {
			from := all[r.IntN(6)]
			from.out = append(from.out, constraint{all[r.IntN(6)], r.Int64N(10) - 6})
		}
		want, grew := map[*shift]int64{}, map[*shift]int{}
		for round := range 300 {
			for _, from := range all {
				for _, c := range from.out {
					if by := want[from] + c.by; by > want[c.to] {
						want[c.to], grew[c.to] = by, round
					}
				}
			}
		}
		settle(all)
		for _, s := range all {
			if s.loose != (grew[s] > 6) || !s.loose && s.by != want[s] {
				t.Fatalf("got %+v, want %d, which last grew in round %d", s, want[s], grew[s])
			}
		}
	}
}
