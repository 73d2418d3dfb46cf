# Ricart-Agrawala, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The steps happen in the order shown, before any other message arrives. Every request arrives
#   before anyone leaves the critical section. Each process that asks enters once.
# - To ask, a process adds 1 to its clock and sends that timestamp to all others. On receiving a
#   request, it sets its clock to the maximum of the clock and the timestamp, without adding 1.
# - The lower timestamp has priority. If two are equal, the process with the lower number goes
#   first.

variant: 1
algorithm: mutex/ricart-agrawala
processes:
  P1: {clock: 14}
  P2: {clock: 17}
  P3: {clock: 19}
  P4: {clock: 14}
steps:
  - P1 asks
  - P2 asks
  - P4 receives request from P1
  - P4 asks

answers:
  # a number
  timestamp of P1's request: 15
  timestamp of P2's request: 18
  timestamp of P4's request: 16
  # processes, or none
  P1 defers its reply to: P2, P4
  P2 defers its reply to: none
  P4 defers its reply to: P2
  # processes, in order
  order of entry: P1, P4, P2
  # a number
  requests and replies sent in all: 18
