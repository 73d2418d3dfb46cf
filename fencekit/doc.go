// Package fencekit runs experiments on the lease model and returns the results as frames (tables).
//
// Most notebooks and programs should use [fence/fencekit/study], which runs the same experiments in fewer calls. The
// documentation of the root package, [fence], lists the 25 names to learn first. Use this package if your program must
// handle errors or cancel a run. Start with [New] and [Compare], and use [GridWith] to vary parameters:
//
//	e := fencekit.New()
//	e.Params.Lease = 10 * time.Second
//	table, err := fencekit.Compare(ctx, e)
//
// The experiments measure what happens to the data when a client keeps writing after its lease has expired. They
// compare postures, which are ways to protect the data: doing nothing, having the client check its clock, or having the
// resource check a fencing token. A trial simulates one seed and evaluates every posture on the same timeline. An
// experiment runs many trials, and reports counts, confidence intervals, and the differences between postures on the
// same seeds.
//
// # Experiments
//
//	Compare      one row per posture
//	Sources      one row per source of failure and posture
//	MarginSweep  one row per margin of the expiry check; CompareMargins adds rows for no protection and fencing
//	Drift        one row per clock drift and margin; shows that a margin covers drift but not clock steps
//	Failover     one row per kind of lock service failover and posture
//	Control      one row per posture; checks, seed by seed, that all postures see the same races
//	Grid         one row per combination of parameters and posture
//	GridWith     the same with a baseline or a precision, or one row per trial
//	Trials       one row per seed and posture; EachTrial streams them, and Top keeps the worst
//	Explain      one attempt of one run, described in sentences
//	Pick         the seed and time window that show a phenomenon most clearly
//
// [Columns] documents the meaning, unit and method of every column. [ChooseSampling] says whether a sweep of margins
// needs rare sampling.
//
// Results depend only on the parameters and the seed: a frame has the same bytes on any number of cores. Confidence
// intervals are at 95 % and treat each trial as one sample; package interval explains when they are valid. Few events
// get gamma or beta intervals, and many get a normal approximation. If an event never occurred in n trials, its upper
// limit allows for 3 trials (the rule of three) in which it affects all writes of one hold.
//
// The results come from a model with one lock and one resource, which package lease describes. They compare postures
// under that model's distributions, and do not apply to a system with different pauses, clocks or network delays. To
// study your own system, measure these and set them as parameters.
//
// # Subpackages
//
// Leases:
//
//	lease                 the model behind this package: one lock, its clients and a resource
//	locks                 simulates a lock service with the ways in which leases fail in production
//	renewal               estimates how often a renewed lease is lost, and recommends settings
//	claims                checks the published numbers of the lease experiment against the engine
//	clock                 models clocks that drift and jump
//	dist                  random streams and distributions of durations
//	recordings            reads logs of real pauses, outages, delays and clock steps
//
// Logs and audits:
//
//	trace                 the event log type that all packages share
//	logfile               opens a log in any format that Fence reads
//	audit                 checks a log for violations and returns verdicts
//	leaders               reads leader election logs and reports who led when
//	spans                 reads OpenTelemetry, Jaeger and Zipkin traces
//	logical               happens-before and logical clocks
//	export                writes logs in the formats of other tools
//	clocksync/ntplog      reads the logs of chrony, ntpd, NTPsec and ntpdate
//	clocksync/ownclock    reports how real clocks behaved
//	txn/history           checks transaction histories for serializability and other properties
//
// Protocols:
//
//	sim                   a deterministic simulator for message-passing protocols
//	protocol              declares, runs, checks, explores and measures families of algorithms
//	families              lists the built-in families
//	scenario              reads and runs small hand-written executions
//	lesson                runs an algorithm on a small example and explains each step
//	steps                 converts a log to a step-by-step diagram
//	graph                 directed graphs, such as network topologies and lattices of cuts
//	clocksync             clock synchronization algorithms
//	clocksync/gps         computes a receiver's position and clock error from satellite signals
//	mutex                 distributed mutual exclusion
//	election              leader election
//	consensus             a token service on etcd's Raft library
//	multicast             delivery order of messages to a group
//	ordering              applies an entity's changes in version order
//	ordering/sqlitestore  an SQLite store for package ordering
//	snapshot              global snapshots and consistent cuts
//	termination           termination detection
//	deadlock              deadlock detection, prevention and avoidance
//	coordination          measures the cost of maintaining an invariant across sites
//	workflow              a booking workflow that takes effect once despite crashes
//	workflow/sqlitestore  an SQLite store for package workflow
//	txn                   compares concurrency control schemes
//	txn/atomicity         crash-safe transactions at one site
//	txn/commit            atomic commit across sites
//	txn/workload          transaction workloads for packages txn and deadlock
//
// Tables and statistics:
//
//	frame                 immutable tables with typed columns
//	frame/arrowio         reads and writes Apache Arrow IPC (Feather)
//	frame/parquetio       reads and writes Apache Parquet
//	frame/sqlio           reads and writes SQL databases
//	interval              confidence intervals
//
// Notebooks:
//
//	study                 parameter sweeps and figures for a paper, in a few calls
//	nb                    displays results and controls in a GoNB notebook
//	picker                displays an example run with one call
package fencekit
