// Package sim runs message-passing protocols in virtual time, so that one seed is one run, to the byte of its log.
//
// # The problem
//
// A protocol is wrong in one order of messages out of a million, and a test that waits on real clocks and sockets meets
// another order each time. Here time, order, chance and faults are inputs: a run can be had again, made worse by hand,
// gone through in every order, and cut down to the few steps that matter.
//
// # Processes
//
// A [Process] is three methods, Start, Receive and Timeout, called one at a time. All that it sees of the world comes
// through its [Env]: its own clock, its own random numbers, the network, timers on its own clock, stable storage. What
// is to happen stands in a queue ordered by true time and, at one time, by the order in which it was put there.
// Goroutines under a fake clock would run in the order of Go's scheduler.
//
// # Network
//
// A [Rule] says what becomes of a message. Rules are asked in order until one does not pass:
//
//	Delay(d)          it arrives after a duration drawn for it
//	Loss(p), Lose(r)  it is lost, with probability p, or for reason r
//	Duplicates(p)     a copy is made; the rules after it decide about either
//	FIFO()            what later rules deliver does not overtake on one channel
//	Reorder(p, d)     what later rules deliver is held up with probability p
//	Only(match, r)    the rule r, for the messages that match
//	During(t, u, r)   the rule r, from one instant to another
//
// Each message has random numbers of its own for each rule, named by sender, receiver and its number between the two.
// A message lost, or a rule added for some of them, changes nothing for the others.
//
// # Faults
//
// A [Fault] happens at a true instant: a crash with or without stable storage, a restart, a true pause after which the
// process goes on with what it knew, a step of a clock, a partition in one or both directions, its healing, messages held
// and released. [DrawFaults] draws a schedule by chance; from then on it is like one written by hand. A [Script] is a
// whole run in that form: what became of each message, when nodes started, the faults.
//
// # Log
//
// With Config.Log a run is a trace.Log of family Config.Header.Family, with the events send, recv, drop, timer, the
// faults, and what processes record themselves. A message is named m1, m2, … in the order of sending; its type and, where
// it says more, its label stand beside it. Lamport and vector stamps are computed from the log, not carried.
//
// # Lessons
//
// A process tells why it decides as it does with [Env.Say] and [Env.Show], which only a run with Config.Explain keeps. A [Cue]
// is a step that a person asks for, such as "P2 receives request from P1" or "crash C after the votes": a run follows its cues
// in order, and refuses one that cannot happen.
//
// # Exploration
//
// [Explore] runs the same processes under every order of starts, arrivals, timeouts and a few faults, keeps a digest of
// each state so as not to go on from one twice, and brings a violation back as short as it can be made: as moves, as a
// script that [Run] replays, and as a log to draw.
//
// # Assumptions
//
// A message is not changed once it is sent, and a process reads nothing but its Env and starts no goroutine; [RunTwice]
// finds most of those that do. A handler takes no time: work that takes time is a timer.
//
// # What is not promised
//
// An exploration that finds nothing has shown its own space: so many nodes, so many faults, draws as the seed has them.
// A digest can in theory be that of another state. Memory grows with the states, 100 bytes each or so, and with the
// events of a log, about 250 bytes each.
//
// # Design
//
// An algorithm's words are events that only an explained run has, so stored logs do not change with the wording.
// Env.Say copies its arguments and calls none of their methods, so that they stay on the stack: a run without words
// allocates nothing for them.
//
// Explore runs the same processes in every order and keeps a 128-bit digest of each state. What a process does in one
// state on one input is found out once, which is five times as fast as running every branch from the start. Orders of
// moves that commute are left out; that loses no state.
package sim
