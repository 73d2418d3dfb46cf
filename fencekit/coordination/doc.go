// Package coordination measures the cost of maintaining an invariant across sites: messages, fsyncs, round trips, and
// availability during a partition. Run or compare the algorithms through [Family].
//
// Orders arrive at n sites. In the seats workload, each order takes the next seat, and no seat may be sold twice. In
// the likes workload, an order is only recorded, and there is no invariant. The table gives the cost of one seat when
// nothing fails:
//
//	algorithm     messages      fsyncs  round trips              a seat is sold twice
//	none          n-1           n       0                        when a site has not heard of a sale
//	lease         7             2       3                        when a write arrives after its lease has expired
//	fenced-lease  7             3       3                        never
//	consensus     about 4(n-1)  n       1 at the leader, else 2  never
//
// A run has three phases with the same number of orders. Costs are measured in the first, in which nothing fails.
// Availability is measured in the second, in which one site is cut off; the lock service and the store stay on P1's
// side of the partition. In the third, some messages stall for longer than a lease. The invariant is checked in all
// three.
//
// # Limits
//
// Nothing is batched, and each order takes its own lease, whereas real systems spread both costs over many orders. An
// fsync takes no time. The lock service and the store are single servers, so the lease algorithms pay for one copy of
// the data while the others pay for n. The algorithm none never resends a message, so a replica can miss orders.
package coordination
