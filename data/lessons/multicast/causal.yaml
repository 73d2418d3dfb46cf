algorithm: multicast/causal
title: P2 sends “b” after it has seen “a”. P3 gets “b” first, and holds it back until “a” arrives.
processes: [P1, P2, P3]
steps:
  - P1 multicasts a
  - P2 multicasts b after P2 delivers a
  - P3 receives a after P3 holds b
expect: {P1 delivers: [a, b], P2 delivers: [a, b], P3 delivers: [a, b]}
stress: P3 holds b
