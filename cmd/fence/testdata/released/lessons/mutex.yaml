algorithm: mutex/maekawa
title: Two quorums overlap and split their votes. The younger request gives a vote back, so the older one enters.
processes: [P1, P2, P3, P4]
steps:
  - P1 asks at 8
  - P4 asks at 12
  - P2 receives request from P1
  - P3 receives request from P4
  - stop after P1 enters
expect: {order of entry: [P1], still waiting: [P4]}
stress: P4 gives
