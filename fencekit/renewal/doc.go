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
// A loss is a takeover if another replica gets the lease while the holder is paused or still at work: stale writes follow, and a
// fence stops them. It is a step-down if the holder has stopped by then: there is no leader for a while, and no fence helps.
//
//	kubernetes, openshift            replicas look themselves, and count from when they saw the last renewal
//	etcd, zookeeper, kafka, patroni  the server ends the lease
//	redlock, shedlock, sqs           never renewed: the section has to end before the lease
//	redisson, dynamodb, consul       renewed; the others try again by themselves
//
// # Assumptions, and what is not promised
//
// The holder is paused as the recorded processes were, at instants that have nothing to do with its renewals, its work or the
// outages. An outage is a stall: requests wait, for everybody, and are answered when it ends. Clocks are right. The lock is held
// all the time. Where no stretch was long enough, nothing is extrapolated from the shorter ones: [Advice] says what the recording
// rules out, and how long to record.
package renewal
