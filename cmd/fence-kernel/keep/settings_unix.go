//go:build unix

package keep

import (
	"flag"
	"log"
	"maps"
	"os"
	"reflect"
	"strconv"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/cmd/fence-kernel/internal/store"
)

// A Setting is a package-level Go variable, or a field of one, which every program initializes anew. It belongs to a
// library or to the notebook's init functions. Once a cell has changed it, it is stored like a variable.
type Setting struct {
	ID, Name string
	Pointer  func() any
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
		settingDigests[s.ID] = registry().Digest(target)
	}
}

// packageVersions returns the versions of the user's packages, and one for the changes that cells have made to the
// variables of any package, since the code may read these. The caller holds mu.
func packageVersions() map[string]uint64 {
	if len(program.Packages) == 0 {
		return nil
	}
	changes := uint64(1) // 0 would mean that the version is unknown
	for _, s := range program.Settings {
		initial, ok := initialDigests[s.ID]
		if target := targetOf(s); ok && target.IsValid() && strings.Contains(s.Name, ".") {
			changes += registry().Digest(target) - initial
		}
	}
	versions := maps.Clone(program.Packages)
	versions["a variable of an imported package"] = changes
	return versions
}

// collectSettings gives the variables of the changed settings their values. The caller holds mu.
func collectSettings() {
	if flag.NFlag() != flagsGiven {
		return // the cell's own main has parsed flags, which apply only to this cell
	}
	for _, s := range program.Settings {
		target, v := targetOf(s), variables[s.ID]
		if v == nil || !target.IsValid() || !v.value.IsValid() && registry().Digest(target) == settingDigests[s.ID] {
			continue
		}
		copied := reflect.New(v.typ)
		copied.Elem().Set(target.Elem())
		if obstacle := registry().Scan(copied, codec.Mode{}).Obstacle; obstacle != "" {
			Warn("Later cells will not see the change to " + s.Name + ", because it holds " + obstacle + ".")
			continue
		}
		v.value = copied
	}
}

// The other keys of the process state are environment variables, whose names cannot contain "=".
const dirKey, logPrefixKey, logFlagsKey = store.DirKey, "=log prefix", "=log flags"

// processState returns the settings of the process. The value of an environment variable begins with "=", so that an
// empty one differs from a missing one.
func processState() map[string]string {
	dir, _ := os.Getwd() // it is "" if the directory has been removed
	state := map[string]string{dirKey: dir, logPrefixKey: log.Prefix(), logFlagsKey: strconv.Itoa(log.Flags())}
	for _, entry := range os.Environ() {
		name, _, _ := strings.Cut(entry, "=")
		state[name] = entry[len(name):]
	}
	return state
}

var initialProcess, restoredProcess map[string]string

// restoreProcess applies the changes of earlier cells. The kernel has removed those that %env or %cd has overridden.
func restoreProcess() {
	initialProcess = processState()
	for key, change := range index().Process {
		var err error
		switch {
		case key == logPrefixKey:
			log.SetPrefix(change.To)
		case key == logFlagsKey:
			flags, _ := strconv.Atoi(change.To) // processState has written it
			log.SetFlags(flags)
		case key == dirKey:
			err = os.Chdir(change.To)
		case change.To == "":
			err = os.Unsetenv(key)
		default:
			err = os.Setenv(key, change.To[1:])
		}
		if err != nil {
			Warn("A setting of an earlier cell no longer applies: " + err.Error())
			delete(index().Process, key)
		}
	}
	restoredProcess = processState()
}

// collectProcess records the cell's changes to the process.
func collectProcess() {
	now, keys := processState(), maps.Clone(restoredProcess)
	maps.Copy(keys, now)
	for key := range keys {
		if now[key] != restoredProcess[key] {
			index().Process[key] = store.Change{From: initialProcess[key], To: now[key]}
		}
	}
}
