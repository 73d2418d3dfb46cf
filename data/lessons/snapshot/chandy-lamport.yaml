algorithm: snapshot/chandy-lamport
title: "Chandy-Lamport snapshot: a transfer of 10 crosses the cut, so it is recorded as in transit."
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
caption: |
  A process saves its balance when it starts the snapshot or gets its first marker.
  It then records each incoming channel until a marker has arrived on it.
  The snapshot has all the money: 70 at P1 + 40 at P2 + 10 in transit = 120.
