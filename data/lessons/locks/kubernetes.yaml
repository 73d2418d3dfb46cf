algorithm: locks/kubernetes
title: The leader is cut off, and steps down at its 10 s deadline. The candidate waits 15 s before it takes over.
processes: [A, B]
servers: [store, apiserver]
set: {writes: 1, look: 2s, B.work: 4s}
steps:
  - A asks
  - B asks at 1s
  - partition A <-> apiserver at 5s
expect: {holders: [A, B], applied writes: [B]}
stress: A deadline
