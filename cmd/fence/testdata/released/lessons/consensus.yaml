# A member may start with entries, given by their terms: P1: {log: [1, 1, 2]}
algorithm: consensus/raft
title: Two of three votes make a leader, and two of three copies commit an entry. Only then is the token issued.
processes: [P1, P2, P3]
steps:
  - P3 crashes
  - P1 calls an election
  - client asks P1 after P2 applies
  - stop after client has token
expect: {leader: P1, tokens: [1]}
stress: "P1 #2 on 2 of 3"
