// Package renewal says how often a lease is lost, how often a stale write then gets past it, and which settings would do.
//
// # The problem
//
// A holder renews its lease every few seconds, until something is in the way. Its process stops, for one garbage collection or
// for ten back to back. The lock service stalls. Or the lease is never renewed, and the work takes longer. How often that happens
// depends on your own machines and jobs, so it is computed from recordings of them.
//
// # The computation
//
// No time is simulated. A recording is cut into stretches in which no renewal gets through. Each has a chance to lose the lease:
// it begins at any instant between two renewals, and the others look at any instants of their own. Stretches that are close
// together are one incident, which loses the lease at most once. The sum over the incidents, divided by the time recorded, is the
// rate. The tests of package locks hold it to simulated runs, and interop/clientgo holds it to client-go itself.
//
// Pauses are one stretch until the process has run for 50 ms more than it stood still: ten collections with 15 ms
// between them are one, and pauses of 2 ms in every 30 are not. Pauses without times stay single. Stretches less than a
// minute apart are one incident; it ends after ten minutes, unless they are less than a second apart. A lease that ends
// after a pause, while the work goes on, is lost too.
//
// Of several recordings of pauses the mean of their rates counts, since each replica leads for its share of the time;
// more recordings than replicas count by their time. The servers of a lock service watch the same time, so their
// recordings are no more evidence than one. The interval is Fay and Feuer's for weighted counts.
//
// In an outage a holder gives up retry + deadline after its last renewal: that of Consul after one TTL, that of
// ZooKeeper after two thirds of its session, and one without a deadline at the end of its lease. A new holder comes a
// failover time after the outage; Patroni's old primary is back at once.
//
// A loss is a takeover if another replica gets the lease while the holder is paused or still at work: stale writes follow, and a
// fence stops them. It is a step-down if the holder has stopped by then: there is no leader for a while, and no fence helps.
//
//	kubernetes, openshift            replicas look themselves, and count from when they saw the last renewal
//	etcd, zookeeper, kafka, patroni  the server ends the lease
//	redlock, shedlock, sqs           never renewed: the section has to end before the lease
//	redisson, dynamodb, consul       renewed; the others try again by themselves
//
// # Doubts
//
// Readers list what they passed over, each with the longest stop that it may stand for. If one could lose today's lease
// or the proposed one, [Advice.Doubts] names it, and the advice has no all-clear and no proposal. Recordings that have
// the same stops at the same times count once.
//
// # Assumptions, and what is not promised
//
// The holder is paused as the recorded processes were, at instants that have nothing to do with its renewals, its work or the
// outages. An outage is a stall: requests wait, for everybody, and are answered when it ends. Clocks are right. The lock is held
// all the time. Where no stretch was long enough, nothing is extrapolated from the shorter ones: [Advice] says what the recording
// rules out, and how long to record.
package renewal
