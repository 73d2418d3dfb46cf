algorithm: commit/two-phase
title: P2 misses the decision, and is blocked while the coordinator is down. The stored decision ends its doubt.
processes: {P1: {vote: yes}, P2: {vote: yes}}
steps:
  - P2 loses commit
  - coordinator crashes after P1 commits
  - coordinator restarts after 100ms
expect: {decision: commit, committed: [P1, P2]}
stress: coordinator has stored commit
