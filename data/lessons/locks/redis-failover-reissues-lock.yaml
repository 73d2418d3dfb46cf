algorithm: locks/redis-failover-reissues-lock
title: The promoted replica never saw A's lock. It grants the lock again, with the same token.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, redis]
set: {B.writes: 1}
expect:
  violates: [mutual exclusion, no unlocked write applied, no newer grant's work overwritten, tokens monotone]
stress: redis forgotten
