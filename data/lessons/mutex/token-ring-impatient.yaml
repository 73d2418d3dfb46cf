algorithm: mutex/token-ring-impatient
title: P1 takes a slow token for lost and makes a second one. Two processes are inside at once.
processes: [P1, P2, P3]
steps:
  - P3 asks
  - P2 asks after P1 makes a new one
  - P3 receives token after P2 enters
  - stop
expect: {violates: mutual exclusion}
stress: P1 makes a new one
