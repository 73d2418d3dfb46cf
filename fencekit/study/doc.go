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
//
// # The cache
//
// A sweep is computed again if its words, the contents of a file that it reads, the sources of Fence, the version of Go
// or the architecture differ, and if the entry is damaged. The cache holds 256 MB, and drops what was used longest ago.
// FENCE_CACHE names its folder, or is off.
//
// These are never kept: a result above 64 MB; a sweep that was interrupted or reads a pipe; one of a family of your
// own, or of ours with anything changed; and any while a module that Fence imports is replaced by a folder. A sweep
// under a slider uses what is kept, and adds nothing.
//
// Frames and tables also go into GoNB's own cache, with cache.Cache("mine", func() study.Table { … }). That keeps a
// sweep of your own family until you reset its key, whatever you change.
//
// A kept sweep knows its engine by sources that are compiled in. A version says nothing of an edited checkout, and the
// files on the disk nothing of a program that was built before they were edited. The price is 5 MB in each program that
// imports study.
//
// # Long sweeps
//
// From 200,000 trials or 1,000 runs a sweep shows its progress in a notebook. After an interrupt, Sweep gives a cell
// the rows that are done, SweepFamily ends the cell, and both end a program with status 1.
package study
