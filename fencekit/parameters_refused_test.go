package fencekit

import (
	"reflect"
	"testing"
)

// A value that was left at 0 would give wrong results, or an error that hides the first one.
func TestARefusedValueChangesNothing(t *testing.T) {
	e := New()
	if err := e.Set("margin", "lease/3"); err != nil {
		t.Fatal(err)
	}
	for _, a := range parameters {
		for _, text := range []string{"4 apples", "file(missing.csv)*2"} {
			changed, params := e, e.Params
			if changed.Set(a.Name, text) == nil || a.Set(&params, text) == nil {
				t.Errorf("%s = %q is accepted", a.Name, text)
			}
			if !reflect.DeepEqual(changed, e) || !reflect.DeepEqual(params, e.Params) {
				t.Errorf("%s = %q is refused, but changes the experiment", a.Name, text)
			}
		}
	}
}
