package picker

import (
	"fmt"

	"fence/fencekit/nb"
	"fence/fencekit/scenario"
	"fence/fencekit/trace"
	"fence/plots"
)

// Scenario runs the built-in scenario with the given name. [scenario.Shipped] lists the names.
func Scenario(name string) *scenario.Run { return nb.Must(nb.Must(scenario.Load(name)).Run()) }

// Messages returns a lane diagram of a scenario run. The stamp argument selects the label below each event:
//
//   - "clock": the reading of the process's own clock
//   - "lamport": the Lamport counter
//   - "pair": the Lamport counter and the process
//   - "vector": the vector clock
//   - "": no label
func Messages(r *scenario.Run, stamp string) *plots.Lanes {
	l := nb.Must(plots.NewLanes(r.Log))
	l.Title = r.Scenario.Title()
	var of func(e int) any
	switch o := r.Order; stamp {
	case "":
		return l
	case "clock":
		of = func(e int) any { return r.Log.Events[e].Clock }
	case "lamport":
		stamps := o.Lamport()
		of = func(e int) any { return stamps[e] }
	case "pair":
		stamps := o.Stamps()
		of = func(e int) any { return stamps[e] }
	case "vector":
		stamps := o.Vectors()
		of = func(e int) any { return stamps[e] }
	default:
		nb.Check(fmt.Errorf("picker: stamp = %q: must be clock, lamport, pair, vector or empty", stamp))
	}
	l.Values = func(e trace.Event) string {
		if !r.Order.Has(e.Seq) {
			return ""
		}
		return fmt.Sprint(of(e.Seq))
	}
	return l
}
