// Package workflow shows how to perform an external action only once, although agents crash, take over from each other
// and lose replies. Its example is booking a trip.
//
// A traveller approves proposal 3. Agent A asks a provider to book it, and the reply is lost. Agent B takes over, and
// cannot distinguish a lost reply from a lost request. A fencing token keeps A out of our own store, but has no effect
// at the provider. [Family] simulates two solutions:
//
//	algorithm  the provider                               agent B
//	keys       books once per key, and can look a key up  asks for trip-17-v3, and records the existing booking
//	no-keys    books whenever it is asked                 marks the trip unresolved until a person reconciles it
//
// Three rules make this work. An approval names the exact version. The intent is stored before the call. The
// idempotency key depends on the trip and the version, not on the agent.
//
// [Book] is an agent that you can use in your own program, and [Trip.Apply] enforces the store's rules. The simulated
// agents run the same code. Package sqlitestore stores trips on disk. [Causes] returns the causal path to each call.
//
// Retry Book after a crash or any error but these three. After [ErrReplaced], stop. After [ErrNotApproved], ask the
// traveller to approve the current proposal. After [ErrUnresolved], find out by hand whether the provider has booked,
// and record the result with a Reconcile change. Reconcile without a booking reopens the trip. That is safe only when
// the old agent is gone and its request can no longer arrive.
//
// Without keys, a trip is booked at most once, and possibly not at all. A provider that forgets its keys must be
// treated as one without keys. The caller decides which agent takes over and when; safety does not depend on that
// choice.
package workflow
