algorithm: locks/kubernetes
title: The leader is cut off. It steps down at its deadline of 10 s, before the candidate has waited out the 15 s.
processes: [A, B]
servers: [store, apiserver]
set: {writes: 1, look: 2s, B.work: 4s}
steps:
  - A asks
  - B asks at 1s
  - partition A <-> apiserver at 5s
expect: {holders: [A, B], applied writes: [B]}
stress: A deadline
