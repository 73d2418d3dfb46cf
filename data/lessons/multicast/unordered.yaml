algorithm: multicast/unordered
title: Each copy of the account takes its own update first. One ends at 1111, the other at 1110.
processes: [P1, P2]
account: 1000
steps:
  - P1 multicasts deposit +100
  - P2 multicasts interest +1%
expect: {accounts: [1111 at P1, 1110 at P2], violates: [total order, replicas equal]}
