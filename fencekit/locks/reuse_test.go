package locks

import (
	"reflect"
	"testing"

	"fence/fencekit/internal/simlog"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// keepsRecycled reports whether the state of a node refers to a message that has been cleared.
func keepsRecycled(v reflect.Value) bool {
	switch v.Type() {
	case reflect.TypeFor[*request](), reflect.TypeFor[*reply]():
		return !v.IsNil() && (v.Elem().IsZero() || keepsRecycled(v.Elem()))
	case reflect.TypeFor[batch[request]](), reflect.TypeFor[outbox](), reflect.TypeFor[*world](),
		reflect.TypeFor[*options](), reflect.TypeFor[*journal]():
		return false
	}
	found := false
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		found = !v.IsNil() && keepsRecycled(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			found = found || keepsRecycled(v.Field(i))
		}
	case reflect.Slice, reflect.Array, reflect.Map:
		for _, element := range v.Seq2() {
			found = found || keepsRecycled(element)
		}
	}
	return found
}

// inspected is a process that calls inspect after each message.
type inspected struct {
	sim.Process
	inspect func()
}

func (p inspected) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	p.Process.Receive(env, from, m)
	p.inspect()
}

func TestNoNodeKeepsARecycledMessage(t *testing.T) {
	testenv.Slow(t)
	recycled := 0
	for seed := range seeds(100) {
		knobs := randomKnobs(seed)
		config, err := Family.Config("plain", setting(3, seed, knobs))
		if err != nil { // the knobs conflict
			continue
		}
		processes := make([]sim.Process, len(config.Nodes))
		inspect := func() {
			if keepsRecycled(reflect.ValueOf(processes)) {
				t.Fatalf("a node keeps a recycled message with %s", knobs)
			}
			if c, ok := processes[0].(*client); ok {
				recycled += len(c.messages.returned)
			}
		}
		for i, node := range config.Nodes {
			config.Nodes[i].New = func() sim.Process {
				processes[i] = node.New()
				if c, ok := processes[i].(*client); ok {
					c.Abridge(&simlog.Run{Now: &config.Until, Log: new(trace.Log)})
				}
				return inspected{processes[i], inspect}
			}
		}
		config.Log = false
		if _, err := sim.Run(config); err != nil {
			t.Fatal(err)
		}
	}
	if recycled == 0 || !keepsRecycled(reflect.ValueOf(&service{waiting: []entry{{request: new(request)}}})) {
		t.Error("the search cannot find a recycled message")
	}
}
