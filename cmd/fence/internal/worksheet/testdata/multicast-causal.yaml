# Causal delivery, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The steps happen in the order shown. "Receives" means that the network hands over the message;
#   the process may deliver it later.
# - Vectors start at [0,0,0]. To multicast, a process adds 1 to its own entry, stamps the message
#   with its vector, and delivers the message to itself at once.
# - A received message is held back until all messages that causally precede it have been delivered,
#   and no longer. Delivering it adds 1 to the sender's entry only.

variant: 1
algorithm: multicast/causal
processes: [P1, P2, P3]
steps:
  - P1 multicasts m1
  - P3 multicasts m2
  - P3 receives m1
  - P1 receives m2
  - P2 receives m1
  - P1 multicasts m3
  - P3 multicasts m4
  - P1 receives m4
  - P3 receives m3
  - P2 receives m3
  - P2 receives m2
  - P2 receives m4

answers:
  # three numbers, for P1, P2 and P3
  vector of m2: [0,0,1]
  vector of m3: [2,0,1]
  vector of m4: [1,0,2]
  # messages, or none
  P1 holds back: none
  P2 holds back: m3
  P3 holds back: none
  # messages, in order
  P1 delivers: m1, m2, m3, m4
  P2 delivers: m1, m2, m3, m4
  P3 delivers: m2, m1, m4, m3
