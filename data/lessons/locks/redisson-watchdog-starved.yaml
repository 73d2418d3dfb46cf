algorithm: locks/redisson-watchdog-starved
title: A's renewals stall while its job runs on. The lease expires, and two workers run at once.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, redis]
set: {A.stall-at: 15s, A.stall: 45s, A.work: 80s, B.start: 45s, B.work: 20s, B.writes: 1}
expect:
  violates: [mutual exclusion, no unlocked write applied, no work destroyed, no newer grant's work overwritten]
stress: A works on
