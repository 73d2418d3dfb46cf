// Package plots draws frames and logs: margin-versus-abort curves, lanes of a run, scoreboards, distributions, heat maps.
//
// # The problem
//
// A result is believed when it is seen. A figure for a paper has to be legible at the width of a column, in grey and to
// the colour-blind, say what it was made from, and come out the same every time; the same figure is wanted larger and
// light on dark for a screen. Package plots sits on gonum/plot and adds what that takes.
//
// # Charts
//
//	chart        shows                                                   from
//	Margin       aborts and corruption against the margin, margins in use a frame of fencekit.MarginSweep
//	Pareto       what a margin costs against the risk that it leaves     the same
//	Postures     the scoreboard as bars with intervals                   a frame of fencekit.Compare
//	Sources      what each source of failure does under each posture     a frame of fencekit.Sources
//	Failover     what a service that forgets numbers does                a frame of fencekit.Failover
//	Curves       measured points over the lines of formulas              any frame
//	Band         signed values over the band in which they should lie    any frame
//	Intervals    figures, and the interval in which each should lie      any frame
//	ECDF         the share of values up to each                          any frame
//	Histogram    how often values lie where                              any frame
//	Heatmap      a figure over two parameters                            a frame of fencekit.Grid, or any
//	Lanes        a run, lane by lane                                     any trace.Log
//	MarginLanes  a margin as a band on a few leases, beside its curves   a trace.Log, and a frame of fencekit.MarginSweep
//	Graph        channels, trees and lattices                            any graph.Graph
//	Sky          satellites, their fixes and the predicted error ellipse the frames of a gps.Result
//	Panels       several figures in one, labelled (a), (b), (c)          figures
//
// A chart of frames is a struct whose zero value, or nearly that, suits the frame of an experiment; its fields name
// columns and say what is wanted, and its method Figure validates both and returns a Figure. Lanes is a plotter of
// gonum's as well and can stand among others.
//
// Curves and Margin take a Finish: limits, ticks, the place of the legend, reference lines, notes, and gonum's plotters on top.
// Layout is Panels with choices, and FromGonum makes a figure of a whole plot of gonum's.
//
// # Figures
//
// A Figure has a title, a caption, an alternative text and an origin: the program, the command, the seed and the
// parameters that make it again. Its theme and its size can be changed until it is drawn. Bytes and Save write it:
//
//	png   300 pixels an inch, with title, caption, alternative text and origin in chunks of text
//	svg   text stays text; title, description and metadata at its head
//	pdf   text as outlines, no font embedded; the same texts in its information
//	eps   text as outlines; the same texts as comments
//
// # Assumptions
//
// Text in figures has ^{…} for a superscript, _{…} for a subscript and \it{…} for italics.
// Names that come with the data are shown as they
// are. The typeface is Liberation Sans, or Liberation Serif.
//
// # What is not promised
//
// Text in PDF and EPS cannot be selected or searched. Liberation has Latin, Greek and Cyrillic letters and the signs of
// mathematics that charts need; others become numbered labels, with their code points below the figure and the letters
// themselves in its Text. In SVG they stay text, and the reader's own typefaces stand in. An SVG
// seen without Liberation, Arial or Helvetica has its letters stretched or narrowed to the widths of theirs. Bytes are the same from run to run; on
// another architecture floating point may be rounded otherwise, so that an edge may differ by a shade.
//
// # Design
//
// A figure is drawn when its bytes are asked for, so its theme and size can change until then. A chart is a struct of
// column names with a method Figure, which validates the frame.
//
// Text becomes outlines in PNG, PDF and EPS. gonum's own PDF text is Windows-1252 and embeds 218 kB of typeface, and
// its canvas takes no part of a typeface. The price is that text in a PDF cannot be searched. In SVG it stays text.
//
// Zero has a place of its own on a logarithmic axis. A small number added to every value would look like a measurement.
//
// No text lies over another. A test checks the rectangles of all texts in every theme and at both widths. A height that
// is too small is refused.
//
// In lanes an arrow is straight. One that bends around the events on its way seems to run backwards in time. Its style
// and its one head tell it from the arrows that it crosses.
//
// Each event's label looks for its own place, and labels without room are listed beside the picture. One side for all
// labels of a lane leaves a third of them without room; simulated annealing rearranges all of them when one event
// changes.
//
// In the picture of a trace, spans are stacked in the order in which they began, as in a flame graph, so most calls
// cross no other span.
//
// A long name is cut. If it then looks like another, it gets a numbered label and stands whole below the figure.
// Control characters are shown as escapes.
package plots
