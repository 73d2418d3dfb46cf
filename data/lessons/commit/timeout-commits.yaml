algorithm: commit/timeout-commits
title: P1 has voted yes, hears nothing and commits. But its vote was lost, and the decision is abort.
processes: {P1: {vote: yes}}
steps:
  - coordinator loses vote
  - P1 loses abort
expect: {decision: abort, committed: [P1], violates: all commit or none}
stress: P1 stops waiting
