algorithm: commit/two-phase
title: All vote yes, so the decision is commit. P2 misses it, and is blocked while the coordinator is down.
processes: {P1: {vote: yes}, P2: {vote: yes}}
steps:
  - P2 loses commit
  - coordinator crashes after P1 commits
  - coordinator restarts after 100ms
expect: {decision: commit, committed: [P1, P2]}
stress: coordinator crashes
