algorithm: commit/two-phase-resend
title: The decision is lost on its way to P2. The coordinator sends it again until all have acknowledged it.
processes: {P1: {vote: yes}, P2: {vote: yes}}
steps:
  - P2 loses commit
expect: {decision: commit, committed: [P1, P2]}
stress: coordinator no ack
