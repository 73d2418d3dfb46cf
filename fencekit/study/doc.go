// Package study takes a study from the sweep to the figure in a paper, in a notebook's cell or in a program:
//
//	t := study.Sweep("lease=3s,5s,10s", "margin=0s..2s/250ms", "trials=2000").Where("posture", "check")
//	t.Plot("margin", "abort_pct").By("lease").YRange(0, 100).Size("3.5in", "2in").Save("fig3.png", "fig3.pdf")
//
// It is a thin layer over fencekit, frame and plots, and its words are those of the command line. A column may be named without its
// unit: margin for margin_ms. Tables and figures are values: a method returns a changed copy. nb.Show shows both.
//
// # Mistakes
//
// Nothing here returns an error. A mistake ends the cell or the program as nb.Must does, with one line that names the nearest right
// word; under a slider it ends only the drawing. A program that must go on uses the packages below: [Table.Frame], [From],
// [Figure.Figure] and [Wrap] lead there and back.
package study
