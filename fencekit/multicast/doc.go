// Package multicast simulates group messaging with different guarantees of delivery and order.
//
// Run or compare the algorithms through [Family]. To test your own, implement [Algorithm], wrap it with [Own], and pass
// the result to [protocol.Family.Mark].
//
//	algorithm     messages        latency  order
//	unordered     n               1        none
//	reliable      n + (n-1)(n-2)  1        none; all deliver or none does, even if the sender crashes halfway
//	fifo          n               1        each sender's own order
//	causal        n               1        happens-before
//	acknowledged  n + n²          2        causal, and the same at all processes
//	sequencer     n + 1           2        causal, and the same at all processes
//
// Messages are counted per multicast and, as in the literature, include the copy that a process sends to itself.
// Latency is the number of message delays until all processes have delivered, when no other multicast is in progress.
//
// # Workload
//
// The members of a group keep replicas of a bank account with a balance of 1000. P1, P3 and so on deposit 100, while
// P2, P4 and so on add 1 % interest. One order gives 1111, the other 1110. The first members to deliver P1's last
// message reply to it, so that some messages depend on others.
//
// # Faults
//
// If a process crashes while it sends the copies of a message, some members do not get it. Only reliable repairs this.
// The algorithm acknowledged stops delivering once any process has crashed, and sequencer once its server has. A
// process that restarts takes no further part.
//
// # Logs
//
// In a log of the family multicast, the event "create" makes a message. Its field "msg" names the message, and "to"
// lists the members. The event "deliver" hands a message to a member's application. A "send" with acks=MSG acknowledges
// that message, and a "state" event has a replica's content in its field "val". Missing messages and differing replicas
// count only if the log is marked as ended.
package multicast
