//go:build unix

package keep

import (
	"flag"
	"maps"
	"reflect"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
)

// A Setting is a package-level Go variable, or a field of one, which every program initializes anew. It belongs to a
// library or to the notebook's init functions. Once a cell has changed it, it is stored like a variable.
type Setting struct {
	ID, Name string
	Pointer  func() any
	// Watched is true for a variable that the code of a user's package may change, and Used if the cell may run code
	// that mentions it. See [collectWatched].
	Watched, Used bool
}

// targetOf returns the address of the setting, or the zero Value if a pointer on the way to it is nil.
// As a method, it would slow down the compilation of every cell; see [slot].
func targetOf(s Setting) (pointer reflect.Value) {
	defer func() { _ = recover() }()
	return reflect.ValueOf(s.Pointer())
}

var (
	settingDigests = map[string]uint64{} // before the first statement, by ID
	initialDigests = map[string]uint64{} // the same, before the stored values were applied
	restDigests    = map[string]uint64{} // like settingDigests; see restDigest
	flagsGiven     int
)

func restoreSettings() {
	resume, _ := pause(endPatience)
	defer resume()
	mu.Lock()
	defer mu.Unlock()
	flagsGiven = flag.NFlag()
	for _, s := range program.Settings { // all of them first, since they may share a file
		if target := targetOf(s); target.IsValid() {
			declare(s.ID, s.Name, target.Interface())
			initialDigests[s.ID] = registry().Digest(target)
		}
	}
	for _, s := range program.Settings {
		target, v := targetOf(s), variables[s.ID]
		if v == nil || !target.IsValid() {
			continue
		}
		if stored, err := v.current(); err == nil {
			target.Elem().Set(stored.Elem())
		} else if v.err != nil {
			Warn(s.Name + " has its initial value again: " + v.err.Error() + ".")
			delete(index().Entries, s.ID)
		}
	}
	for _, s := range program.Settings { // only now, since one may be a part of another
		if target := targetOf(s); target.IsValid() {
			settingDigests[s.ID], restDigests[s.ID] = registry().Digest(target), restDigest(s)
		}
	}
	stepDigest = watchedDigest()
}

// restDigest returns the digest of a setting without those of its fields that are settings too, or 0 if there are none.
func restDigest(s Setting) uint64 {
	var parts []reflect.Value
	for _, part := range program.Settings {
		if target := targetOf(part); target.IsValid() && strings.HasPrefix(part.Name, s.Name+".") {
			parts = append(parts, target)
		}
	}
	if parts == nil {
		return 0
	}
	return registry().Digest(targetOf(s), parts...)
}

// packageVersions returns the versions of the user's packages, and one for the changes that cells have made to the
// variables of any package, since the code may read these. The caller holds mu.
func packageVersions() map[string]uint64 {
	if len(program.Packages) == 0 {
		return nil
	}
	versions := maps.Clone(program.Packages)
	changes := uint64(1) // 0 would mean that the version is unknown
	for _, s := range program.Settings {
		initial, ok := initialDigests[s.ID]
		switch target := targetOf(s); {
		case !ok || !target.IsValid():
		case s.Watched: // other programs watch other variables
			versions[s.Name] = settingVersion(s)
		case strings.Contains(s.Name, "."):
			changes += registry().Digest(target) - initial
		}
	}
	versions["a variable of an imported package"] = changes
	return versions
}

func settingVersion(s Setting) uint64 { return registry().Digest(targetOf(s)) | 1 }

// collectSettings gives the variables of the changed settings their values. The caller holds mu.
func collectSettings() {
	if flag.NFlag() != flagsGiven {
		return // the cell's own main has parsed flags, which apply only to this cell
	}
	for _, s := range program.Settings {
		target, v := targetOf(s), variables[s.ID]
		if v == nil || s.Watched || !target.IsValid() ||
			!v.value.IsValid() && registry().Digest(target) == settingDigests[s.ID] {
			continue
		}
		copied := copyOf(target)
		if obstacle := registry().Scan(copied, codec.Mode{}).Obstacle; obstacle == "" {
			v.value = copied
		} else if rest := restDigest(s); rest == 0 || rest != restDigests[s.ID] { // its parts are stored by themselves
			Warn("Later cells will not see the change to " + s.Name + ", because it holds " + obstacle + ".")
		}
	}
}

// copyOf returns a pointer to a shallow copy of the variable at a pointer.
func copyOf(pointer reflect.Value) reflect.Value {
	copied := reflect.New(pointer.Type().Elem())
	copied.Elem().Set(pointer.Elem())
	return copied
}
