algorithm: coordination/none
title: Each site decides from its own copy and tells the other afterwards. Both sell seat 1.
processes: [P1, P2]
steps:
  - P1 takes an order
  - P2 takes an order
expect: {sold: [seat 1 by P1, seat 1 by P2], violates: no seat is sold twice}
