# Cristian's method with several samples, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - A round trip is measured on the client's clock, from sending the request to receiving the reply.
#   The server time is the one in the reply. No message takes less than the minimum. Clocks do not
#   drift.
# - The client uses only the sample that gives the most accurate time. Estimate the server's time
#   when that sample's reply arrives. Use the midpoint of the possible range.

variant: 1
algorithm: clocksync/cristian-best
processes: [client]
servers: [server]
round trips: [38ms, 66ms, 32ms, 46ms]
server times: [09:36:51.627, 09:36:53.402, 09:36:55.207, 09:36:57.438]
minimum: 8ms

answers:
  # a number
  sample that the client uses, counted from 1: 3
  # a time of day, hh:mm:ss.mmm
  time to which the client sets its clock: 9:36:55.223
  # milliseconds
  largest possible error of that time: ±8ms
