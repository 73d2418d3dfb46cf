algorithm: multicast/fifo
title: b overtakes a. Its number shows the gap, so P2 holds b back until a has come.
processes: [P1, P2]
steps:
  - P1 multicasts a
  - P1 multicasts b
  - P2 receives b
  - P2 receives a
expect: {P2 delivers: [a, b]}
stress: P2 holds b
