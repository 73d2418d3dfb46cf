algorithm: mutex/ricart-agrawala
title: Two ask at once. The older timestamp enters first; the other waits for its reply.
processes: [P1, P2, P3]
steps:
  - P1 asks at 8
  - P3 asks at 12
expect: {order of entry: [P1, P3]}
stress: P1 defers
