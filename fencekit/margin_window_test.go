package fencekit

import (
	"testing"
	"time"
)

func TestFindDoesNotCallOnHorizonFromItsWorkers(t *testing.T) {
	e := New()
	e.Trials, e.Workers = 200, 4
	e.OnHorizon = func(HorizonCheck) { t.Error("FindMarginWindow called OnHorizon") }
	if w, err := e.FindMarginWindow(t.Context(), 2*time.Second); err != nil || w == nil || !w.HasDamage() {
		t.Errorf("got the window %v and the error %v, want one with damage", w, err)
	}
}
