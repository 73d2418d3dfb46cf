algorithm: ordering/partitions
title: The order is the key, so both versions go through one partition and cannot overtake each other.
processes: [orders, shipping]
steps:
  - orders publishes paid
  - orders publishes shipped
expect:
  shipping applies: [v1, v2]
  shipping ends with: shipped
stress: shipping applies v2
