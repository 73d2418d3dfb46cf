package codec

import (
	"fmt"
	"io"
	"os"
	"reflect"
	"sort"
	"time"
	"unsafe"
)

// Digest returns a hash of what is visible of the variable at pointer, even if it cannot be written. Equal values have
// the same digest in every program. It leaves out the parts to which omitted points.
func (r *Registry) Digest(pointer reflect.Value, omitted ...reflect.Value) uint64 {
	d := digester{r, map[block]digest{}, omitted}
	return uint64(d.value(pointer.UnsafePointer(), r.shapeOf(pointer.Type().Elem())))
}

type digest uint64

// with returns the digest of d followed by next.
func (d digest) with(next digest) digest {
	const odd = 0x9e3779b97f4a7c15 // 2^64 divided by the golden ratio
	d = (d*odd + next + 1) * odd
	return d ^ d>>32
}

func digestOf[T string | []byte](data T) (d digest) {
	for i := range len(data) {
		d = d.with(digest(data[i]))
	}
	return d
}

type digester struct {
	*Registry
	known   map[block]digest
	omitted []reflect.Value
}

func (d *digester) block(b block) digest {
	sum, ok := d.known[b]
	if ok || b.p == nil {
		return sum
	}
	d.known[b] = 1 // for a cycle
	sum = d.contents(b)
	d.known[b] = sum
	return sum
}

func (d *digester) contents(b block) digest {
	sum := digest(2)
	switch b.kind {
	case reflect.Chan:
		return sum.with(digest(b.shape.container(b.p).Len()))
	case reflect.Map:
		return d.entries(b)
	}
	for i := range b.n {
		sum = sum.with(d.value(b.shape.index(b.p, i), b.shape))
	}
	return sum
}

// entries visits a map in a fixed order, because the digest of a cycle depends on where it is entered.
func (d *digester) entries(b block) digest {
	type entry struct {
		key  digest
		elem unsafe.Pointer
	}
	var all []entry
	b.shape.eachEntry(b.p, func(key, elem unsafe.Pointer) {
		copied, _ := d.copyOf(b.shape.elem.at(elem))
		all = append(all, entry{d.value(key, b.shape.key), copied})
	})
	sort.Slice(all, func(i, j int) bool { return all[i].key < all[j].key })
	sum := digest(2)
	for _, e := range all {
		sum += e.key.with(d.value(e.elem, b.shape.elem)) // keys such as NaN may tie
	}
	return sum
}

func (d *digester) value(p unsafe.Pointer, t *shape) (sum digest) {
	for _, part := range d.omitted {
		if part.UnsafePointer() == p && part.Type().Elem() == t.Type {
			return 0
		}
	}
	if t.kind == kindTime {
		p = wallClock(p)
	}
	switch {
	case t.lazy:
		return 0
	case t.Type == reflect.TypeFor[time.Location](): // time.Local is filled on its first use
		return digestOf((*time.Location)(p).String())
	case t.fields != nil: // even if it is flat, since it may have padding
		for _, f := range t.fields {
			sum = sum.with(d.value(unsafe.Add(p, f.offset), f.shape))
		}
		return sum
	case t.Kind() == reflect.Array && t.size > 0:
		return d.contents(arrayBlock(p, t, 1))
	}
	switch t.kind {
	case kindFlat:
		return digestOf(t.bytes(p, 1))
	case kindHandle:
		return digestOf(describeFile(t.file(p)))
	case kindSyncMap:
		return d.contents(d.plainMap(p))
	case reflect.String:
		return digestOf(*(*string)(p))
	case reflect.Interface:
		if v := t.at(p).Elem(); v.IsValid() {
			return digestOf(v.Type().String()).with(d.value(d.copyOf(v)))
		}
	case reflect.Func:
		if f := t.at(p); !f.IsNil() {
			name, captures := d.Describe(f)
			return digestOf(name).with(d.value(d.copyOf(reflect.ValueOf(captures))))
		}
	case reflect.Slice:
		data, length, _ := sliceAt(p)
		return d.block(arrayBlock(data, t.elem, length))
	case reflect.Pointer, reflect.Map, reflect.Chan:
		return d.block(target(p, t))
	}
	return 0
}

// describeFile returns a text that changes if a regular file is read, closed or modified. f may be nil.
func describeFile(f *os.File) string {
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() || f == os.Stdout || f == os.Stderr {
		return ""
	}
	offset, _ := f.Seek(0, io.SeekCurrent) // a regular file can seek
	return fmt.Sprint(f.Name(), offset, info.Size(), info.ModTime().UnixNano())
}

// isStream reports whether f is open, but has no offset that shows how much has been read. f may be nil.
func isStream(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && !info.Mode().IsRegular()
}
