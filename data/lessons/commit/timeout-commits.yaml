algorithm: commit/timeout-commits
title: P2 has voted yes, hears nothing and commits. But P1 has voted no.
processes: {P1: {vote: no}, P2: {vote: yes}}
steps:
  - crash coordinator after the votes
expect: {committed: [P2], aborted: [P1], violates: all commit or none}
