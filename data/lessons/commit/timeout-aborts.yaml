algorithm: commit/timeout-aborts
title: P2 has voted yes, hears nothing and aborts. But the decision was commit.
processes: {P1: {vote: yes}, P2: {vote: yes}}
steps:
  - P2 loses commit
  - coordinator crashes after P1 commits
expect: {committed: [P1], aborted: [P2], violates: all commit or none}
