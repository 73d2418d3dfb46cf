package marginwindow

import (
	"testing"
	"time"

	"fence/fencekit"
)

func TestFindDoesNotCallOnHorizonFromItsWorkers(t *testing.T) {
	e := fencekit.New()
	e.Trials, e.Workers = 200, 4
	e.OnHorizon = func(fencekit.HorizonCheck) { t.Error("Find called OnHorizon") }
	if w, err := Find(t.Context(), e, 2*time.Second); err != nil || w == nil || !w.HasDamage() {
		t.Errorf("got the window %v and the error %v, want one with damage", w, err)
	}
}
