algorithm: mutex/lamport-queue
title: Each keeps the same queue. P1 is first in it and enters; P2 enters when the release arrives.
processes: [P1, P2]
steps:
  - P1 asks at 8
  - P2 asks at 12
expect: {order of entry: [P1, P2]}
stress: P2 is first
