algorithm: mutex/bakery-no-choosing
title: P1 is slow to write its number. P2 sees none and enters; then P1 wins the tie and enters too.
processes: [P1, P2]
servers: [memory]
set: {work: 50ms}
steps:
  - P1 asks
  - P2 asks
  - memory receives number from P1 after P2 enters
  - stop after P1 enters
expect: {violates: mutual exclusion}
stress: P2 has no number
