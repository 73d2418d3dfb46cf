// Package multicast is about messages to a group: who delivers them, and in which order.
//
//	algorithm     messages a multicast  delivered after  order that it keeps
//	unordered     n                     1                none
//	reliable      n²                    1                none; what one process delivers, all do, also if the sender crashes halfway
//	fifo          n                     1                that of each sender
//	causal        n                     1                what happened before comes before
//	acknowledged  n + n²                2                causal, and the same everywhere
//	sequencer     n + 1                 2                causal, and the same everywhere
//
// Messages are counted as the sources do: a process sends a copy to itself too. How long it takes until all have delivered is in the
// time of a message, where nobody else multicasts.
//
// # The workload
//
// Members of a group keep copies of one bank account of 1000. P1, P3 and so on deposit 100, P2, P4 and so on add 1 % interest. In
// one order that makes 1111, in the other 1110. The first members to deliver P1's last message answer it, so that some messages depend on others.
//
// # One's own algorithm
//
// Write an [Algorithm], and give it to [Own] and [protocol.Family.Mark].
//
// # What is not promised
//
// A process that crashes while it sends the copies of a message leaves some members without it; only reliable makes good for that.
// acknowledged delivers nothing any more once a process has crashed, and sequencer once its server has. One that restarts takes part no more.
package multicast
