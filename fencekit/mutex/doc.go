// Package mutex simulates distributed mutual exclusion: processes exchange messages to take turns in a critical
// section, without a lock service.
//
// Run or compare the algorithms through [Family]. To test your own, implement [Algorithm], wrap it with [Own], and pass
// the result to [protocol.Family.Mark].
//
//	algorithm                messages per entry         entering  handing over  fair by happens-before
//	coordinator              3                          2         2             no, not even with timestamps
//	ricart-agrawala          2(n-1)                     2         1             yes
//	ricart-agrawala-1981     2(n-1)                     2         1             no
//	lamport-queue            3(n-1)                     2         1             yes
//	token-ring               1 if all want to enter     n/2       1             no
//	token-ring-closing       2 if all want to enter     n/2       1             no
//	maekawa                  3(k-1) if nobody competes  2         2             no
//	bakery                   3n+1 register accesses     -         -             no
//	                         if nobody competes
//
// An algorithm is fair if a request that happened before another is granted first. Entering is the time from request to
// entry without contention. Handing over is the time from one process leaving to the next entering. Both are in message
// delays, and messages sent together count as one delay. k is the quorum size, about 2√n. Entering a ring takes n/2 on
// average if the request comes at a random moment of a round. It takes longer if the request comes soon after the last
// entry, as in runs with load 0.
//
// # Faults
//
// A crash or a lost message eventually blocks most of the algorithms. A process that restarts has forgotten its
// promises, so two processes may then be in the critical section at once. token-ring-regenerating survives the loss of
// its token, but ends up with two tokens if a process pauses for longer than a round should take. token-ring-closing
// survives crashes, but also mistakes a long pause for a failure.
//
// # Logs
//
// In a log of the family mutex, a process logs "request", and then either "begin" and "end", or "give-up". The field
// "span" or "lock" names the critical section. If the log has messages or fields after=ID, the audit also checks that
// requests are granted in causal order.
package mutex
