algorithm: multicast/reliable
title: P1 crashes, and only P2 has its message. P2 sends it on, so P3 gets it too.
processes: [P1, P2, P3]
steps:
  - P1 multicasts m
  - P3 loses m from P1
  - P1 crashes
expect: {P2 delivers: [m], P3 delivers: [m]}
stress: P2 sends it on
