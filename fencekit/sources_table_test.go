package fencekit

import (
	"reflect"
	"slices"
	"testing"

	"fence/fencekit/lease"
)

func TestParametersOfASourceAreIdleWithoutIt(t *testing.T) {
	for _, source := range lease.Faults() {
		for _, name := range source.Parameters {
			a, err := LookupParameter(name)
			if err != nil {
				t.Errorf("source %s: add %s to parameters in parameters.go", source.Name, name)
				continue
			}
			on, off := lease.Default(), lease.Default()
			on.Sources = source.Source
			off.Sources = (1<<len(lease.Faults()) - 1) &^ source.Source
			if why, _ := a.Idle(&on); why != "" {
				t.Errorf("%s is idle with its source on: %s", name, why)
			}
			if _, by := a.Idle(&off); by != "sources" {
				t.Errorf("%s is not idle with its source off", name)
			}
		}
	}
}

func TestEveryFieldOfParamsIsAParameter(t *testing.T) {
	fields := reflect.VisibleFields(reflect.TypeFor[lease.Params]())
	fields = slices.DeleteFunc(fields, func(f reflect.StructField) bool {
		return !f.IsExported() || f.Name == "End" || f.Name == "Filed" // neither describes a run
	})
	if len(fields) != len(parameters) {
		t.Errorf("lease.Params has %d fields, but parameters in parameters.go has %d", len(fields), len(parameters))
	}
}
