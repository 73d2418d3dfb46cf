package study

import (
	"errors"
	"fmt"
	"path"
	"reflect"
	"runtime"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/internal/userparams"
	"fence/fencekit/nb"
	"fence/internal/sweep"
)

// A userError is a panic in one of the user's functions, or a result of it that cannot be used.
type userError struct{ error }

// A call identifies a call of one of the user's functions, for error messages.
type call struct {
	option *Option
	// posture and margin are not set for faults, which apply to all postures and margins.
	posture string
	margin  time.Duration
}

// fail ends the trial with an error about a call.
func (w *worker) fail(c call, err error) {
	where := fmt.Sprintf("seed %d", w.seed)
	if row := w.describeRow(c); row != "" {
		where += " (" + row + ")"
	}
	panic(userError{fmt.Errorf("%s %q, %s: %w", c.option.kind, c.option.name, where, err)})
}

// describeRow returns the values of the varied parameters in a call, and its posture.
func (w *worker) describeRow(c call) string {
	params := w.job.Params
	params.Margin = c.margin
	var parts []string
	for _, axis := range w.axes {
		if value, isOwn := w.job.Own[axis.Name]; isOwn {
			parts = append(parts, axis.Name+" "+value)
		} else if axis.Name != "margin" || c.posture != "" {
			parts = append(parts, axis.Name+" "+nb.Must(fencekit.LookupParameter(axis.Name)).Get(&params))
		}
	}
	if c.posture != "" {
		parts = append(parts, "posture "+c.posture)
	}
	return strings.Join(parts, ", ")
}

// namePanic turns a panic in a user's function into a userError, and lets any other panic pass. It must be deferred.
func (w *worker) namePanic() {
	c := w.running
	w.running = call{}
	if c.option == nil {
		return
	}
	frames := userFrames()
	if len(frames) == 0 { // the panic is in the decider, which calls a posture
		return
	}
	value := recover()
	if value == nil { // runtime.Goexit
		return
	}
	if c.option.kind == kindPosture { // recording the margin of every call would slow that loop down
		c.margin = w.decider.margins[w.decider.margin]
	}
	w.fail(c, describePanic(value, frames))
}

// describePanic returns the value of a panic with its file and line. frames comes from [userFrames].
func describePanic(value any, frames []runtime.Frame) error {
	if len(frames) == 0 {
		return fmt.Errorf("panic: %v", value)
	}
	position := func(f runtime.Frame) string { return fmt.Sprintf("%s:%d", f.File, f.Line) }
	if misuse, ok := value.(userparams.Misuse); ok { // the innermost frames are Fence's own
		return fmt.Errorf("%w, at %s", misuse, position(frames[len(frames)-1]))
	}
	where := position(frames[0])
	if len(frames) > 1 {
		where += ", called from " + position(frames[len(frames)-1])
	}
	return fmt.Errorf("panic: %v, at %s", value, where)
}

// userFrames returns the stack of a panic, from the function that panicked to the one that a worker called. It omits
// the frames of the runtime, and must be called directly by a deferred function.
func userFrames() (user []runtime.Frame) {
	const skip = 3 // runtime.Callers, userFrames and the deferred function
	pcs := make([]uintptr, 1024)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(skip, pcs)])
	pkg := reflect.TypeFor[worker]().PkgPath()
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		if strings.HasPrefix(f.Function, pkg+".(*worker).") || strings.HasPrefix(f.Function, pkg+".(*decider).") ||
			strings.HasPrefix(f.Function, pkg+".(*familyCall).") {
			break
		}
		if !strings.HasPrefix(f.Function, "runtime.") && path.Dir(f.Function) != "internal/runtime" {
			user = append(user, f)
		}
	}
	return user
}

// checkUserFunctions ends the cell if one of the user's functions made a sweep fail.
func checkUserFunctions(err error) {
	if p, ok := errors.AsType[*sweep.PanicError](err); ok {
		if cause, ok := p.Value.(userError); ok {
			fail("%w", cause)
		}
	}
}
