# The number in a name is the id.
algorithm: election/bully
title: "Bully election: the leader P4 crashes. P3 gets no answer from a higher id, so it wins."
processes: [1, 2, 3, 4]
leader: P4
steps:
  - P4 crashes
  - P1 calls an election
  - P2 receives election
  - P1 receives ok from P2
  - P3 receives election from P1
  - P1 receives ok from P3
  - P3 receives election from P2
expect: {leader: P3}
stress: P3 wins
hide: [asks the higher ids]
caption: |
  A process sends “election” to all higher ids. Each that is alive answers “ok” and holds its own election.
  The one that gets no “ok” in time announces itself as the coordinator. A cross marks a message to the crashed P4.
