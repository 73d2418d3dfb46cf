package lazyregexp

import (
	"slices"
	"sync"
	"testing"
)

func TestAPatternIsCompiledOnFirstUse(t *testing.T) {
	inTest = false
	defer func() { inTest = true }()
	r := New(`(\d+)-(\d+)`)
	if r.String() != `(\d+)-(\d+)` || r.compiled != nil {
		t.Fatalf("before its first use: got %q, compiled to %v", r.String(), r.compiled)
	}
	var group sync.WaitGroup
	for range 4 {
		group.Go(func() {
			if got, want := r.FindStringSubmatch("a 1-22"), []string{"1-22", "1", "22"}; !slices.Equal(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
	group.Wait()
}

func TestAWrongPatternPanicsAtOnceInATest(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("New accepted an unclosed group")
		}
	}()
	New("(")
}
