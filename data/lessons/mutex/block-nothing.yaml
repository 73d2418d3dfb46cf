algorithm: mutex/block-nothing
title: Everybody enters at once, so nobody waits. That is live, and not safe.
processes: [P1, P2]
steps:
  - P1 asks
  - P2 asks
  - stop
expect: {violates: mutual exclusion}
