algorithm: locks/openshift
title: The API server is down for a minute. The leader's deadline is longer than that, so it stays the leader.
processes: [A, B]
servers: [store, apiserver]
set: {writes: 1, look: 26s, A.work: 150s, B.work: 20s, timeout: 10s}
steps:
  - A asks
  - B asks at 1s
  - partition A, B <-> apiserver at 30s
  - heal at 90s
expect: {holders: [A, B], applied writes: [A, B]}
stress: A succeeds again
