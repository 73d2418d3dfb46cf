package nb

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
)

// checkControls stops the cell unless there is something to draw with and the controls are valid.
func checkControls(draw func(Values) []any, controls []Control) {
	if draw == nil {
		Check(errors.New("nb: interact: the draw function is nil"))
	}
	for i, c := range controls {
		Check(c.check())
		if slices.ContainsFunc(controls[:i], func(o Control) bool { return o.name == c.name }) {
			Check(fmt.Errorf("nb: interact: %s: two controls have this name", c.name))
		}
	}
}

// evaluate calls the drawing, and turns a failure by Check into an error.
func evaluate(draw func(Values) []any, v Values) (values []any, err error) {
	maps.DeleteFunc(taken, func(_ string, drawn bool) bool { return drawn }) // or each step would add files
	drawing.Store(true)
	defer drawing.Store(false)
	defer func() {
		values = withWarnings(values)
		switch r := recover().(type) {
		case nil:
		case failure:
			err = r.err
		default:
			panic(r)
		}
	}()
	return withRemarks(draw(v)), nil
}

// firstDrawing returns the values of the first drawing, whose failure is the cell's.
func firstDrawing(values []any, err error) []any {
	if errors.Is(err, context.Canceled) {
		sayStopped(err)
		return nil
	}
	Check(err)
	return values
}

// bundlesOf makes the outputs of values. Pictures are encoded side by side.
func bundlesOf(values []any, scale int) ([]bundle, error) {
	bundles, errs := make([]bundle, len(values)), make([]error, len(values))
	var all sync.WaitGroup
	for i, v := range values {
		all.Go(func() {
			defer func() { // here nobody else could
				if r := recover(); r != nil {
					errs[i] = fmt.Errorf("nb: show: %T: panic: %v", v, r)
				}
			}()
			bundles[i], errs[i] = bundleOf(v, scale)
		})
	}
	all.Wait()
	return withFlaws(bundles), errors.Join(errs...)
}
