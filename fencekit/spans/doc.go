// Package spans reads the traces of real services, as OpenTelemetry, Jaeger and Zipkin export them, and makes a log of them
// whose happens-before says no more than the traces do.
//
// # The problem
//
// A span has two clock labels, and the clocks of two services differ: a callee may begin, by its labels, before its
// caller called. What orders events are the references: a child names its parent, a consumer the spans that it links to.
// So a span is a thread of its service, one that is ordered against others by references alone, never by clocks.
//
// # Formats
//
//	OTLP     the JSON form of OTLP: one document, or one a line as the Collector's file exporter writes; ids in hex or, as
//	         plain protobuf has them, base64; times in nanoseconds as text or number, kinds and status codes as number or
//	         name. Also as Grafana Tempo answers, {"batches":[…]} or {"trace":{…}}, and Jaeger's API v3, {"result":{…}}
//	Jaeger   the answer of Jaeger's query API and the download of its page: {"data":[{"spans":[…],"processes":{…}}]},
//	         times in microseconds; references CHILD_OF and FOLLOWS_FROM; span.kind, error and otel.status_code as tags
//	         Also one trace, as data or without data around it, and spans with their process inside
//	Zipkin   spans of API v2. Fragments of a span are merged, and a trace id of 64 bits joins the longer one that ends in it
//	stdout   what stdouttrace, the exporter of OpenTelemetry for Go, prints, indented or not
//
// A file may have any number of these, one after another or in arrays, and may be UTF-16 or packed by gzip. Members that are not
// needed are passed over, attributes too. Zipkin v1, binary protobuf and the console output of other SDKs are named in an error.
//
// # The log
//
// The actor is service.name, the thread is the span's name, numbered where a service has several of that name: charge,
// then "charge #2", in the order of their ends. The order in which the file has them changes nothing: Jaeger's differs each
// time it is asked.
//
//	recv    for each message from a parent: msg, from, type, label
//	begin   the span's start: span, id=SPANID.start, kind, trace
//	send    for each message that it is the cause of
//	local   for each event of the span, in the order in which they are listed: id=SPANID.1, text
//	recv    for each link to a span of another service, and for each reply
//	end     the span's end: span, id=SPANID.end, status=error and text where it failed
//	send    its reply
//	note    a remark on how something was taken, such as a parent that is missing
//
// Where two traces use one span id, the ids have the trace's in front. Header.Family is "spans". A server that shares
// its client's id is that client's child, and has the id SPANID-shared. A service whose name occurs in several namespaces is
// NAMESPACE/NAME.
//
// # What happens before what
//
//	within a span          start, its events as they are listed, end
//	parent and child       the parent's start before the child's start
//	link, FOLLOWS_FROM     the linked span's start before the end of the span that has the link
//	client and server      also the server's end before the client's end, unless one of the doubts below
//	within one service     also the end of an internal or a client span before its parent's end, unless its label is later
//	                       or the parent is a producer
//	everything else        only starts: producers, consumers, a second CHILD_OF, calls whose kinds are not recorded
//
// A link may be added at any time before its span ends: a consumer waits first, and links to what it received. So two spans may
// link to each other.
//
// In one service these are after= of begin and end. Between services they are messages, named m1, m2 … in the order of
// the log: type=request, reply, message (to a consumer, or where kinds say nothing of a reply) and link. A trace does
// not tell when in a span a child was called, only that it was not before its start. So a message leaves right behind
// the start, and a reply arrives right before the end.
//
// A server may work on after its client gave up, and then its end must not be put before the client's. It is not where
//
//   - the client's span has the status error: it may not have waited; or
//   - the server's end is later than the client's by the labels. Where the callee's clock must be behind its caller's,
//     since some child of the one in the other starts before its parent, the least that it must be behind is added first.
//
// A note after each such end says so, with doubt=status, length or timestamps.
// A callee whose clock is ahead loses its replies by the second rule, though they came.
// [Options.TrustStatus] replaces it: a call that did not fail had its reply, if only it took no less time, by its own
// clock, than the server did.
//
// The second rule can also doubt too little. Labels show the least that a clock is behind, never the most: a server that
// worked on for less than its request was on the way may seem to have ended in time, and its reply is claimed though
// none came in time. Where labels are shown later, the note on it says up to what shift the claimed replies hold.
//
// # Time
//
// A clock is that of a service, or of each of its hosts where host.id, host.name or service.instance.id tell them apart.
//
// Event.Clock is the label as recorded, counted from where the log begins. Event.At is not in the file and is made up
// so that no cause comes after its effect: each clock's labels are shifted by the least constant, 0 or more, with
// which all messages arrive after they left (a system of difference constraints, R. Bellman, Quart. Appl. Math. 16(1),
// 1958), and a note says by how much. Where clocks contradict each other, or several hosts are not told apart, these and
// those that they send to have no such constant: each span is then shifted by the least with which it starts after its
// causes, the parts of its process with it, and a note says that. A label that is still earlier than a cause, as within
// a service, is raised to it. The log is ordered by At, and by the relation where At is the same. The order of the log
// between unordered events says nothing.
//
// [Contradictions] says where labels and references disagree, by the names of spans.
//
// # Odd spans
//
// Exports of a running system are rarely whole, so only a file without any span is an error. All else is a note in the log, and the
// first notes are in Header.Remarks too.
//
//	a value of the wrong type or range    counts as absent
//	an id that is not hexadecimal         is used as it is
//	a span twice                          is one if both say the same; otherwise both are kept
//	a parent or link that is not there    orders nothing
//	a cycle of parents                    is cut at its earliest span
//	no start or end; an end before the    the event has timestamp=unknown and stands as early as its causes allow. It is ordered
//	start; a time 10 years off            by after= and not by messages, so it says nothing of clocks. Without an end, no reply
//	a document that is cut or no JSON     is left out, with a note that has input=file, as has Tempo's word that a trace is partial
//
// # What is not promised
//
// References are what the services recorded. Work that one service hands to another without propagating the context
// looks concurrent; an instrumentation that names a wrong parent is believed. A query service of Jaeger that was told to
// adjust clock skew changes the labels before they are exported; mostly it only warns, in a note.
//
// Log and relation take memory that grows with the spans. Vector stamps do not, since each span is a process of its own:
// [logical.Order.Vectors] has none for more than about 6,000.
package spans
