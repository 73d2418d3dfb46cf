# Chandy-Lamport snapshot, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The graph lists the channels: P1>P2 leads from P1 to P2. They are FIFO. The steps happen in the
#   order shown.
# - A transfer leaves the sender's balance when it is sent, and joins the receiver's when it is
#   received.
# - A process saves its balance when it starts the snapshot or receives its first marker, and at
#   once sends a marker on each of its outgoing channels.

variant: 1
algorithm: snapshot/chandy-lamport
processes:
  P1: {balance: 110}
  P2: {balance: 170}
  P3: {balance: 220}
set: {graph: "P1>P3,P2>P1,P2>P3,P3>P2"}
steps:
  - P2 sends 4 to P3
  - P2 starts a snapshot
  - P1 sends 16 to P3
  - P2 sends 24 to P3
  - P3 sends 9 to P2
  - P1 receives marker from P2
  - P3 receives 16 from P1
  - P3 receives 4 from P2
  - P2 receives 9 from P3
  - P3 receives marker from P1
  - P3 receives marker from P2
  - P2 receives marker from P3
  - P3 receives 24 from P2

answers:
  # a number
  balance that P1 saves: 94
  balance that P2 saves: 166
  balance that P3 saves: 231
  # the amount of each transfer, or none
  recorded in the channel from P1 to P3: none
  recorded in the channel from P2 to P1: none
  recorded in the channel from P2 to P3: none
  recorded in the channel from P3 to P2: 9
  # a number
  total of the snapshot: 500
