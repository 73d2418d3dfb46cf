// Package renewal says how often a stale write gets past a lease that its holder renews, and what would help.
//
// # The problem
//
// A holder renews its lease every few seconds, until its process stops: for a garbage collection, a full disk, a virtual
// machine that moves. If the pause outlives the lease, another replica takes over. The first one wakes up, believes that it
// still leads, and writes. How often that happens depends on the pauses of your own machines, so it is computed from a
// recording of them.
//
// # The computation
//
// No time is simulated. For each recorded pause [Curve.Loses] gives the chance that the lease is lost meanwhile: the pause
// begins at any instant between two renewals, and the others look at any instants of their own. The sum over the pauses,
// divided by the time recorded, is the rate. The tests of package locks hold it to simulated runs, and interop/clientgo holds
// it to client-go itself.
//
//	kubernetes, openshift            replicas look themselves, and count from when they saw the last renewal
//	etcd, zookeeper, kafka           the server ends the lease
//	redlock, shedlock                never renewed: the section has to end before the lease
//	redisson, dynamodb, consul       renewed; the others try again by themselves
//
// # Assumptions, and what is not promised
//
// The holder is paused as the recorded processes were, at instants that have nothing to do with its renewals, and one at a
// time. The lock service is reachable and its clock is right. The lock is held all the time. Where no pause was long enough,
// nothing is extrapolated from the shorter ones: [Advice] says what the recording rules out, and how long to record.
package renewal
