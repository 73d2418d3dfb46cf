algorithm: locks/posthog-zombie-fences-the-owner
title: The store issues the tokens. A wakes without a lease, opens it again, and fences out the real owner.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, service]
expect:
  violates: [mutual exclusion, no unlocked write applied, no newer grant's work overwritten]
stress: store gives it token 3
