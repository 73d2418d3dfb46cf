// Package spans converts distributed traces from OpenTelemetry, Jaeger and Zipkin into a log, with only the
// happens-before order that the traces prove.
//
// [Read] reads any supported format, and [Contradictions] lists the spans whose timestamps and references disagree.
//
// The clocks of two services differ, so by its timestamps a callee may start before it was called. Only references
// order events: a child names its parent, and a consumer names the spans that it links to. Each span therefore becomes
// a thread of its service, and is ordered against other spans by references, never by clocks.
//
// # Formats
//
//	OTLP     OTLP in JSON: one document, or one per line as the Collector's file exporter writes it. Ids are hex or,
//	         as in plain protobuf, base64; times are nanoseconds as strings or numbers; kinds and status codes are
//	         numbers or names. Also the responses of Grafana Tempo, {"batches":[…]} or {"trace":{…}}, and of
//	         Jaeger's API v3, {"result":{…}}
//	Jaeger   the response of Jaeger's query API, or a download from its UI: {"data":[{"spans":[…],"processes":{…}}]}.
//	         Times are microseconds; references are CHILD_OF and FOLLOWS_FROM; span.kind, error and otel.status_code
//	         are tags. Also a single trace, with or without data around it, and spans that contain their process
//	Zipkin   spans of API v2. Fragments of a span are merged, and a 64-bit trace id joins the longer id that ends in it
//	stdout   the output of stdouttrace, OpenTelemetry's exporter for Go, indented or not
//
// A file may contain any number of these, one after another or in arrays, and may be UTF-16 or compressed with gzip.
// Members and attributes that are not needed are ignored. Zipkin v1, binary protobuf and the console output of other
// SDKs are refused with an error that names the format.
//
// # The resulting log
//
// The actor is service.name, and the thread is the span's name. If a service has several spans with one name, they are
// numbered in the order of their ends: charge, then "charge #2". The order of spans in the file does not matter; Jaeger
// returns a different one each time. A span becomes these events:
//
//	recv    for each message from a parent: msg, from, type, label
//	begin   the span's start: span, id=SPANID.start, kind, trace
//	send    for each message that the span causes
//	local   for each event of the span, in the listed order: id=SPANID.1, text
//	recv    for each link to a span of another service, and for each reply
//	end     the span's end: span, id=SPANID.end; status=error and text if it failed
//	send    the span's reply
//	note    a remark on how the span was interpreted, such as a missing parent
//
// Header.Family is "spans". If two traces use the same span id, the ids are prefixed with the trace id. A server span
// that shares its client's id becomes that client's child, with the id SPANID-shared. A service whose name occurs in
// several namespaces is named NAMESPACE/NAME.
//
// # Happens-before
//
//	within a span          start, then its events in the listed order, then end
//	parent and child       the parent's start before the child's start
//	link, FOLLOWS_FROM     the linked span's start before the end of the span that has the link
//	client and server      also the server's end before the client's end, except in the cases below
//	within one service     also the end of an internal or client span before its parent's end, unless its
//	                       timestamp is later or the parent is a producer
//	everything else        only starts: producers, consumers, a second CHILD_OF, calls whose kinds are not recorded
//
// A link may be added at any time before its span ends: a consumer first waits, and then links to what it received. Two
// spans may therefore link to each other.
//
// Within a service, these orderings are after= fields on begin and end. Between services they are messages, named m1,
// m2 … in log order. Their type is request, reply, link, or message (to a consumer, or where the span kinds imply no
// reply). A trace does not say when during a span a child was called, only that it was not before the start. So a
// message is sent just after the start, and a reply arrives just before the end.
//
// A server may keep working after its client gave up, and its end must then not be ordered before the client's. The
// reply is omitted if
//
//   - the client's span has the status error, so it may not have waited; or
//   - the server's end has a later timestamp than the client's. If one of the callee's spans starts before its parent
//     in the caller, the callee's clock must be behind, and the smallest offset that explains this is added first.
//
// A note after each such end records this, with doubt=status, length or timestamps.
//
// The second rule also drops real replies if the callee's clock is ahead. [Options.TrustStatus] replaces that rule: a
// call that did not fail is taken to have received its reply, provided that it lasted at least as long as the server's
// span, each by its own clock.
//
// The second rule can also keep a reply that it should drop. Timestamps give only a lower bound on how far a clock is
// behind. A server that overran by less than the request's transit time may seem to have ended in time, and the log
// then has a reply that did not arrive in time. When timestamps are shifted, the note about the shift says up to what
// offset the replies remain valid.
//
// # Time
//
// Each service has one clock, or one per host if host.id, host.name or service.instance.id distinguishes its hosts.
//
// Event.Clock is the recorded timestamp, relative to the start of the log. Event.At is not in the file. It is computed
// so that no cause comes after its effect: each clock's timestamps are shifted by the smallest non-negative constant
// with which all messages arrive after they were sent (a system of difference constraints, R. Bellman, Quart. Appl.
// Math. 16(1), 1958). A note gives the shift.
//
// There is no such constant for clocks that contradict each other, for several hosts that cannot be distinguished, or
// for the clocks that these send to. Each of their spans is then shifted, together with the other parts of its process,
// by the smallest amount that makes it start after its causes, and a note says so. A timestamp that is still earlier
// than a cause, as can happen within a service, is raised to the time of that cause.
//
// The log is sorted by At, and by happens-before where At is equal. The order of concurrent events in the log has no
// meaning.
//
// # Incomplete traces
//
// Exports from a running system are rarely complete, so only a file without any span is an error. Every other problem
// becomes a note in the log, and the first notes also appear in Header.Remarks.
//
//	a value of the wrong type or range    is treated as absent
//	an id that is not hexadecimal         is used as it is
//	a duplicate span                      is merged if both are the same; otherwise both are kept
//	a missing parent or link target       orders nothing
//	a cycle of parents                    is cut at its earliest span
//	no start or end; an end before the    the event has timestamp=unknown and is placed as early as its causes allow.
//	start; a time 10 years off            It is ordered by after=, not by messages, so it says nothing about clocks.
//	                                      A span without an end has no reply
//	a truncated or invalid JSON document  is skipped, with a note that has input=file. Tempo's warning that a trace
//	                                      is partial gives such a note too
//
// # Limits
//
// The reader trusts the references that the services recorded. Work that one service passes to another without
// propagating the trace context looks concurrent, and a wrong parent is believed. Jaeger's query service changes
// timestamps before export if it is configured to adjust clock skew. Usually it only adds a warning, which becomes a
// note.
//
// Memory for the log and the relation grows in proportion to the number of spans. Vector timestamps grow faster,
// because each span is its own process, so [logical.Order.Vectors] is not available for more than about 6,000 spans.
package spans
