algorithm: multicast/acknowledged-impatient
title: Each delivers its own update before the other can arrive. The copies end at 1111 and 1110.
processes: [P1, P2]
account: 1000
steps:
  - P1 multicasts deposit +100
  - P2 multicasts interest +1%
expect: {accounts: [1111 at P1, 1110 at P2], violates: [total order, replicas equal]}
