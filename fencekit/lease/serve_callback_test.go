package lease

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"fence/internal/testenv"
)

// A decision that compares with the margin must give the timeline of Serve, and be asked in the order of the checks.
func TestServeDecidingEqualsServe(t *testing.T) {
	testenv.Slow(t)
	var sv Server
	var got Timeline
	late, aborts := 0, 0
	for i := range 3000 {
		p := randomParams(rand.New(rand.NewPCG(uint64(i), 79)))
		p.EarlyRelease = true
		if p.Validate() != nil {
			continue
		}
		s := Draw(&p, uint64(i))
		want := Serve(s, true)
		var previous time.Duration
		sv.ServeDeciding(s, &got, func(w *Write) bool {
			if w.Check < previous || w.Check >= p.Horizon {
				t.Fatalf("set %d: a check at %v follows one at %v; the horizon is %v", i, w.Check, previous, p.Horizon)
			}
			previous = w.Check
			if w.Believed <= p.Margin {
				aborts++
			}
			return w.Believed > p.Margin
		})
		sameGrant := func(a, b Grant) bool { // nobody is asked after the horizon
			a.LetGo, b.LetGo = min(a.LetGo, p.Horizon), min(b.LetGo, p.Horizon)
			return a == b
		}
		if !slices.EqualFunc(got.Grants, want.Grants, sameGrant) || !slices.Equal(got.Writes, want.Writes) ||
			!slices.Equal(got.Late, want.Late) {
			t.Fatalf("set %d: the timelines differ", i)
		}
		late += len(got.Late)
		rest := got
		rest.Grants, rest.Writes, rest.Late = want.Grants, want.Writes, want.Late
		if !reflect.DeepEqual(&rest, want) {
			t.Fatalf("set %d: got %+v, want %+v", i, rest, want)
		}
	}
	if late == 0 || aborts == 0 {
		t.Errorf("%d late writes and %d aborts: the cases must include both", late, aborts)
	}
}
