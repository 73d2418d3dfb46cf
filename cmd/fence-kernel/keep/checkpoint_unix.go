//go:build unix

package keep

import (
	"cmp"
	"hash/crc32"
	"io"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"sort"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/cmd/fence-kernel/internal/store"
)

// The callers of the functions in this file hold mu.

// loadedVariables returns the variables that have a value and satisfy a condition, in a fixed order.
func loadedVariables(condition func(*variable) bool) (all []*variable) {
	for _, v := range variables {
		if v.value.IsValid() && condition(v) {
			all = append(all, v)
		}
	}
	sort.Slice(all, func(i, j int) bool { return all[i].id < all[j].id })
	return all
}

// related returns the variables that satisfy a condition, and those that shared memory with them at the last
// checkpoint.
func related(condition func(*variable) bool) []*variable {
	files, recipes := map[*store.File]bool{}, map[*store.Recipe]bool{}
	for _, v := range loadedVariables(condition) {
		file := index().Entries[v.id].File
		files[file] = file != nil
		recipes[v.recipe] = v.recipe != nil
	}
	return loadedVariables(func(v *variable) bool {
		return condition(v) || files[index().Entries[v.id].File] || recipes[v.recipe]
	})
}

// usedVariables returns the variables that the current step may have changed.
func usedVariables() []*variable { return related(func(v *variable) bool { return v.used }) }

// scanned is a variable during a checkpoint.
type scanned struct {
	*variable
	*codec.Graph
	entry store.Entry // the new one
}

// checkpoint stores variables, and starts a new step. The other goroutines must be paused.
func checkpoint(changed []*variable, mode codec.Mode) {
	if digest := watchedDigest(); digest != stepDigest {
		current.addEffect("a change to a variable of your package")
		stepDigest = digest
	}
	var all []*scanned
	for _, v := range changed {
		graph := registry().Scan(v.value, mode)
		all = append(all, &scanned{v, graph, store.Entry{Obstacle: graph.Obstacle}})
	}
	for _, group := range groupsOf(all, mode) {
		writeGroup(group, mode)
		if slices.ContainsFunc(group, func(v *scanned) bool { return v.Obstacle != "" }) {
			assignRecipe(group, mode)
		}
	}
	for _, v := range all { // only now, since recipes start from the old entries
		if v.columns != nil {
			v.entry.Columns = v.columns(v.value.UnsafePointer())
		}
		v.entry.Version = v.version(mode)
		v.recipe = v.entry.Recipe
		index().Entries[v.id] = v.entry
	}
	for _, v := range variables {
		v.usage = usage{}
	}
	resetCaches()
	current = step{}
	hasEffect.Store(false)
	hasVariation.Store(false)
	hasEffectInFunc.Store(false)
	hasUnregistered.Store(false)
}

// version returns [store.Entry.Version]. A digest takes time, so only the last checkpoint computes one, and not for a
// large value. The file's checksum serves instead, although it also depends on the order of maps.
func (v *scanned) version(mode codec.Mode) uint64 {
	switch file := v.entry.File; {
	case v.Obstacle != "" || file == nil: // the closures of libraries all have the same digest
		return v.entry.Digest + uint64(v.entry.Cell)
	case file.Size >= largeFile || !mode.Final:
		return uint64(file.Sum)
	}
	return registry().Digest(v.value)
}

// groupsOf partitions variables, so that no two groups share memory.
func groupsOf(all []*scanned, mode codec.Mode) map[int][]*scanned {
	leaders, graphs := make([]int, len(all)), make([]*codec.Graph, len(all))
	for i, v := range all {
		leaders[i], graphs[i] = i, v.Graph
	}
	leader := func(i int) int {
		for leaders[i] != i {
			i = leaders[i]
		}
		return i
	}
	join := func(a, b int) { leaders[leader(b)] = leader(a) }
	codec.FindSharing(graphs, join)
	for i, holder := range all {
		for j, v := range all {
			if holder.Obstacle != "" && holder.mayHold(v, mode) {
				join(i, j)
			}
		}
	}
	groups := map[int][]*scanned{}
	for i, v := range all {
		groups[leader(i)] = append(groups[leader(i)], v)
	}
	return groups
}

// mayHold reports whether a value with an obstacle, such as a library's closure, may refer to the memory of v.
func (holder *scanned) mayHold(v *scanned, mode codec.Mode) bool {
	switch {
	case holder.recipe != nil && holder.recipe == v.recipe && !holder.defined && !v.defined:
		return true
	case !holder.used || !v.used && !v.escaped || !holder.Opaque && !hasUnregistered.Load():
		return false
	case v.escaped || v.Opaque:
		return true
	case mode.Unfinished: // the step has many statements, and those that start goroutines have set escaped
		return false
	}
	// A method value takes the address of its receiver, and a slice expression that of an array.
	isAddressed := v.read && !isScalar(v.typ) && !registry().IsImmutable(v.typ)
	return isAddressed || v.HasReferences()
}

// isScalar reports whether a variable of a type can be changed only through its name or an explicit &.
func isScalar(t reflect.Type) bool {
	isBasic := t.Kind() <= reflect.Complex128 || t.Kind() == reflect.String
	return isBasic && reflect.PointerTo(t).NumMethod() == t.NumMethod()
}

// writeGroup writes the variables that can be stored to one file. Each of the others gets a file of its own if it can
// be stored without its optional fields.
func writeGroup(group []*scanned, mode codec.Mode) {
	var ids []string
	var graphs []*codec.Graph
	partial := mode
	partial.OmitOptional = true
	for _, v := range group {
		if v.Obstacle == "" {
			ids, graphs = append(ids, v.id), append(graphs, v.Graph)
		} else if graph := registry().Scan(v.value, partial); graph.Obstacle == "" {
			v.entry.File = writeFile([]string{v.id}, []*codec.Graph{graph}, partial)
		}
	}
	if ids == nil {
		return
	}
	file := writeFile(ids, graphs, mode)
	for _, v := range group {
		if v.Obstacle == "" {
			v.entry.File = file
		}
	}
}

// writeFile writes a value file. If that fails, it returns the variables' earlier file if they are unchanged, so that a
// cell can read them on a full disk. Otherwise the error goes to storeErr, which prevents the commit.
func writeFile(ids []string, graphs []*codec.Graph, mode codec.Mode) *store.File {
	f, err := os.CreateTemp(filepath.Join(folder, store.ValuesFolder), "")
	if err != nil {
		storeErr = cmp.Or(storeErr, err)
		return nil
	}
	sum := crc32.NewIEEE()
	needs, writeErr := registry().Write(io.MultiWriter(f, sum), graphs, mode)
	size, seekErr := f.Seek(0, io.SeekCurrent)
	if err := cmp.Or(writeErr, seekErr, f.Close()); err != nil {
		os.Remove(f.Name())
		if old := unchangedFile(ids); old != nil {
			return old
		}
		storeErr = cmp.Or(storeErr, err)
	}
	return &store.File{Name: filepath.Base(f.Name()), Size: size, Sum: sum.Sum32(), IDs: ids, Needs: needs}
}

// unchangedFile returns the file that already holds the current values of some variables, or nil.
func unchangedFile(ids []string) *store.File {
	if ids == nil || index().Entries[ids[0]].File == nil {
		return nil
	}
	file := index().Entries[ids[0]].File
	stored, _ := readFile(file, func(v *variable) bool { return index().Entries[v.id].File == file })
	for _, id := range ids {
		if !stored[id].IsValid() || registry().Digest(stored[id]) != registry().Digest(variables[id].value) {
			return nil
		}
	}
	return file
}

// assignRecipe decides how later cells get a group of which some variables cannot be stored.
func assignRecipe(group []*scanned, mode codec.Mode) {
	isOutput := !slices.ContainsFunc(current.statements, func(s Statement) bool { return !s.Output })
	isOutput = isOutput && len(current.statements) > 0
	differs := map[*scanned]bool{}
	isChanged, isOpaque := false, false
	for _, v := range group {
		old, digest := index().Entries[v.id], registry().Digest(v.value)
		isNew := v.defined || v.used && !v.read || v.recipe == nil && old.Effect == ""
		differs[v] = isNew || (digest != v.digest || v.Identity != v.identity) && !isOutput
		v.entry.Cell = old.Cell
		if differs[v] {
			v.entry.Cell = index().Cell
		}
		// A digest does not show that a reference now points to an equal value elsewhere.
		mayHaveMoved := v.Obstacle == "" && v.HasReferences() && current.effect == ""
		isChanged = isChanged || differs[v] || (v.Opaque || mayHaveMoved) && v.used && !isOutput
		isOpaque = isOpaque || v.Opaque
		v.digest, v.identity = digest, v.Identity
		v.entry.Recipe, v.entry.Digest, v.entry.Effect, v.entry.Doubt = v.recipe, old.Digest, old.Effect, old.Doubt
	}
	if !isChanged {
		return
	}
	inputs := inputsOf(group)
	effect, doubt := current.effect, ""
	for _, id := range slices.Sorted(maps.Keys(inputs)) {
		effect, doubt = cmp.Or(inputs[id].Effect, effect), cmp.Or(inputs[id].Doubt, doubt)
	}
	if mode.Unfinished && isOpaque { // no digest can verify the result
		effect = cmp.Or(effect, current.varies)
	}
	if effect != "" {
		dropRecipe(group, differs, effect)
		return
	}
	isHidden := isOpaque || hasUnregistered.Load()
	if isHidden && current.varies != "" {
		doubt = "it depends on " + current.varies
	}
	recipe := current.recipe(inputs)
	if isHidden {
		recipe.Versions = program.Versions
	}
	recipe.Unfinished = mode.Unfinished && isOpaque
	recipe.Varies = current.varies
	for _, v := range group {
		v.entry.Recipe, v.entry.Digest, v.entry.Effect, v.entry.Doubt = recipe, v.digest, "", doubt
	}
}

// dropRecipe handles a group that a step with a side effect has changed, or may have. A value that looks the same keeps
// its recipe, with a warning.
func dropRecipe(group []*scanned, differs map[*scanned]bool, effect string) {
	for _, v := range group {
		switch {
		case v.Obstacle == "":
			v.entry = store.Entry{File: v.entry.File}
		case differs[v], v.Opaque && v.used && hasEffectInFunc.Load(): // a rebuilt sync.OnceFunc would run again
			v.entry.Recipe, v.entry.Effect = nil, effect
		default:
			v.entry.Doubt = cmp.Or(v.entry.Doubt, "it may have been changed by "+effect+", which was not repeated")
		}
	}
}

// inputsOf returns the entries, from before the current step, that are needed to repeat it for a group.
func inputsOf(group []*scanned) map[string]store.Entry {
	inputs := map[string]store.Entry{}
	for id, v := range variables {
		isMember := slices.ContainsFunc(group, func(member *scanned) bool { return member.variable == v })
		entry, ok := index().Entries[id]
		if ok && (v.read || v.escaped && !v.defined || isMember && !v.defined && (!v.used || entry.Obstacle == "")) {
			inputs[id] = entry
		}
	}
	return inputs
}

func (s *step) recipe(inputs map[string]store.Entry) *store.Recipe {
	recipe := &store.Recipe{Inputs: inputs, Dir: s.dir, Packages: packageVersions()}
	for _, statement := range s.statements {
		recipe.Place = cmp.Or(recipe.Place, placeOf(statement))
		if statement.Code != "" {
			recipe.Statements = append(recipe.Statements, statement.Code)
		}
	}
	for _, r := range s.results {
		graph := registry().Scan(reflect.ValueOf(r.pointer), codec.Mode{})
		file := writeFile(nil, []*codec.Graph{graph}, codec.Mode{})
		recipe.Results = append(recipe.Results, store.Result{Key: r.key, File: file})
	}
	return recipe
}
