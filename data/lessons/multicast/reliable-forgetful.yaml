algorithm: multicast/reliable-forgetful
title: P3 sends the message on, as each receiver does. P2 delivers that copy too.
processes: [P1, P2, P3]
steps:
  - P1 multicasts m
  - P3 loses m from P1
  - P1 crashes
expect: {P2 delivers: [m, m], P3 delivers: [m], violates: delivered once}
