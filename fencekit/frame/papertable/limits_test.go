package papertable

import "testing"

func TestLimitOfAValueAboveOneKeepsNoNines(t *testing.T) {
	if got, want := (estimate{1.12, 0.999896, 1.32}).inBrackets(decimal, uneven), "1.1 [1.0, 1.3]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
