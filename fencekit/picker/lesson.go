package picker

import (
	"fence/fencekit/lesson"
	"fence/fencekit/nb"
	"fence/fencekit/protocol"
	"fence/plots"
)

// Lesson returns the picture of the lesson that comes with an algorithm, which fence explain draws too.
func Lesson(f *protocol.Family, algorithm string) *plots.Figure {
	solution := nb.Must(nb.Must(lesson.Load(f, algorithm)).Run(nb.Context()))
	return nb.Must(plots.Steps(solution.Diagram))
}
