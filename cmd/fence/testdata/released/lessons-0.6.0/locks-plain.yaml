algorithm: locks/plain
title: "A plain lease is not enough: client A pauses, and writes after its lease has expired. Only the store stops it."
processes: [A, B]
servers: [store, service]
last-token: 40
set: {lease: 10s, work: 4s, writes: 1, fence: lower, A.pause: 14s, A.pause-at: 3s}
steps:
  - A asks
  - B asks at 1s
expect: {lock holders in order: [A, B], clients whose writes were applied: [B], refused writes: [A], violates: mutual exclusion}
stress: store refuses
caption: |
  The lock alone fails: A and B both think that they hold it.
  The data is safe because the store checks fencing tokens: it has seen B's 42, so it refuses A's 41.
