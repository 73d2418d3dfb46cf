package sim

import "testing"

// TestStatesAgainstAMap keeps digests of which many begin at the same slot.
func TestStatesAgainstAMap(t *testing.T) {
	var s states
	plain := map[digest]int32{}
	for i := range uint64(20_000) {
		is := digest{scramble(i/3) % 5_000, scramble(i) % 7}
		v := s.find(is)
		if first, known := plain[is]; (v != nil) != known || known && v.first != first {
			t.Fatalf("digest %v: got %v, want %d, %t", is, v, first, known)
		}
		if v == nil && is != (digest{}) {
			s.add(is).first = int32(i)
			plain[is] = int32(i)
		}
	}
	if int(s.n) != len(plain) || s.n < 5_000 {
		t.Errorf("%d states, want %d, and 5,000 at least", s.n, len(plain))
	}
}
