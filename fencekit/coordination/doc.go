// Package coordination counts what it costs to keep an invariant: messages, fsyncs, round trips, and availability during a partition.
//
// Orders arrive at n sites. In the workload seats each order takes the next seat, and no seat may be sold twice. In the workload likes an
// order is only recorded, and there is no invariant. For a seat, while nothing fails:
//
//	algorithm     messages      fsyncs  round trips              a seat is sold twice
//	none          n-1           n       0                        when a site has not heard of a sale
//	lease         7             2       3                        when a write arrives after its lease has expired
//	fenced-lease  7             3       3                        never
//	consensus     about 4(n-1)  n       1 at the leader, else 2  never
//
// A run has three phases with the same number of orders. Costs are counted in the first, in which nothing fails. Availability is counted
// in the second, in which one site is cut off. In the third, some messages stall for longer than a lease. The invariant is judged in all.
// During the partition, the lock service and the store stay on P1's side.
//
// # What is not promised
//
// Nothing is batched, and a lease is taken for each order; real systems spread both costs over many orders. An fsync takes no time.
// The lock service and the store are single servers, so the leases pay for one copy of the data where the others pay for n. Without
// coordination, no message is sent again, so a copy can miss orders.
package coordination
