algorithm: coordination/fenced-lease
title: P1's write stalls until its lease is over. The store refuses the old token, and P1 sells seat 2.
processes: [P1, P2]
servers: [service, store]
steps:
  - P1 takes an order
  - P2 takes an order at 40ms
  - store receives write from P1 at 160ms
expect: {sold: [seat 1 by P2, seat 2 by P1]}
stress: store refuses
