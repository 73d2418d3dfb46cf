algorithm: locks/clientgo-unequal-lease-durations
title: A's lease lasts 30 s, but B assumes that it lasts 10 s. B takes over between two of A's renewals.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, apiserver]
set: {B.start: 1s, B.work: 3s, B.writes: 1}
expect:
  violates: [mutual exclusion, no unlocked write applied, no work destroyed, no newer grant's work overwritten]
stress: B takes over
