algorithm: locks/posthog-zombie-fences-the-owner
title: Client A has lost its lease, but reopens the store and gets the newest token. The store then refuses the holder B.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, service]
expect:
  violates: [mutual exclusion, no unlocked write applied, no newer grant's work overwritten]
stress: store gives it token 3
