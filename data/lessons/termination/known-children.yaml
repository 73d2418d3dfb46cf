algorithm: termination/known-children
title: P1 has heard of no child yet. It announces the end while its job is on the way.
processes: [P1, P2]
steps:
  - P1 sends a job to P2
  - P1 finishes
  - stop
expect: {announcement: too early, violates: no false announcement}
stress: P1 does not count it
