// Package player writes a page to send: one file that plays a run as a story of ten seconds, and needs neither a network nor
// this program.
//
// # The problem
//
// Who is told that an expired lock destroys data asks how, how often, and what helps. A picture answers the first for one
// run, a table the second, and neither can be played with. The page has both, and the controls between them: it plays races
// between lock holders, moves the margin of the check and switches the fence, and shows what each costs over all runs.
//
//	race := nb.Must(player.Lease(nb.Context(), fencekit.New()))  // or player.Log for any log of events
//	nb.Show(race)
//
// # How
//
// No posture and no margin changes what happens before a write is sent, so that everything under the controls is computed
// beforehand. The pictures are drawn here, in SVG with places in per cent, which fits every screen without a script; marks
// carry the times and margins at which they are there, and the script in the page shows and hides them, sets the width of the
// margin's band and moves the points on the curves. So there is one
// drawing, with scripts and without, and its labels are text wherever they come from.
//
// The engine in WebAssembly would add 1.8 MB, and would not run where a page's policy forbids it.
//
// # What is not promised
//
// The counts are those of the experiment that it is given, as [fencekit.Compare] has them. The races are picked to be read,
// and say nothing about how often there are such. A log of more events than [MostEvents] is shown up to there, and the page
// says so.
package player
