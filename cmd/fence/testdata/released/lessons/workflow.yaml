# The processes are agents. Version 3 of the trip is approved at the start.
algorithm: workflow/keys
title: A books, and the answer is lost. B asks by the same key and finds the booking, so there is only one.
processes: [A, B]
steps:
  - A takes over
  - A loses answer
  - B takes over
expect: {bookings: 1, trip in the store: booked}
stress: provider finds
