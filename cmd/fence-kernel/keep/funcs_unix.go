//go:build unix

package keep

import (
	"reflect"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
)

// Go cannot list the variables that a closure has captured, so generated code makes each closure report them:
//
//	keep.Literal(func(…) { if site.Enter() { keep.Reveal("name", &a, &b) }; … })
//
// To probe a closure, describe calls it in such a way that Enter returns true. Reveal then panics with the answer, so
// the user's code does not run.

// funcNames holds the name of each function that can be stored, by the address of its code. It is "" for a literal.
var funcNames sync.Map

// Literal records that f can be probed, and returns it.
func Literal[F any](f F) F { return Named("", f) }

// Named records the name of a function that captures nothing, and returns it.
func Named[F any](name string, f F) F {
	noteFunc(name, f)
	return f
}

// Unregistered returns f, a closure of the notebook that cannot be probed, or the receiver of such a method value.
func Unregistered[F any](f F) F {
	if !hasUnregistered.Load() {
		hasUnregistered.Store(true)
	}
	return f
}

func noteFunc(name string, f any) {
	code := reflect.ValueOf(f).Pointer()
	if _, ok := funcNames.Load(code); !ok {
		funcNames.Store(code, name)
	}
}

// A Site belongs to one function of the notebook.
type Site struct {
	Names []string      // of the function, and of the top-level constants and variables in it
	epoch atomic.Uint32 // the value of watchEpoch when the names were last recorded
}

// Enter is the first call in the function. It reports whether the function is being probed, and is otherwise like
// Yield.
func (s *Site) Enter() bool {
	return (alerts.Load() != 0 || s.epoch.Load() != watchEpoch.Load()) && s.enter()
}

func (s *Site) enter() bool {
	// Other goroutines may call the same function during a probe.
	var stack [16]uintptr
	if slices.Contains(stack[:runtime.Callers(1, stack[:])], probeCaller.Load()) {
		return true
	}
	Yield()
	mu.Lock()
	defer mu.Unlock()
	for _, name := range s.Names {
		noteUse(name)
		if replay != nil && replay.versions != nil && replay.versions[name] != program.Versions[name] {
			edited = name
		}
	}
	s.epoch.Store(watchEpoch.Load())
	return false
}

// closure is the panic value of a probe.
type closure struct {
	name     string
	captures []any
}

// Reveal ends a probe.
func Reveal(name string, captures ...any) { panic(closure{name, captures}) }

// describe implements codec.Registry.Describe.
func describe(f reflect.Value) (name string, captures []any) {
	known, ok := funcNames.Load(f.Pointer())
	if !ok {
		return "", nil
	}
	if known != "" {
		return known.(string), nil
	}
	c := probe(f)
	return c.name, c.captures
}

// probeCaller is the return address of probe, which identifies the probing goroutine's stack.
var probeCaller atomic.Uintptr

func probe(f reflect.Value) (found closure) {
	var caller [1]uintptr
	runtime.Callers(2, caller[:])
	probeCaller.Store(caller[0])
	alerts.Add(1)
	defer alerts.Add(-1)
	defer func() { found = recover().(closure) }()
	arguments := make([]reflect.Value, f.Type().NumIn())
	for i := range arguments {
		arguments[i] = reflect.Zero(f.Type().In(i))
	}
	if f.Type().IsVariadic() {
		arguments = arguments[:len(arguments)-1]
	}
	f.Call(arguments)
	return found
}
