//go:build unix

package keep

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/cmd/fence-kernel/internal/store"
)

var (
	shared     = map[string]any{} // pointers to the variables of the user's packages, by import path and name
	stepDigest uint64             // the result of watchedDigest before the current step
)

// Share registers a variable of a user's package. The kernel adds an init function to the package that calls it.
func Share(name string, pointer any) { shared[name] = pointer }

// Shared returns the pointer to such a variable, or nil if the program lacks its package.
func Shared(name string) any { return shared[name] }

// watchedDigest returns a digest of all watched settings. The caller holds mu.
func watchedDigest() (sum uint64) {
	for _, s := range program.Settings {
		if s.Watched && targetOf(s).IsValid() {
			sum += settingVersion(s)
		}
	}
	return sum
}

// collectWatched is like [collectSettings], for the watched settings. It stores all changes or none, since a sync.Once
// must not stay done without the value that it made. Otherwise they get entries that say why they are lost.
func collectWatched() {
	var changed, kept []Setting
	for _, s := range program.Settings {
		target := targetOf(s)
		if !s.Watched || !target.IsValid() {
			continue
		}
		isChanged := registry().Digest(target) != settingDigests[s.ID]
		isClosure := target.Elem().Kind() == reflect.Func && !target.Elem().IsNil() &&
			mayCapture(runtime.FuncForPC(target.Elem().Pointer()).Name())
		if lost := index().Entries[s.ID]; s.Used && lost.Effect != "" && !isChanged {
			failLater(fmt.Sprintf("This cell saw the initial value of %s, which cell [%d] had changed: %s. Set it in "+
				"the cell that uses it, or keep it in a variable of the notebook.", s.Name, lost.Cell, lost.Effect))
		} else if reason := cmp.Or(lost.Effect, lost.Doubt); s.Used && reason != "" { // the cell may have set it first
			Warn(s.Name + " began this cell with its initial value: " + reason + ".")
		}
		switch {
		case isChanged:
			changed = append(changed, s)
		case variables[s.ID].value.IsValid():
			kept = append(kept, s)
		case isClosure && s.Used && index().Entries[s.ID].Effect == "": // no digest shows a change
			index().Entries[s.ID] = store.Entry{Doubt: "any variables that this func has captured cannot be stored"}
		}
	}
	if reason := obstacleOf(changed, kept); reason != "" {
		for _, s := range changed {
			variables[s.ID].value = reflect.Value{}
			index().Entries[s.ID] = store.Entry{Effect: reason, Cell: index().Cell}
		}
		changed = nil
	}
	for _, s := range append(changed, kept...) {
		variables[s.ID].value = copyOf(targetOf(s))
	}
}

// mayCapture reports whether a function's name is that of a literal or a method value.
func mayCapture(name string) bool {
	return strings.Contains(name, ".func") || strings.HasSuffix(name, "-fm")
}

// obstacleOf says why the changed settings cannot be stored with the kept ones, or returns "".
func obstacleOf(changed, kept []Setting) (reason string) {
	if changed == nil {
		return ""
	}
	var graphs []*codec.Graph
	var names []string
	others := maps.Clone(shared)
	for _, s := range slices.Concat(changed, kept) {
		graph := registry().Scan(copyOf(targetOf(s)), codec.Mode{})
		if graph.Obstacle != "" {
			return s.Name + " holds " + graph.Obstacle + ", which cannot be stored"
		}
		graphs, names = append(graphs, graph), append(names, s.Name)
	}
	for _, s := range program.Settings { // these are stored as well
		if v := variables[s.ID]; v != nil && v.value.IsValid() || slices.Contains(names, s.Name) {
			maps.DeleteFunc(others, func(_ string, pointer any) bool {
				return reflect.ValueOf(pointer).Equal(targetOf(s))
			})
		}
	}
	stored := len(graphs)
	for _, name := range slices.Sorted(maps.Keys(others)) {
		graphs = append(graphs, registry().Scan(reflect.ValueOf(others[name]), codec.Mode{}))
		names = append(names, name)
	}
	codec.FindSharing(graphs, func(a, b int) {
		if min(a, b) < stored && max(a, b) >= stored { // a stored copy would part them
			reason = names[min(a, b)] + " shares memory with " + names[max(a, b)]
		}
	})
	return reason
}
