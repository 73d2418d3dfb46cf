algorithm: consensus/forgetful
title: P1 issues token 1 before anybody has a copy, and crashes. The next leader issues token 1 again.
processes: [P1, P2, P3]
steps:
  - P1 calls an election
  - P3 loses request from P1
  - P2 loses append from P1
  - P3 loses append from P1
  - client asks P1
  - P1 crashes after client has token
  - P2 calls an election
  - P3 loses append from P2
  - client asks P2
  - stop after client r2 has token
expect: {tokens: [1, 1], violates: tokens rise}
stress: P1 no majority yet
