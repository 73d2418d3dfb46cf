// Package recordings reads pauses, outages, delays and clock steps from the logs that programs already write.
//
// It reads logs of the JVM and of Go, exports of GCViewer, histograms of jHiccup, the output of ping, and logs of
// chrony or ntpd. The format is recognised from the lines; any other file is read as a table.
//
// Start with [Parse], which turns file(X) into a distribution to draw from. [dist.Dist.Remarks] then says what was
// read, assumed and left out. [LoadPauses] and [LoadOutages] use the same reader, but keep each single stop, and also
// read etcd's log and Prometheus histograms. For tables alone there is [dist.Parse], and study.Read returns a
// recording as a table.
//
// A runtime logs only the pauses that it causes, so its log misses those of the machine. If a line or a column suggests
// a stop that was not counted, [Stops.Omitted] and [dist.Dist.Omitted] list it.
//
// docs/reference/choosing-a-lease.md lists the formats. The sections below give the detailed rules.
//
// # Logs of runtimes
//
// A line may have 1 MiB, and the first known one must come within 64 MiB. The zero bytes that logrotate's copytruncate
// leaves at the start are skipped. Without safepoints, a young and a full collection within one stop count as two
// pauses. A pause monitor sleeps for 500 ms; a pause in the very next sleep is taken to include that sleep. A client's
// "have not heard from server" is not counted: it shows the same pause, or the network. It is an omission if no pause
// explains it.
//
// JVM decorators, decimal commas, colours, envelopes, wrapped lines and the program's own lines are accepted.
//
// ZGC's stalls count as pauses, since the stalled thread may be the one that holds or renews the lease. A log with
// ZGC's pauses but without a line of the tag gc would not show them, which is an omission of any length.
// file(X,jvm) confirms that no thread stalled.
//
// A program's own warnings are not counted. They raise a doubt if they show a pause of 1 s or more that is longer than
// any counted. Fence knows those of HBase, Cassandra, Ignite, Elasticsearch, Neo4j, HikariCP and ZooKeeper's client,
// and phrases such as "pause of", "Full GC took" or "thread was blocked for" before a duration. Settings, totals and
// concurrent cycles raise no doubt.
//
// etcd's other delays raise a doubt if no slow sync explains them: requests that "took too long", warnings such as late
// heartbeats, traces, and defragmentations. Compactions and snapshots run in the background and raise none.
//
// The running time is the first of these that the log has:
//
//  1. A line "# recorded: 24h".
//  2. The sum of "Time since last", or the span of the stamps if that is clearly more, as after grep. A log
//     with stalls skips this.
//  3. The last uptime, less the pauses. A rotated log counts from its first pause, and after a restart times add up.
//  4. The time from the first date to the last, less the pauses.
//
// A log counts as rotated if it lacks the first collection, GC(0) or gc 1. Without such numbers, it does if it begins
// after the first minute and after a tenth of its last uptime.
//
// # Order and processes
//
// Lines are grouped by the host, container, program and process that their envelopes name. Within a group, uptimes
// that fall back are first grouped by the start of their process, which is the date less the uptime. Lines that are
// mostly newest first are reversed. If they can then be the lines of one process, they are taken to be, since that
// gives the shortest running time. Otherwise a fall is a restart, or the lines are dealt to processes by the numbers of
// their collections. A collection of JDK 8 that spans several lines is read only oldest first.
//
//   - Lines are sorted by their timestamps, if they have any. A duplicate, with the same time and words, counts once.
//   - Each pod, host or program that a log names is a separate recording, as is each pod or host in a table with times.
//     The recording length that you give applies to each. If one pod or host replaced another, the two share that time.
//     A table may also state the length of each.
//   - Unnamed processes are separated by uptimes, dates and collection numbers, and their running times are added. If
//     concurrent processes cannot be separated, advise reports that, and does not say that the lease holds.
//
// # Times of pauses
//
// A recording keeps its pauses as they were logged. For renewals and for independent draws, adjacent pauses of one
// process count as one, which includes the gaps; see [Stops.Stretches].
//
// In a table and in a JVM's log, pauses of one process that overlap count once, as their union. They stay apart if the
// rounding of their stamps can explain the overlap, or if the stamps are an envelope's and the log has no stalls.
// Without stamps, consecutive lines of stalls are one pause, as long as the longest.
//
// A stamp marks the end of a pause, but the start in gctrace and in JDK 8's [GC lines. Safepoints of JDK 13 and later
// take their gaps from "Time since last", and from the stamps where lines were filtered out. Pause monitors and etcd
// have dates (docs/reference/file-formats.md). In GCViewer's export, and in a column with a name such as time,
// the stamp is the start or the end, whichever makes fewer pauses overlap.
//
// Numeric dates such as 03/04/26 may fit several orders. In a table or a service's log, an order is dropped if it makes
// the file cover a year more than another does. Of the rest, the one that puts the most stops close together is used.
// If they disagree on the time that a log covers, that time must be stated.
//
// A table's time is a date, a time since 1970, or a number with a unit. Rows may be in any order, but a decrease in
// uptime is a restart. Timestamps in whole seconds hide short gaps, so pauses count as back to back wherever they allow
// it. A table whose rows span more than twice the stated time gets a remark. One with 100 pauses or more that span less
// than a quarter of it raises a doubt. Histograms, counts and gauges have no times.
//
// # Ping
//
// Among round trips, lost and duplicate pings are skipped with a remark, and time<1ms counts as 1 ms.
//
// As outages, n consecutive lost pings last from n-1 to n+1 intervals, and n in a simulation. A round trip of 1 s or
// more counts too. The interval comes from the time in the summary, or else from the stamps of the replies, or else
// from the stated length. An outage at the beginning or the end of a run raises a doubt. Windows numbers no requests,
// so its lost pings raise a doubt too, as do those of a log that has fewer replies than its summary.
//
// # Histograms
//
// Each value of an HdrHistogram is the top of its bucket, and the longest come first. The running time is the sum of
// the intervals, less the values. Of jHiccup, the hiccups from 1 ms up count, and the longest of each interval; of more
// than a million, the longest million. With a resolution (-r) far from 1 ms, only the longest of each interval counts.
// Of other histograms every value counts; of more than a million, every nth from the longest down, which gives the
// longest too much weight. A damaged histogram, one of doubles, or one in an encoding before V2 gives its Interval_Max.
//
// The bucket +Inf of Prometheus has no upper limit.
//
// For a pause of 500 ms, jHiccup also records 499 ms, 498 ms and so on, to correct for coordinated omission. These are
// removed. From other tools, give uncorrected histograms.
//
// Prometheus series are summed over their labels, except for the verbs WATCH and CONNECT, gRPC streams, and the
// concurrent cycles of ZGC and Shenandoah. Unless the histogram is named, a related metric raises a doubt if it shows a
// longer time: in a bucket, a maximum, a quantile, or a mean of 1 s or more. For pauses, these are names with pause,
// safepoint, gc_duration or gc_collection, and loosely sched_latenc or hiccup. For outages, they are fsyncs and
// requests, and loosely etcd's backend_commit, backend_defrag, wal_write and apply. In a loosely related metric, a +Inf
// bucket that begins below 1 s raises no doubt, since Go's scheduler latencies usually have one.
//
// # Tables
//
// Comments above the header say more about a table. study.Table.Save writes them for a recording.
//
//	# recorded: 24h                 the running time of each host
//	# recorded for host db-4: 6h    the running time of one host, which may have no rows
//	# host column: worker           the column that names the hosts, or none
//	# exact starts: time            each row is a pause of its own, which began at exactly that time
//
// A column looks like points in time or a running total by its name (timestamp, uptime, start, end), by its values
// (times since 1970, or ends of pauses beside their starts), or because it grows from row to row by more than the
// durations in another column. If there is no other column, a name such as pause, duration or gc counts more than
// growth. A column with an empty cell, or one that is no duration, is left out if another has none. If no name decides,
// the first remaining column is used.
//
// CPU times and intervals between pauses are skipped, and a name such as duration is preferred. duration_min is in
// minutes, unless a column such as duration_max shows that it is a minimum. The time from start to end is the default
// if both columns hold dates and no other holds durations, apart from settings such as timeout_s.
//
// A column such as count or frequency gives that many pauses per row, and at most ten million for a distribution. With
// upper edges in le, bucket, upper or to, the rows are ranges, which only fence advise reads. A column such as max or
// p99 with even steps or repeated values is a sampled gauge: each run of equal values, except zeros, is one pause.
//
// A column names hosts if its heading says so, as host, pod and pid do. Any other column may name them if its cells are
// names that repeat, or the numbers from 0 or 1 up. It does not if its heading has a word such as type, cause or
// thread, or if most cells are kinds of collection. A table with such a column is refused if its length is stated and
// those hosts would have run at the same time, or if their pauses would count as one.
//
// The columns n and samples are counts only if the durations are sorted. A column that numbers the rows is no count,
// nor is thread_count. The counts of buckets are cumulative if they never fall and the table has no lower edges (from,
// lower). Edges in le without a unit are seconds. Equal pauses at even steps that would overlap are a sampled gauge.
package recordings
