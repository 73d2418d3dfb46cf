algorithm: snapshot/chandy-lamport
title: 'The 10 arrives after P1 has saved and before the marker, so it is recorded: 70 + 40 + 10 = 120.'
processes: {P1: {balance: 70}, P2: {balance: 50}}
steps:
  - P1 starts a snapshot
  - P2 sends 10 to P1
  - P1 sends 20 to P2
expect:
  P1 saved: 70
  P2 saved: 40
  in transit: 10 from P2 to P1
  total: 120
stress: P1 records
