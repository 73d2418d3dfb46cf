// Package locks simulates a lock service, its clients and a store, with the ways in which leases fail in the field.
//
// # The problem
//
// A lease is true at the service and believed at the client. The two disagree when a renewal stalls, a grant arrives late, a
// contender's clock is ahead, a replica forgets, or an old unlock is sent again. Package lease counts millions of writes in a model
// that has none of these. Here each is a knob, for all clients or for one (P2.lease), and an algorithm is a preset of knobs:
//
//	plain                         the defaults
//	kubernetes, etcd, redlock, …  the systems of package renewal
//	redisson-watchdog-starved, …  public reports of locks that failed
//
// The clients are P1 to Pn, the service is svc (or R1, R2, … for Redlock), and the store is S. The log of a run is a lease log, and
// every verdict and counter is that of [audit.Lease]. Run a changed config with Family.RunConfig, which completes the log.
//
// # What is not promised
//
// There is one lock and one object. A preset has a system's timing and what it compares, not its code. A replicated service is one
// node that fails over. The service and the store talk in one atomic step. Runs are judged by seeds, not in every order.
package locks
