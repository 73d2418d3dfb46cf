//go:build unix

package keep

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"fence/cmd/fence-kernel/internal/codec"
	"fence/cmd/fence-kernel/internal/store"
	"fence/internal/notebook/cellhooks"
)

// Statement describes a statement at the top level of the cell.
type Statement struct {
	Line       int
	Code       string   // the generated function that repeats it, or "" if a recipe leaves it out
	Mentions   []string // the IDs of the variables in it
	Output     bool     // it changes nothing that matters to later cells, as when it only saves a figure
	Concurrent bool     // it may start a goroutine
}

// step holds the statements since the last checkpoint.
type step struct {
	statements []Statement
	isolated   bool // a statement may involve a value that cannot be stored
	dir        string
	effect     string // the first side effect
	varies     string // the first source of values that may differ when it is repeated
	results    []result
}

// result is a pointer to the result of a sweep.
type result struct {
	key     string
	pointer any
}

var (
	current step
	// These let Effect and Varies skip mu after their first call in a step.
	hasEffect, hasVariation atomic.Bool
	// These record that the step has called EffectInFunc and Unregistered.
	hasEffectInFunc, hasUnregistered atomic.Bool

	started, finished atomic.Bool
	storing           sync.Mutex // held for a checkpoint, and taken before mu
	storeErr          error      // the first one
)

func placeOf(s Statement) string { return fmt.Sprintf("cell [%d], line %d", index().Cell, s.Line) }

// beginSteps stores what init functions have changed. A recipe cannot repeat them.
func beginSteps() {
	mu.Lock()
	current.effect = "func init"
	mu.Unlock()
	resume, _ := pause(endPatience)
	defer resume()
	mu.Lock()
	defer mu.Unlock()
	checkpoint(usedVariables(), codec.Mode{})
}

// Begin precedes each statement of the cell.
func Begin(s Statement) {
	Yield()
	storing.Lock()
	defer storing.Unlock()
	mu.Lock()
	isolated := slices.ContainsFunc(s.Mentions, needsIsolation)
	ends := isolated || current.isolated || slices.ContainsFunc(usedVariables(), hasRecipe)
	mu.Unlock()
	if ends {
		resume, others := pause(0)
		defer resume()
		ends = others == othersDone
	}
	mu.Lock()
	defer mu.Unlock()
	if ends {
		checkpoint(usedVariables(), codec.Mode{})
	}
	if len(current.statements) == 0 {
		current.dir, _ = os.Getwd() // without it, the recipe runs in the later cell's directory
	}
	current.statements = append(current.statements, s)
	current.isolated = current.isolated || isolated
	resetCaches()
	for _, v := range variables {
		v.recent = false
		v.escaped = v.escaped || s.Concurrent && slices.Contains(s.Mentions, v.id)
	}
}

func hasRecipe(v *variable) bool { return v.recipe != nil }

// largeFile is the size from which a variable is not stored again after each statement that mentions it.
const largeFile = 4 << 20

// needsIsolation reports whether a statement that mentions a variable should be a step of its own.
func needsIsolation(id string) bool {
	v, file := variables[id], index().Entries[id].File
	return v.recipe != nil || !registry().IsPlain(v.typ) && (file == nil || file.Size < largeFile)
}

// Effect precedes code that may have a side effect.
func Effect(name string) {
	if hasEffect.Load() {
		return
	}
	abortReplay(fmt.Errorf("it would now run %s", name))
	mu.Lock()
	defer mu.Unlock()
	current.addEffect(name)
	hasEffect.Store(true)
}

// EffectInFunc is like Effect, inside a function. A library's closure or a goroutine may have called that function.
func EffectInFunc(name string) {
	Effect(name)
	if !hasEffectInFunc.Load() {
		hasEffectInFunc.Store(true)
	}
}

func (s *step) addEffect(name string) {
	if n := len(s.statements); n > 0 {
		name += " (" + placeOf(s.statements[n-1]) + ")"
	}
	s.effect = cmp.Or(s.effect, name)
}

// Varies precedes code that is harmless, but may give another result when it is repeated.
func Varies(name string) {
	if hasVariation.Load() {
		return
	}
	mu.Lock()
	defer mu.Unlock()
	if replay == nil {
		current.varies = name
		hasVariation.Store(true)
	}
}

// endPatience is how long the end of a cell waits for goroutines to reach a point at which they can be paused.
const endPatience = 500 * time.Millisecond

// finish stores all variables and commits the cell, unless that has been done. If the cell has ended early, the other
// goroutines stay paused. finish reports whether there was no error.
func finish(early bool) bool {
	storing.Lock()
	defer storing.Unlock()
	if !started.Load() || finished.Load() {
		return storeErr == nil
	}
	defer finished.Store(true)
	for _, text := range cellhooks.TakeWarnings(false) {
		Warn(text)
	}
	resume, others := pause(endPatience)
	if !early {
		defer resume()
	}
	mu.Lock()
	defer mu.Unlock()
	if early {
		current.addEffect("a statement that did not finish")
	}
	leavesWork := others != othersDone && !early && len(usedVariables()) > 0
	collectSettings()
	collectWatched()
	storeErr = cmp.Or(storeErr, collectProcess())
	all := loadedVariables(func(*variable) bool { return true })
	if others == othersBusy {
		all = withoutBusy(all)
	}
	checkpoint(all, codec.Mode{Final: true, Unfinished: others != othersDone, Unlock: early || others != othersDone})
	if leavesWork {
		Warn("A goroutine is still running, and ends with this cell. To get all its results, wait for it here.")
	}
	if storeErr == nil {
		storeErr = index().Write(filepath.Join(folder, store.ResultFile))
	}
	if storeErr != nil {
		Warn("The variables could not be stored: " + storeErr.Error())
	}
	return storeErr == nil
}

// withoutBusy leaves out the variables that a running library call may have left partly modified, as a sort does.
func withoutBusy(all []*variable) []*variable {
	busy := related(func(v *variable) bool {
		return v.recent && !v.defined && (v.escaped || !isScalar(v.typ))
	})
	var names []string
	for _, v := range busy {
		names = append(names, v.name)
	}
	if names != nil {
		Warn("A library was still using " + strings.Join(names, ", ") + ", so the latest changes to " +
			"these variables are not kept.")
	}
	return slices.DeleteFunc(all, func(v *variable) bool { return slices.Contains(busy, v) })
}
