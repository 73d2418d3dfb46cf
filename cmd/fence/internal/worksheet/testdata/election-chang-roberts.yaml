# Ring election by Chang and Roberts, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The number in a name is the process's id. The processes form a ring in the order shown: each
#   sends to the next, and the last to the first. Channels are FIFO, and nothing fails. Both
#   starters send their own id before any message arrives.
# - A process forwards an id that is higher than its own. It replaces a lower id by its own if it
#   has sent nothing yet, and otherwise drops it.
# - A process that receives its own id wins, and sends "elected" once around the ring, back to
#   itself.

variant: 1
algorithm: election/chang-roberts
processes: [P26, P17, P22, P11, P15]
steps:
  - P11 calls an election
  - P22 calls an election

answers:
  # processes, in order
  ids in the election messages that P11 sends: P11, P22, P26
  ids in the election messages that P22 sends: P22, P26
  # processes, or none
  processes that drop an id: P26
  # a number
  election messages sent: 10
  elected messages sent: 5
  # a process
  new leader: P26
