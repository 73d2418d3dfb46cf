//go:build unix

package runner

import (
	"encoding/json"
	"flag"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"strings"

	"fence/cmd/fence-kernel/internal/chain"
	"fence/cmd/fence-kernel/internal/store"
	"fence/cmd/fence-kernel/keep"
	"fence/fencekit/nb"
	"fence/fencekit/picker"
	"fence/fencekit/scenario"
	"fence/internal/notebook/cellserver"
)

var (
	program chain.Program
	symbols map[string]any
	globals = map[string]reflect.Value{} // only the first steps of program.Init add to it
)

// Main runs the chain of the kernel's running cell. The keys of linked are import paths with a dot and a name. Its
// values are functions, pointers to variables, and nil pointers to types.
func Main(linked map[string]any) {
	text, err := os.ReadFile(filepath.Join(filepath.Dir(os.Getenv(cellserver.KernelEnv)), store.ChainFile))
	keep.Check(err)
	keep.Check(json.Unmarshal(text, &program))
	module := strings.TrimSuffix(reflect.TypeFor[frame]().PkgPath(), "cmd/fence-kernel/runner")
	symbols = linked
	maps.Copy(symbols, map[string]any{
		"flag.Parse":                             flag.Parse,
		module + "cmd/fence-kernel/keep.Declare": keep.DeclareAny,
		module + "fencekit/nb.Must":              must,
		module + "fencekit/picker.Vary":          vary,
	})
	(&frame{variables: globals}).run(program.Init)
}

// must is [nb.Must] for any type. That function only asks whether its value is zero.
func must(v reflect.Value, err error) reflect.Value {
	nb.Must(!v.IsZero(), err)
	return v
}

// vary is [picker.Vary] for both of its types.
func vary(run any, args ...string) {
	if simulation, ok := run.(picker.Simulation); ok {
		picker.Vary(simulation, args...)
	} else {
		picker.Vary(run.(*scenario.Run), args...)
	}
}

// frame is a call of one of the chain's functions.
type frame struct {
	variables map[string]reflect.Value
}

// function returns one of the chain's functions as a func value.
func function(name string) reflect.Value {
	fn := program.Funcs[name]
	t := typeOf(fn.Type)
	return reflect.MakeFunc(t, func(args []reflect.Value) (results []reflect.Value) {
		f := &frame{variables: map[string]reflect.Value{}}
		caller := keep.SwapPlace("")
		for i, param := range fn.Params {
			f.variables[param] = copyOf(args[i])
		}
		f.run(fn.Steps)
		for i, result := range fn.Results {
			results = append(results, as(t.Out(i), f.value(result)))
		}
		keep.SwapPlace(caller) // not deferred, since a panic is reported at its own place
		return results
	})
}

func (f *frame) run(steps []chain.Step) {
	for _, step := range steps {
		args := f.values(step.Args)
		keep.SwapPlace(step.Place)
		switch step.Action {
		case chain.Call, chain.CallSlice:
			for i, result := range call(args[0], args[1:], step.Action == chain.CallSlice) {
				f.variables[step.Names[i]] = result
			}
		case chain.Define:
			f.variables[step.Names[0]] = copyOf(args[0])
		case chain.Assign:
			args[0].Set(as(args[0].Type(), args[1]))
		}
	}
}

// call calls a function. One that replaces a generic function has reflect.Value in place of its type parameter.
func call(fn reflect.Value, args []reflect.Value, hasSlice bool) []reflect.Value {
	t, generic := fn.Type(), reflect.TypeFor[reflect.Value]()
	do := fn.Call
	if t.IsVariadic() {
		do = fn.CallSlice // Call would pass an empty slice where Go passes nil
	}
	if last := t.NumIn() - 1; t.IsVariadic() && !hasSlice {
		rest := reflect.Zero(t.In(last))
		if len(args) > last {
			rest = sliceOf(t.In(last), args[last:])
		}
		args = append(args[:last], rest)
	}
	for i, arg := range args {
		if t.In(i) == generic {
			arg = reflect.ValueOf(copyOf(arg))
		}
		args[i] = as(t.In(i), arg)
	}
	results := do(args)
	for i, result := range results {
		if t.Out(i) == generic {
			results[i] = result.Interface().(reflect.Value)
		}
	}
	return results
}
