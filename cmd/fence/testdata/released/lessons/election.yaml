# The number in a name is the id.
algorithm: election/bully
title: The leader crashes. P1 asks all higher ids; P3 hears from nobody higher and wins.
processes: [1, 2, 3, 4]
leader: P4
steps:
  - P4 crashes
  - P1 calls an election
expect: {leader: P3}
stress: P3 wins
