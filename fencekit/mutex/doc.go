// Package mutex is mutual exclusion by messages: processes take turns in a critical section without a lock service.
//
//	algorithm                messages an entry          entering  handing over  fair by happens-before
//	coordinator              3                          2         2             no, by timestamps neither
//	ricart-agrawala          2(n-1)                     2         1             yes
//	ricart-agrawala-1981     2(n-1)                     2         1             no
//	lamport-queue            3(n-1)                     2         1             yes
//	token-ring               1 if all want to enter     n/2       1             no
//	token-ring-closing       2 if all want to enter     n/2       1             no
//	maekawa                  3(k-1) if nobody competes  2         2             no
//	bakery                   3n+1 register accesses     -         -             no
//	                         if nobody competes
//
// Fair means: if a request happened before another, it is granted first. Entering is the time from the request where nobody competes,
// and handing over that from one leaving to the next entering, both in the time that a message takes. Messages that are sent together
// count once for the time. k is the size of a quorum, about 2√n. A ring takes n/2 on average if a request comes at any moment of a round,
// and more if it comes soon after the last entry, as it does in the runs with load 0.
//
// # One's own algorithm
//
// Write an [Algorithm], and give it to [Own] and [protocol.Family.Mark].
//
// # What is not promised
//
// A process that crashes, or a lost message, makes most algorithms stand still sooner or later. One that restarts has forgotten what it
// promised, so that two may be inside at once. token-ring-regenerating survives the loss of its token, but has two tokens after a
// process has paused for longer than a round should take. token-ring-closing survives crashes, and is as wrong about a pause.
package mutex
