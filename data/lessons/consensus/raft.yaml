# A member may start with entries, given by their terms: P1: {log: [1, 1, 2]}
# To add a request, replace the last step by: client asks P1 after P1 commits
algorithm: consensus/raft
title: Raft works with one of three servers down. The other two elect a leader and commit the first log entry.
processes: [P1, P2, P3]
steps:
  - P3 crashes
  - P1 calls an election
  - stop after P1 commits
expect: {leader: P1}
stress: "P1 #1 on 2 of 3"
hide: [applies, terms in the logs]
caption: |
  A new leader first appends an empty entry (no-op). Here that is entry #1. “log terms [1]” is a log with one entry, of term 1.
  An entry of the leader's term is committed once a majority has stored it. P3 is not needed.
