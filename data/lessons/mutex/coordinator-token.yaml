algorithm: mutex/coordinator-token
title: There is one token. It goes back to the coordinator, which hands it to the next in the queue.
processes: [P1, P2, P3]
servers: [coordinator]
steps:
  - P1 asks at 1
  - P2 asks at 12
  - P3 asks at 8
expect: {order of entry: [P1, P2, P3]}
stress: coordinator grants P2
