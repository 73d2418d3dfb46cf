package codec

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
	"unsafe"
)

// These extend reflect.Kind.
const (
	kindFlat    = reflect.UnsafePointer + 1 + iota // has no pointers, so its bytes can be copied
	kindHandle                                     // is valid only in its process, unless it is zero
	kindCache                                      // may be reset to zero
	kindTime                                       // time.Time
	kindMutex                                      // sync.Mutex or sync.RWMutex
	kindGroup                                      // sync.WaitGroup
	kindSyncMap                                    // sync.Map
)

// A handle describes a type that looks like data, but is valid only in the process that made it.
type handle struct {
	name     string
	stateful bool // using it may change state that a digest does not cover
}

var handles = map[string]handle{
	"os.File":             {"a file", false}, // the digest covers its offset
	"os.Root":             {"an open folder", false},
	"os.Process":          {"a process", true},
	"internal/poll.FD":    {"a connection", true},
	"database/sql.DB":     {"a database", false},
	"time.Timer":          {"a timer", true},
	"time.Ticker":         {"a ticker", true},
	"context.cancelCtx":   {"a context", false},
	"context.timerCtx":    {"a context", false},
	"os/signal.signalCtx": {"a context", false},
	"hash/maphash.Seed":   {"a maphash.Seed", false},
	"reflect.Value":       {"a reflect.Value", true},
	"reflect.rtype":       {"a reflect.Type", false},
	"unique.Handle":       {"a unique.Handle", false},
	"runtime/cgo.Handle":  {"a cgo.Handle", true},
}

var specialKinds = map[string]reflect.Kind{
	"sync.Pool": kindCache, "sync.copyChecker": kindCache, "sync.Mutex": kindMutex, "sync.RWMutex": kindMutex,
	"sync.WaitGroup": kindGroup, "sync.Map": kindSyncMap, module + "/fencekit/frame.wordCache": kindCache,
}

// module is the path of this module, which whoever publishes it changes.
var module = strings.TrimSuffix(reflect.TypeFor[handle]().PkgPath(), "/cmd/fence-kernel/internal/codec")

// immutableTypes are the types in fencekit whose values share memory only in ways that cannot be observed.
var immutableTypes = []string{"frame.Frame", "frame.Column", "dist.Dist", "study.Table", "study.Figure"}

// statelessPackages are the roots of the packages whose structs hold only functions that no call changes.
var statelessPackages = []string{module, "gonum.org/v1/plot", "bufio", "text/template"}

// shape is what the codec needs to know about a type.
type shape struct {
	reflect.Type
	kind                 reflect.Kind
	size                 uintptr
	elem, key            *shape
	fields               []field
	handle               handle
	immutable, stateless bool
	lazy                 bool // it is filled on demand, so digests ignore it
}

type field struct {
	*shape
	offset   uintptr
	optional bool
}

func (r *Registry) shapeOf(t reflect.Type) *shape {
	if s := r.shapes[t]; s != nil {
		return s
	}
	name, _, _ := strings.Cut(t.PkgPath()+"."+t.Name(), "[")
	s := &shape{Type: t, kind: t.Kind(), size: t.Size(), handle: handles[name]}
	s.immutable = slices.Contains(immutableTypes, strings.TrimPrefix(name, module+"/fencekit/"))
	s.stateless = slices.ContainsFunc(statelessPackages, func(root string) bool {
		return strings.HasPrefix(t.PkgPath()+"/", root+"/")
	})
	s.lazy = name == "gonum.org/v1/plot/font.Cache"
	r.shapes[t] = s
	r.byString[t.String()] = append(r.byString[t.String()], s)
	switch {
	case s.handle.name != "":
		s.kind = kindHandle
	case s.kind == reflect.UnsafePointer:
		s.kind, s.handle = kindHandle, handle{"an unsafe.Pointer", true}
	case t == reflect.TypeFor[<-chan time.Time](): // only the runtime knows when it will send
		s.kind, s.handle = kindHandle, handles["time.Timer"]
	case specialKinds[name] != reflect.Invalid:
		s.kind = specialKinds[name]
	case name == "sync/atomic.Pointer" && t.Field(0).Type.Kind() == reflect.Array: // its first field is _ [0]*T
		s.kind, s.elem = reflect.Pointer, r.shapeOf(t.Field(0).Type.Elem().Elem())
	case s.kind <= reflect.Complex128 || s.size == 0:
		s.kind = kindFlat
	case s.kind == reflect.Struct:
		r.addFields(s)
	case s.kind == reflect.Map:
		s.key, s.elem = r.shapeOf(t.Key()), r.shapeOf(t.Elem())
	case s.kind != reflect.String && s.kind != reflect.Func && s.kind != reflect.Interface:
		s.elem = r.shapeOf(t.Elem())
		if s.kind == reflect.Array && s.elem.kind == kindFlat {
			s.kind = kindFlat
		}
	}
	return s
}

func (r *Registry) addFields(s *shape) {
	for i := range s.NumField() {
		f := s.Field(i)
		s.fields = append(s.fields, field{r.shapeOf(f.Type), f.Offset, f.Tag.Get("notebook") == "optional"})
	}
	switch {
	case s.ConvertibleTo(reflect.TypeFor[time.Time]()):
		s.kind = kindTime
	case !slices.ContainsFunc(s.fields, func(f field) bool { return f.kind != kindFlat }):
		s.kind = kindFlat
	}
}

// IsPlain reports whether every value of a type can be written.
func (r *Registry) IsPlain(t reflect.Type) bool {
	seen := map[*shape]bool{nil: true}
	for todo := []*shape{r.shapeOf(t)}; len(todo) > 0; todo = todo[1:] {
		s := todo[0]
		if seen[s] {
			continue
		}
		seen[s] = true
		switch s.kind {
		case reflect.Func, reflect.Interface, reflect.Chan, kindHandle, kindGroup, kindSyncMap:
			return false
		}
		todo = append(todo, s.key, s.elem)
		for _, f := range s.fields {
			todo = append(todo, f.shape)
		}
	}
	return true
}

// at returns the value at p. It is settable even if p points to an unexported field.
func (s *shape) at(p unsafe.Pointer) reflect.Value { return reflect.NewAt(s.Type, p).Elem() }

// bytes returns the memory of n values at p.
func (s *shape) bytes(p unsafe.Pointer, n int) []byte {
	return unsafe.Slice((*byte)(p), uintptr(n)*s.size)
}

// index returns the address of element i of the array at p.
func (s *shape) index(p unsafe.Pointer, i int) unsafe.Pointer {
	return unsafe.Add(p, uintptr(i)*s.size)
}

// container returns the map or the channel whose pointer is p. A channel works in both directions.
func (s *shape) container(p unsafe.Pointer) reflect.Value {
	t := s.Type
	if s.kind == reflect.Chan {
		t = reflect.ChanOf(reflect.BothDir, t.Elem())
	}
	return reflect.NewAt(t, unsafe.Pointer(&p)).Elem()
}

// eachEntry calls visit with the addresses of each key and value of a map. They are valid only during the call.
func (s *shape) eachEntry(m unsafe.Pointer, visit func(key, elem unsafe.Pointer)) {
	key, elem := reflect.New(s.Key()), reflect.New(s.Elem())
	for i := s.container(m).MapRange(); i.Next(); {
		key.Elem().SetIterKey(i)
		elem.Elem().SetIterValue(i)
		visit(key.UnsafePointer(), elem.UnsafePointer())
	}
}

// file returns the os.File at p, or nil if s is another type.
func (s *shape) file(p unsafe.Pointer) *os.File {
	if s.Type != reflect.TypeFor[os.File]() || s.at(p).IsZero() {
		return nil
	}
	return (*os.File)(p)
}

// copyOf returns the address and the shape of a copy of v.
func (r *Registry) copyOf(v reflect.Value) (unsafe.Pointer, *shape) {
	copied := reflect.New(v.Type())
	copied.Elem().Set(v)
	return copied.UnsafePointer(), r.shapeOf(v.Type())
}

// plainMap returns a block with the entries of the sync.Map at p.
func (r *Registry) plainMap(p unsafe.Pointer) block {
	entries := map[any]any{}
	for key, value := range (*sync.Map)(p).Range {
		entries[key] = value
	}
	m := reflect.ValueOf(entries)
	return block{kind: reflect.Map, p: m.UnsafePointer(), shape: r.shapeOf(m.Type())}
}

// wallClock returns a copy of the time at p without its monotonic reading, which counts from the start of the process.
func wallClock(p unsafe.Pointer) unsafe.Pointer { return unsafe.Pointer(new((*time.Time)(p).Round(0))) }

// maxZoneOffset is at least the size of any offset that [sharedZone] returns.
const maxZoneOffset = 24 * 60 * 60

// sharedZone returns the offset of the time zone in a block, if package time shares that zone among all times with the
// offset. A time with a copy of the zone would not be equal to these as the key of a map.
func sharedZone(b block) (offset int, ok bool) {
	if b.p == nil || b.shape.Type != reflect.TypeFor[time.Location]() {
		return 0, false
	}
	zone := (*time.Location)(b.p)
	_, offset = time.Time{}.In(zone).Zone()
	return offset, zone == time.FixedZone("", offset)
}

// sliceAt returns the parts of the header of the slice at p.
func sliceAt(p unsafe.Pointer) (data unsafe.Pointer, length, capacity int) {
	slice := *(*[]struct{})(p)
	return unsafe.Pointer(unsafe.SliceData(slice)), len(slice), cap(slice)
}

// IsImmutable reports whether no method of a type changes its value.
func (r *Registry) IsImmutable(t reflect.Type) bool { return r.shapeOf(t).immutable }
