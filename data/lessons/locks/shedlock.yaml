algorithm: locks/shedlock
title: Nothing renews the lock. A's job runs past the limit lockAtMostFor, so B starts the same job too.
processes: [A, B]
servers: [store, database]
set: {writes: 1, A.work: 14m}
steps:
  - A asks
  - B asks at 1m
expect: {applied writes: [B, A], violates: [mutual exclusion, no unlocked write applied, no work destroyed, no newer grant's work overwritten]}
stress: B takes over
