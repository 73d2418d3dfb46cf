algorithm: locks/shedlock-three-minute-skew
title: B's clock is three minutes ahead, so B sees A's new two-minute lock as already expired.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, database]
set: {B.offset: 3m}
expect:
  violates: [mutual exclusion, no unlocked write applied]
stress: B takes over
