package picker

import (
	"fence/fencekit/lesson"
	"fence/fencekit/nb"
	"fence/fencekit/protocol"
	"fence/plots"
)

// Lesson returns the step-by-step diagram of an algorithm's built-in lesson, as drawn by fence explain.
func Lesson(f *protocol.Family, algorithm string) *plots.Figure {
	solution := nb.Must(nb.Must(lesson.Load(f, algorithm)).Run(nb.Context()))
	return nb.Must(plots.Steps(solution.Diagram))
}
