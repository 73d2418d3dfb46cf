// Package player writes interactive HTML pages that animate a run. A page is a single file that needs neither a network
// nor Fence, so it can be sent to anybody.
//
// The page from [Lease] shows how an expired lock destroys data, how often, and what prevents it. It plays races
// between lock holders as ten-second stories. The reader can move the margin of the expiry check, switch the fence on
// and off, and see the cost of each choice over all runs.
//
//	race := nb.Must(player.Lease(nb.Context(), fencekit.New()))  // or player.Log for any log of events
//	nb.Show(race)
//
// [Log] plays any log event by event, and [Explained] a run with the sentences of its steps. [Steps] steps through a
// lesson's diagram, and [Incident] writes the page of a post-mortem. Each returns a [Page].
//
// The counts come from the given experiment and equal those of [fencekit.Compare]. The races are chosen for clarity,
// and do not show how common such races are. A log with more than [MostEvents] events is truncated, and the page says
// so.
//
// The curves show newer_overwritten, and aborted plus refused, at every margin. The events of a log are spaced by order,
// and simultaneous events of one process share a dot. Above 40 dots, the page plays four a second.
//
// # Design
//
// Posture and margin do not affect anything that happens before a write is sent, so the results for all control
// settings are computed in advance. The diagrams are SVG with positions in per cent, which fits every screen without a
// script. Each mark carries the times and margins at which it is visible. The page's script only shows and hides marks,
// sets the width of the margin's band and moves the points on the curves. The same drawing therefore serves with and
// without scripts, and its labels are always plain text, whatever their source.
//
// Embedding the engine as WebAssembly would add 1.8 MB, and would not run where a page's security policy forbids it.
package player
