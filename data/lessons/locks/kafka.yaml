algorithm: locks/kafka
title: A consumer pauses for longer than its session. Its partition goes to B, and both write their results.
processes: [A, B]
servers: [store, broker]
set: {writes: 1, A.pause: 60s, A.pause-at: 5s}
steps:
  - A asks
  - B asks at 1s
expect: {applied writes: [B, A], violates: [mutual exclusion, no unlocked write applied, no work destroyed, no newer grant's work overwritten]}
stress: store has no fence
