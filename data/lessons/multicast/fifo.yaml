algorithm: multicast/fifo
title: Message “b” overtakes “a”. P2 sees a gap in the sequence numbers, and holds “b” until “a” arrives.
processes: [P1, P2]
steps:
  - P1 multicasts a
  - P1 multicasts b
  - P2 receives b
  - P2 receives a
expect: {P2 delivers: [a, b]}
stress: P2 holds b
