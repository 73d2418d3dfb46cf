package codec

import (
	"errors"
	"fmt"
	"hash/fnv"
	"reflect"
	"strings"
	"unsafe"
)

// A Registry names the types, functions and package-level variables of a program. It is not safe for concurrent use.
type Registry struct {
	// Describe returns the name of a function and pointers to the variables that it captures, or "" if it is unknown.
	Describe func(f reflect.Value) (name string, captures []any)
	// Declares reports whether package main has a type of this name at its top level.
	Declares func(name string) bool
	// Revisions holds numbers for types, by name; outside package main, the import path and a dot precede it. Values
	// that were written with another number cannot be read.
	Revisions map[string]int

	shapes       map[reflect.Type]*shape
	byString     map[string][]*shape
	fingerprints map[*shape]string
	typeNeeds    map[reflect.Type]string // what a reader must register to know each type
	makers       map[string]reflect.Value
	globals      []global
	sentinels    map[string]error // by their text
	channels     map[unsafe.Pointer]*channel
}

// global is a package-level variable, or the memory that one pointed to when it was registered.
type global struct {
	name     string
	indirect bool
	p        unsafe.Pointer
	size     uintptr
}

// NewRegistry returns a registry that knows no function and no variable.
func NewRegistry() *Registry {
	return &Registry{
		Describe:     func(reflect.Value) (string, []any) { return "", nil },
		Declares:     func(string) bool { return false },
		shapes:       map[reflect.Type]*shape{},
		byString:     map[string][]*shape{},
		fingerprints: map[*shape]string{},
		typeNeeds:    map[reflect.Type]string{},
		makers:       map[string]reflect.Value{},
		sentinels:    map[string]error{},
		channels:     map[unsafe.Pointer]*channel{},
	}
}

// AddType registers a type and all its parts.
func (r *Registry) AddType(t reflect.Type) { r.shapeOf(t) }

// AddFunc registers the function that Describe calls name. maker takes pointers to the captured variables, and returns
// the function as an interface value.
func (r *Registry) AddFunc(name string, maker any) {
	v := reflect.ValueOf(maker)
	r.makers[name] = v
	for i := range v.Type().NumIn() {
		r.AddType(v.Type().In(i))
	}
}

// AddGlobal registers the variable at pointer. Pointers into it keep their identity, and so does a pointer that it
// holds. The type of its value can then be written even if it is not exported.
func (r *Registry) AddGlobal(name string, pointer any) {
	v := reflect.ValueOf(pointer).Elem()
	r.globals = append(r.globals, global{name, false, v.Addr().UnsafePointer(), v.Type().Size()})
	if v.Kind() == reflect.Interface && !v.IsNil() {
		v = v.Elem()
	}
	if v.Kind() == reflect.Pointer && !v.IsNil() {
		r.globals = append(r.globals, global{name, true, v.UnsafePointer(), v.Type().Elem().Size()})
	}
	r.AddType(v.Type())
	if r.typeNeed(v.Type()) == "" {
		r.typeNeeds[v.Type()] = name
	}
}

var simpleError = reflect.TypeOf(errors.New(""))

// AddSentinel makes Read return err for each result of errors.New that has the same text. This preserves an error such
// as sql.ErrNoRows if the writing program got it from a library, and did not know its variable.
func (r *Registry) AddSentinel(err error) {
	if reflect.TypeOf(err) == simpleError && r.globalAt(reflect.ValueOf(err).UnsafePointer()) == nil {
		r.sentinels[err.Error()] = err
	}
}

// globalAt returns the registered variable that contains p, or nil.
func (r *Registry) globalAt(p unsafe.Pointer) *global {
	for i := range r.globals {
		if g := &r.globals[i]; uintptr(p)-uintptr(g.p) < g.size {
			return g
		}
	}
	return nil
}

// typeNeed returns what a reader must register to know a type, or "" if it cannot.
func (r *Registry) typeNeed(t reflect.Type) string {
	need, ok := r.typeNeeds[t]
	if !ok {
		if text := r.typeText(t); !strings.Contains(text, unnameable) {
			need = TypePrefix + text
		}
		r.typeNeeds[t] = need
	}
	return need
}

// fingerprint is the same in two programs only for types with the same name and the same parts.
func (r *Registry) fingerprint(root *shape) string {
	if text, ok := r.fingerprints[root]; ok {
		return text
	}
	sum := fnv.New64a()
	seen := map[*shape]bool{nil: true}
	for todo := []*shape{root}; len(todo) > 0; todo = todo[1:] {
		s := todo[0]
		if seen[s] {
			continue
		}
		seen[s] = true
		fmt.Fprintln(sum, s.String(), s.Kind(), s.size)
		if !strings.HasPrefix(s.String(), "main.") { // in a test, package main has another path
			fmt.Fprintln(sum, s.PkgPath(), r.Revisions[s.PkgPath()+"."+s.Name()])
		} else {
			fmt.Fprintln(sum, r.Revisions[s.Name()])
		}
		for _, part := range []*shape{s.key, s.elem} {
			if part != nil {
				fmt.Fprintln(sum, part.String())
				todo = append(todo, part)
			}
		}
		for i, f := range s.fields {
			fmt.Fprintln(sum, s.Field(i).Name, f.String())
			todo = append(todo, f.shape)
		}
	}
	r.fingerprints[root] = fmt.Sprintf("%x %s", sum.Sum64(), root.String())
	return r.fingerprints[root]
}

// shapeWith returns the registered type that has a fingerprint.
func (r *Registry) shapeWith(fingerprint string) *shape {
	_, name, _ := strings.Cut(fingerprint, " ")
	for _, s := range r.byString[name] {
		if r.fingerprint(s) == fingerprint {
			return s
		}
	}
	panic(fmt.Errorf("the type %s has changed since it was stored", strings.ReplaceAll(name, "main.", "")))
}

// catch returns the error with which do panics, or nil. The walks of this package are deeply recursive, so they report
// errors that way.
func catch(do func()) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%v", cause)
		}
	}()
	do()
	return nil
}
