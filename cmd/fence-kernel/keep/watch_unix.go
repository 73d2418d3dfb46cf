//go:build unix

package keep

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"

	"fence/cmd/fence-kernel/internal/store"
	"fence/internal/notebook/cellhooks"
)

var (
	// Each increment of watchEpoch makes every function report its next call.
	watchEpoch atomic.Uint32
	// watches holds the names that each running call of watch has collected.
	watches = map[uint32]cellhooks.Versions{}
)

// capturedKey is the name of the version that covers captured variables.
const capturedKey = "a variable that your function uses"

// noteUse records the use of a variable or a declaration. The caller holds mu.
func noteUse(name string) {
	for _, versions := range watches {
		versions[name] = 0
	}
}

// watch implements [cellhooks.Watch].
func watch(functions any, run func()) cellhooks.Versions {
	versions := cellhooks.Versions{capturedKey: 0}
	mu.Lock()
	epoch := watchEpoch.Add(1)
	watches[epoch] = versions
	resetCaches()
	mu.Unlock()
	defer func() {
		resume, others := pause(0)
		defer resume()
		mu.Lock()
		defer mu.Unlock()
		delete(watches, epoch)
		for name := range versions {
			// Goroutines that run sweeps side by side also use variables, for example to collect the tables.
			v := variables[name]
			if v != nil && others != othersDone && v.typ.Kind() != reflect.Func && !registry().IsPlain(v.typ) {
				delete(versions, name)
				continue
			}
			versions[name], _ = versionOf(name, functions)
		}
		maps.Copy(versions, packageVersions()) // their functions do not report their calls
	}()
	run()
	return versions
}

// changed implements [cellhooks.Changed].
func changed(functions any, versions cellhooks.Versions) string {
	mu.Lock()
	defer mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(versions)) {
		if now, ok := versionOf(name, functions); ok && now != versions[name] {
			return usersName(name)
		}
	}
	return ""
}

// versionOf returns the hash of a variable or a declaration. ok is false if this program cannot use it.
func versionOf(name string, functions any) (version uint64, ok bool) {
	if name == capturedKey {
		return registry().Digest(reflect.ValueOf(&functions)), true
	}
	if v := variables[name]; v != nil {
		pointer, err := v.resolve(true)
		if err != nil {
			return 0, false
		}
		version = registry().Digest(pointer)
		entry := index().Entries[name]
		if replay != nil {
			entry = replay.inputs[name]
		}
		if entry.Obstacle != "" { // the closures of libraries all have the same digest
			version += uint64(entry.Cell)
		}
		return version, true
	}
	for _, s := range program.Settings {
		if s.Name == name && targetOf(s).IsValid() {
			return settingVersion(s), true
		}
	}
	if version := cmp.Or(program.Versions[name], packageVersions()[name]); version != 0 {
		return version, true
	}
	// The name may have got another meaning, as when a constant has become a variable.
	_, ok = program.Versions[usersName(name)]
	for _, v := range variables {
		ok = ok || v.name == usersName(name)
	}
	return 0, ok
}

// usersName returns the name in the ID of a variable. It returns any other name unchanged.
func usersName(id string) string {
	if _, name, ok := strings.Cut(id, "_"); ok && strings.HasPrefix(id, store.VariablePrefix) {
		return name
	}
	return id
}
