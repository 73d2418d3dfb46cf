algorithm: mutex/block-everything
title: Nobody enters, so no two are ever inside. That is safe, and not live.
processes: [P1, P2]
steps:
  - P1 asks
expect: {violates: every request granted}
