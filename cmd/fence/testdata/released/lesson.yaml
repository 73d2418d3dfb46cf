algorithm: commit/two-phase
title: The coordinator crashes between the two phases.
processes: {A: {vote: yes}, B: {vote: yes}}
servers: [Boss]
seed: 3
steps:
  - crash Boss after the votes
expect: {in doubt: [A, B], violates: nobody stays in doubt}
question: Who is in doubt?
