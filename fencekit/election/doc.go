// Package election simulates leader election: processes agree on a new leader after the old one has crashed.
//
// Run or compare the algorithms through [Family]. To test your own, implement [Algorithm], wrap it with [Own], and pass
// the result to [protocol.Family.Mark].
//
//	algorithm       messages                      winner          after a crash during the election
//	bully           n²-1 if the lowest id starts  the highest id  the election is repeated
//	ring            2kn if k processes start      the highest id  the process is skipped, and the election ends
//	ring-published  2kn if k processes start      the highest id  if it was the initiator, its message circles for ever
//	chang-roberts   3n-1 if the lowest id starts  the highest id  the election stops
//	raft            2(n-1) if votes do not split  the fastest     the election is repeated
//
// Acknowledgements, heartbeats and pings are counted separately. The figure for chang-roberts is for ids in rising
// order around the ring. If the order is random and all processes start, it takes n(1 + 1/2 + … + 1/n) messages on
// average, plus n for the announcement.
//
// # Faults
//
// Bully and ring survive crashes and restarts as long as the leader is monitored (see the knob watch). Raft also
// survives message loss, duplicates and partitions, as long as a majority is up. A restarted process holds an election
// at once, as in the textbooks, so bully and ring may have two leaders for a few messages. Garcia-Molina's original
// algorithm prevents this by first halting all lower processes.
//
// # Two leaders at once
//
// A crash is detected only by silence, which a slow message, a long pause or a partition also causes. Every algorithm
// can therefore have two leaders at once. In bully and ring this can happen within one term, for example when each side
// of a partition elects its own. In raft a leader needs a majority, so no term has two, but the old leader acts as
// leader until it hears of the new one. Raft is therefore exempt from the rule "one leader at a time": in its cost
// table, violated_pct omits that rule, and the rule's own column reports it.
//
// A leader's writes thus need a check at the store. With the knob writes, each leader gets a higher token from a store,
// which then refuses all older tokens.
package election
