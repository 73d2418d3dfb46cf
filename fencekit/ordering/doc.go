// Package ordering applies the changes of an entity in version order, even though a message broker delays, repeats and
// reorders them.
//
// Suppose that updates 1 (paid) and 2 (shipped) of an order arrive as 2, 1, 2. A consumer that applies each update on
// arrival moves the order from shipped back to paid. Timestamps do not fix this, because clocks differ. A version
// number for each change does, if a single authority assigns it.
//
// # Use in a service
//
// A consumer keeps one [Buffer] per entity. The buffer holds changes that arrive early, recognises replays, and detects
// two different payloads with the same version. Package sqlitestore stores the version and the change in one
// transaction.
//
// A lost change is noticed only when a later one arrives, so poll the authority from time to time to detect the loss of
// the last one. Versions order the changes of one entity, not those of different entities. External effects, such as a
// payment, need their own idempotency key.
//
// # Simulation
//
// [Family] compares consumers that use this buffer with other approaches:
//
//	algorithm          buffers  after a lost change  needs
//	gap-buffer         yes      waits for it         a broker that loses nothing
//	gap-buffer-replay  yes      asks for it          an authority that can resend it
//	gap-buffer-read    yes      asks for the state   an authority that can be queried
//	snapshots          no       does not need it     the whole state in each change
//	partitions         no       skips it             one ordered partition for all changes of an entity
//
// # Logs
//
// A log of the family ordering has the events that audit.Versions reads. It adds the event "queue", for a version that
// waits for earlier ones, and the field "val", which holds a version's content.
package ordering
