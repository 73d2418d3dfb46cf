// Package termination simulates algorithms that detect the end of a distributed computation.
//
// A computation has terminated when every process is idle and every channel is empty. No single process can observe
// this: all may be idle while a message that will wake one of them is in flight. A detector must never announce
// termination early, and must announce it eventually.
//
// # Algorithms
//
// Run or compare the algorithms through [Family]. All of them observe the same computation: P1 starts with one job, and
// jobs send further jobs over c channels, m jobs in total.
//
//	algorithm          correct    control messages      needs
//	snapshot           yes        c + n - 1 each round  FIFO, a strongly connected graph
//	tanenbaum          deadlocks                        a tree: elsewhere it waits for an answer that never comes
//	tanenbaum-mended   yes        2c each round         FIFO
//	dijkstra-scholten  yes        m                     a computation that starts at one process
//	safra              yes        n each round          a ring for its token
//
// Jobs and markers follow the channels, and answers travel back along them. Reports and tokens go directly to their
// receivers. None of the detectors survives a crash or a lost message.
//
// The algorithm tanenbaum follows textbook accounts of Tanenbaum's proposal. It can deadlock, and [SmallestDeadlock]
// searches all graphs for the smallest example. The proposal also does not say when a process has to be idle. It must
// be idle at its first marker: tanenbaum-late-look checks at the last one, and announces termination too early.
//
// # Logs
//
// In a log of the family termination, the event "announce" says that all work is done. A message is outstanding until
// its "process" or "drop" event, or until "recv" in a log without "process" events. A process is busy between a "begin"
// and an "end" with span=active. The detector's own messages have control=1.
package termination
