algorithm: termination/safra
title: The job counts add up to 0 although P2 is busy. P1 has received a job meanwhile, so it checks again.
processes: [P1, P2]
steps:
  - P1 sends a job to P2
  - P1 finishes
  - P2 receives token
  - P2 receives job
  - P2 sends a job to P1
  - P1 receives job
  - P1 finishes
  - P1 receives token
  - P2 finishes
expect: {announcement: after the end}
stress: P1 is black
