algorithm: termination/known-children
title: P1 has not heard from any child yet, so it announces termination. But its job is still in transit.
processes: [P1, P2]
steps:
  - P1 sends a job to P2
  - P1 finishes
  - stop
expect: {announcement: too early, violates: no false announcement}
stress: P1 does not count it
