algorithm: multicast/causal-with-gaps
title: b overtakes a. P2 does not check the sender's own entry of the vector, and delivers b first.
processes: [P1, P2]
steps:
  - P1 multicasts a
  - P1 multicasts b
  - P2 receives b
  - stop
expect: {P2 delivers: [b], violates: [FIFO order, causal order]}
