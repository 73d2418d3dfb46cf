//go:build unix

package keep

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/cmd/fence-kernel/internal/store"
	"fence/internal/notebook/cellhooks"
)

// replayState is a recipe that is running. Its statements see its values in place of the notebook's.
type replayState struct {
	values   map[string]reflect.Value // by ID
	results  []store.Result           // those that have not been used yet
	versions map[string]uint64
	inputs   map[string]store.Entry
	done     chan error
}

var (
	replay         *replayState
	rebuildStarted bool
	edited         string // a declaration that a recipe has used, and that has changed since its first run
)

// mutedFile receives what recipes print.
const mutedFile = "muted"

// rebuildAll runs the recipes of the variables that the cell may use. It does so before the first statement, because
// the cell's goroutines must not see a recipe's values. An error fails the cell only if the variable is used.
func rebuildAll() {
	mu.Lock()
	var recipes []*store.Recipe
	for _, id := range program.Uses {
		entry := index().Entries[id]
		if !rebuildStarted && entry.Obstacle != "" && entry.Recipe != nil && !slices.Contains(recipes, entry.Recipe) {
			recipes = append(recipes, entry.Recipe)
		}
	}
	rebuildStarted = true
	mu.Unlock()
	if recipes == nil {
		return
	}
	dir, err := os.Getwd()
	Check(err)
	mute(filepath.Join(folder, mutedFile))
	hasEffect.Store(false)
	cellhooks.Rebuilding.Store(true)
	for _, recipe := range recipes {
		values, err := rebuild(recipe, index().Entries)
		adopt(recipe, values, err)
	}
	setReplay(nil)
	cellhooks.Rebuilding.Store(false)
	unmute()
	Check(os.Chdir(dir))
}

func setReplay(state *replayState) {
	mu.Lock()
	defer mu.Unlock()
	replay = state
	watchEpoch.Add(1)
	resetCaches()
}

// adopt gives the variables of a recipe their rebuilt values, or the error.
func adopt(recipe *store.Recipe, values map[string]reflect.Value, err error) {
	resume, _ := pause(endPatience)
	defer resume()
	mu.Lock()
	defer mu.Unlock()
	for id, v := range variables {
		entry := index().Entries[id]
		if entry.Recipe != recipe {
			continue
		}
		if err != nil {
			v.err = err
			continue
		}
		v.value, v.recipe, v.digest = values[id], recipe, entry.Digest
		v.identity = registry().Scan(v.value, codec.Mode{Unfinished: true}).Identity
		if edited != "" {
			entry.Doubt = edited + " has been edited"
		}
		if recipe.Unfinished {
			v.usage = usage{used: true, read: true, escaped: true}
			v.warning = "The goroutines that an earlier cell left running have been started again."
		} else if entry.Doubt != "" && entry.Obstacle != "" {
			v.warning = fmt.Sprintf("%s cannot be stored, so it was rebuilt from %s. Its value may differ, because %s.",
				v.name, recipe.Place, entry.Doubt)
		}
	}
	edited = ""
	hasUnregistered.Store(false)
}

// rebuild runs a recipe, and returns the values of those entries that have it.
func rebuild(recipe *store.Recipe, entries map[string]store.Entry) (map[string]reflect.Value, error) {
	mu.Lock()
	packages := packageVersions()
	mu.Unlock()
	for name, version := range recipe.Packages {
		if cmp.Or(packages[name], version) != version { // the old code is gone, and the new one may have side effects
			return nil, errors.New(name + " has changed")
		}
	}
	inputs, err := loadInputs(recipe.Inputs)
	if err != nil {
		return nil, err
	}
	state := &replayState{values: inputs, results: slices.Clone(recipe.Results), versions: recipe.Versions,
		inputs: recipe.Inputs, done: make(chan error, 1)}
	setReplay(state)
	_ = os.Chdir(recipe.Dir) // if it is gone, only statements that read files fail
	go state.run(recipe.Statements)
	if err := <-state.done; err != nil {
		return nil, err
	}
	resume, _ := pause(endPatience)
	defer resume()
	mu.Lock()
	defer mu.Unlock()
	values := map[string]reflect.Value{}
	for id, entry := range entries {
		if entry.Recipe != recipe || variables[id] == nil {
			continue
		}
		values[id] = state.values[id]
		if !values[id].IsValid() || !recipe.Unfinished && registry().Digest(values[id]) != entry.Digest {
			cause := cmp.Or(recipe.Varies, "an edited func or the order of a map")
			return nil, errors.New("the result differs, probably because of " + cause)
		}
	}
	return values, nil
}

// loadInputs returns new copies of the values that a recipe started from.
func loadInputs(inputs map[string]store.Entry) (map[string]reflect.Value, error) {
	values := map[string]reflect.Value{}
	for id, entry := range inputs {
		if entry.Obstacle != "" && entry.Recipe != nil && !values[id].IsValid() {
			rebuilt, err := rebuild(entry.Recipe, inputs)
			if err != nil && entry.File == nil {
				return nil, err
			}
			maps.Copy(values, rebuilt)
		}
	}
	mu.Lock()
	defer mu.Unlock()
	for id, entry := range inputs {
		if values[id].IsValid() || entry.File == nil {
			continue
		}
		for _, need := range entry.File.Needs {
			if effect := program.Effects[need]; effect != "" {
				return nil, fmt.Errorf("it uses %s, which may have a side effect", effect)
			}
		}
		loaded, _ := readFile(entry.File, func(v *variable) bool { // a statement that misses a value says so
			return inputs[v.id].File == entry.File && !values[v.id].IsValid()
		})
		maps.Copy(values, loaded)
	}
	return values, nil
}

func (s *replayState) run(statements []string) {
	ignoreGoroutines(goroutines()[:1])
	defer func() {
		if cause := recover(); cause != nil {
			s.done <- fmt.Errorf("panic: %v", cause)
		}
	}()
	for _, name := range statements {
		statement := program.Statements[name]
		if statement == nil {
			s.done <- errors.New("that code no longer compiles, because a declaration has changed")
			return
		}
		statement()
	}
	s.done <- nil
}

// abortReplay does nothing unless a recipe is running. Then it fails the recipe and blocks for ever, so that not even
// deferred calls run. If err is nil, the reason is the last line that was printed.
func abortReplay(err error) {
	mu.Lock()
	state := replay
	mu.Unlock()
	if state == nil {
		return
	}
	if err == nil {
		data, _ := os.ReadFile(filepath.Join(folder, mutedFile)) // without it, there is no reason
		printed := strings.TrimSpace(string(data))
		err = errors.New(cmp.Or(printed[strings.LastIndex(printed, "\n")+1:], "it ended the program"))
	}
	ignoreGoroutines(goroutines()[:1])
	state.done <- err
	select {}
}

// once implements [cellhooks.Once].
func once(key string, pointer any, compute func()) {
	if loadResult(key, reflect.ValueOf(pointer).Elem()) {
		return
	}
	compute()
	mu.Lock()
	defer mu.Unlock()
	if replay == nil && current.effect == "" && !finished.Load() {
		current.results = append(current.results, result{key, pointer})
	}
}

// loadResult sets target to the running recipe's next result with a key, and reports whether there is one.
func loadResult(key string, target reflect.Value) bool {
	mu.Lock()
	defer mu.Unlock()
	if replay == nil {
		return false
	}
	i := slices.IndexFunc(replay.results, func(r store.Result) bool { return r.Key == key })
	if i < 0 {
		return false
	}
	data, _ := contentsOf(replay.results[i].File) // Read then fails too
	replay.results = slices.Delete(replay.results, i, i+1)
	pointers, errs := registry().Read(data, []reflect.Type{target.Type()})
	if errs[0] == nil {
		target.Set(pointers[0].Elem())
	}
	return errs[0] == nil
}
