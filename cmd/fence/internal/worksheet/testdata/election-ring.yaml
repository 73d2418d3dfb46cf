# Ring election, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The number in a name is the process's id. The processes form a ring in the order shown: each
#   sends to the next, and the last to the first. A sender skips a crashed process and tries the one
#   after it. Nothing else fails.
# - The starter sends an election message with its own id, and each receiver appends its id. When
#   the message is back, the starter chooses the highest id, and sends a leader message once around
#   the ring, back to itself.

variant: 1
algorithm: election/ring
processes: [P13, P25, P14, P20, P22, P4]
leader: P25
steps:
  - P25 crashes
  - P4 calls an election

answers:
  # processes, in order
  ids in the election message when it returns to the starter: P4, P13, P14, P20, P22
  # processes, or none
  processes that skip a successor: P13
  # a process
  new leader: P22
  # a number
  election and leader messages received in all: 10
