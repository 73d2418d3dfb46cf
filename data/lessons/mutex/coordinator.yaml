algorithm: mutex/coordinator
title: The coordinator grants one request at a time, in the order in which they reach it.
processes: [P1, P2, P3]
servers: [coordinator]
steps:
  - P1 asks at 1
  - P2 asks at 12
  - P3 asks at 8
expect: {order of entry: [P1, P2, P3]}
stress: coordinator queues
