algorithm: locks/redlock
title: Client A pauses until its lock has gone to B. A's write still succeeds, because Redlock has no fencing token.
processes: [A, B]
servers: [store]
set: {writes: 1, look: 200ms, A.pause: 10s, A.pause-at: 1s}
steps:
  - A asks
  - B asks at 1s
expect:
  applied writes: [B, A]
  violates: [mutual exclusion, no unlocked write applied, no work destroyed, no newer grant's work overwritten]
stress: A wakes
