algorithm: election/ring-published
title: Only the process that starts an election can end it. P1 crashes, so its message circulates forever.
processes: [1, 2, 3]
steps:
  - P1 calls an election
  - P1 crashes
  - stop after P3 again
expect: {leader: none, violates: termination}
