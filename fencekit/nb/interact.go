package nb

import (
	"context"
	"errors"
	"os"
	"reflect"
	"runtime/debug"
	"slices"
	"time"

	"github.com/janpfeifer/gonb/gonbui"
	"github.com/janpfeifer/gonb/gonbui/protocol"

	"fence/internal/notebook/cellserver"
)

// Interact shows controls, waits until the reader has chosen values, and returns them. Use it when the rest of the cell
// needs those values. Later cells wait too; [Tweak] does not block.
//
// Below the controls, Interact displays the results of draw as [Show] would. Whenever the reader moves a control, it
// calls draw with the latest values, skipping intermediate ones, and replaces the output. Images have normal resolution
// while a control moves and double resolution at rest.
//
// Interact returns when the reader presses Done or interrupts the kernel, or when the page has not responded for three
// minutes. It then removes the controls, leaves the last output in place and returns the values of that output.
//
// If a redraw fails, for example in [Check], the error is shown as one line and the controls keep working. Call Check
// and [Must] only from the goroutine that runs draw, not from goroutines that it starts.
//
// Interact draws only once, with the initial values, if the page does not respond or there is no notebook server, as in
// VS Code, Voilà, an export or outside a notebook. Invalid controls stop the cell.
//
// Most notebooks should use [Tweak], which does not block the cells below it.
func Interact(draw func(Values) []any, controls ...Control) Values {
	checkControls(draw, controls)
	flush()
	s, v := &stage{draw: draw}, initialValues(controls)
	values := firstDrawing(evaluate(draw, v)) // before the controls, so that a cell that fails leaves none
	if len(controls) == 0 || !Live() || cellserver.WantsWidgets() || Context().Err() != nil {
		Check(s.show(values, resting))
		if len(controls) > 0 && cellserver.WantsWidgets() && Context().Err() == nil {
			Check(out.display(smallPrint(v.label()+" "+useTweak), ""))
		}
		out.sync()
		return v
	}
	p := newPage(controls)
	Check(p.show())
	note := ""
	defer func() { // even if a drawing panics: no dead controls shall stay behind
		p.close(note)
		out.sync()
	}()
	Check(s.show(values, resting))
	if p.connect() {
		v = s.follow(p, v)
	} else if Context().Err() == nil {
		note = "The controls could not be connected to the kernel; this is the drawing for the values with which they begin."
	}
	s.settle()
	return v
}

// useTweak is the note for the front ends in which only standard widgets can reach the kernel.
const useTweak = "The controls of nb.Interact do not work in VS Code or Voilà; use nb.Tweak."

// Live reports whether the cell runs in a kernel that belongs to a notebook server, so that a reader may have the page
// open.
func Live() bool {
	return os.Getenv(protocol.GONB_PIPE_ENV) != "" && os.Getenv(protocol.GONB_JUPYTER_KERNEL_ID_ENV) != ""
}

// stage is where a drawing stands: a place for each of its values.
type stage struct {
	draw  func(Values) []any
	ids   []string
	shown []bundle // what stands there
	last  []any    // the values of the last whole drawing
	scale int      // of that
}

// follow draws whenever the page says something new, until it has no more to say. It returns the last values drawn.
func (s *stage) follow(p *page, v Values) Values {
	// A drawing leaves megabytes behind and lives for a moment: collecting them less often spares a fifth of the work.
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	tick := time.NewTicker(p.look)
	defer tick.Stop()
	for {
		texts, onTheMove, done := p.latest()
		scale := resting
		if onTheMove && !done {
			scale = moving
		}
		if now := (Values{v.controls, texts}); texts != nil && !slices.Equal(texts, v.texts) {
			if s.again(now, scale) {
				v = now
			}
		} else if scale == resting {
			s.settle()
		}
		if done {
			return v
		}
		select {
		case <-Context().Done():
			return v
		case <-p.wake:
		case <-tick.C:
			if p.gone() {
				return v
			}
		}
	}
}

// again draws anew. A drawing that was interrupted leaves the one before, and is none; one that failed leaves its line.
func (s *stage) again(v Values, scale int) bool {
	values, err := evaluate(s.draw, v)
	switch {
	case errors.Is(err, context.Canceled):
		return false
	case err != nil:
		values = []any{err}
	}
	if err := s.show(values, scale); err != nil {
		_ = s.show([]any{err}, scale)
	}
	return true
}

// settle shows the last drawing as it is at rest.
func (s *stage) settle() {
	if s.scale == moving {
		_ = s.show(s.last, resting) // it could be shown before
	}
}

// show shows the values in their places. What stands there already is not sent, and places that are left over become empty.
func (s *stage) show(values []any, scale int) error {
	bundles, err := bundlesOf(values, scale)
	if err != nil {
		return err
	}
	s.last, s.scale = values, scale
	for len(bundles) < len(s.ids) {
		bundles = append(bundles, textBundle(""))
	}
	for i, b := range bundles {
		if i == len(s.ids) {
			s.ids, s.shown = append(s.ids, "fence-output-"+gonbui.UniqueId()), append(s.shown, bundle{})
		}
		if reflect.DeepEqual(b, s.shown[i]) {
			continue
		}
		if err := out.display(b, s.ids[i]); err != nil {
			return err
		}
		s.shown[i] = b
	}
	return nil
}
