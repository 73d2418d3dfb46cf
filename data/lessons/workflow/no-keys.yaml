# The processes are agents. Version 3 of the trip is approved at the start.
algorithm: workflow/no-keys
title: The answer is lost, and there is no key to ask by. B does not book again; a person looks into it.
processes: [A, B]
steps:
  - A takes over
  - A loses answer
  - B takes over
  - traveller reconciles after 30ms
  - stop after store stores
expect: {bookings: 1, trip in the store: booked}
stress: B flags
