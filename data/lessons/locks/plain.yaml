algorithm: locks/plain
title: A wakes after its lease has expired. The store has seen token 42, so it refuses 41.
processes: [A, B]
servers: [store, service]
last-token: 40
set: {lease: 10s, work: 4s, writes: 1, fence: lower, A.pause: 14s, A.pause-at: 3s}
steps:
  - A asks
  - B asks at 1s
expect: {holders: [A, B], applied writes: [B], refused writes: [A], violates: mutual exclusion}
stress: store refuses
