// Package protocol is the ground on which families of protocols stand. A [Family] declares algorithms, rules, measures and knobs.
// Running, judging, exploring and measuring them, and testing the declaration itself, follow from that.
//
// # The problem
//
// Algorithms can be compared only if they run in the same world, are judged by the same rules and are counted in the same way. A
// rule should also judge what it was not written for: every order of messages, or the log of a real service.
//
// # A family
//
//	Algorithm      the nodes, and what its source claims: what it needs, breaks and costs
//	Rule, Measure  functions of a log alone
//	Knob           what a person may set; an exploration has smaller defaults
//
// [Family.Run] makes a log, [Family.Judge] judges any log, [Family.Explore] judges every order of messages and timers,
// [Family.Costs] counts and sets the formulas beside it, [Family.Strain] throws faults, and [Family.Check] is the test that every
// family passes. [Family.Mark] does all of that with an algorithm of one's own.
//
// # Promises
//
// Costs can count the runs that violate a rule which the algorithm promises: all but those that it Breaks or Waives. A twin poses as
// a right algorithm, and is held to the rules that it breaks. A promise is counted also where the setting is beyond what the source
// assumes, as with loss: that is what a sweep is to show. A run has kept its promises only if it came to its end and showed that the
// first of them held. Other runs without a violation are undecided, and in no share.
//
// # Settings
//
// A [Setting] has the number of processes, the seed and the values of knobs. Besides its own knobs, every family has these:
//
//	delay  how long a message takes; a family with a network of its own has none
//	loss   the share of messages that are lost
//	fault  what goes wrong, in the words of a script: at 50ms crash P2; at 90ms restart P2
//	       and spells of loss and duplicates: at 5ms lose 0.3 for 40ms; at 5ms duplicate 0.5 for 40ms
//	until  when the run ends at the latest
//
// # Assumptions
//
// Processes are those of package sim: all state in fields, none in maps. A rule is a safety property of a log, or about its end.
//
// # What is not promised
//
// An exploration ignores how long things take. It sees what processes record and what each of them could know, and not their
// messages. A rule that holds in all orders of three processes may break with four.
package protocol
