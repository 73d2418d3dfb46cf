algorithm: locks/kafka
title: A's session expires at 48 s, during a pause. The group learns that at its next heartbeat, at 51 s. A and B both write.
processes: [A, B]
servers: [store, broker]
set: {writes: 1, A.pause: 60s, A.pause-at: 5s}
steps:
  - A asks
  - B asks at 1s
expect: {applied writes: [B, A], violates: [mutual exclusion, no unlocked write applied, no work destroyed, no newer grant's work overwritten]}
stress: store has no fence
