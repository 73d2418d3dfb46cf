// Package election lets processes agree on a leader after theirs has crashed.
//
//	algorithm      messages                      who wins          a crash during the election
//	bully          n²-1 if the lowest starts     the highest id    it is held again
//	ring           2kn for k that start          the highest id    is skipped, and the election ends
//	ring-published the same                      the highest id    of who started it: its message circles for ever
//	chang-roberts  3n-1 if the lowest starts     the highest id    stops it
//	raft           2(n-1) if votes do not split  who is first      it is held again
//
// Acknowledgements, heartbeats and pings are counted apart. In chang-roberts the ids stand in rising order here; if they stand in random order and
// all start, there are n(1 + 1/2 + … + 1/n) messages on average, and n for the announcement.
//
// # Faults
//
// Bully and ring survive crashes and restarts while leaders are watched (the knob watch); raft also survives loss, duplicates and
// partitions, as long as a majority is up. A process that is back holds an election at once, as in the textbooks, so in bully and ring
// two may lead for a few messages. Garcia-Molina's own algorithm prevents that: it first halts all lower processes.
//
// # One's own algorithm
//
// Write an [Algorithm], and give it to [Own] and [protocol.Family.Mark].
//
// # What is not promised
//
// A crash is known only by silence, and a slow message, a long pause and a partition are as silent. So each algorithm can have two leaders at
// once: in bully and ring also in one term, as after a partition, in which each side elects. In raft a leader needs a majority, so that no
// term has two. The old leader still takes itself for one until it hears of the new one. So raft waives "one leader at a time":
// violated_pct of its costs leaves that rule out, and the rule's own column has it.
//
// What they write needs a check at the store. With the knob writes each leader gets a rising token from a store, which then refuses all
// older ones.
package election
