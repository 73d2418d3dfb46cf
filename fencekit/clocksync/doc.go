// Package clocksync simulates clock synchronisation protocols and the error bounds that they give.
//
// A client can measure the round trip of a request, but not how that time was divided between the two directions. It
// therefore knows the server's time only to within half the round trip, and its own drift widens that bound until it
// asks again.
//
// Run an algorithm through [Family], and turn the run into frames with [Samples] and [Offsets]. [Exchange], [Average]
// and [Select] do the arithmetic without a simulation. [Lessons] demonstrates often-quoted statements about clocks,
// each with a run. Package gps models the GPS receiver.
//
// # Algorithms
//
// There are n clients with inaccurate clocks. Delays differ by direction and have heavy tails. In the table, d is the
// round trip without the server's handling interval I, min is the shortest network delay, and k is the number of
// exchanges.
//
//	algorithm          messages per correction  error bound, without drift     assumes
//	cristian           2                        (d + I)/2 - min                an honest server
//	cristian-handling  2                        d/2 - min                      an honest server
//	cristian-average   2k                       the mean of k such bounds      an honest server
//	cristian-best      2k                       the smallest of k such bounds  an honest server
//	berkeley           3                        d/2 from the daemon's clock    nothing about true time
//	ntp                2 per server             what a majority allows         fewer than half of the servers lie
//	ntp-strata         2                        d/2 plus the server's bound    an honest chain of servers
//	ntp-broadcast      1                        the longest delay, if bounded  an honest server
//	gps                1                        range error times geometry     honest satellites
//	atomic             1                        the delay inside the machine
//
// # Measures
//
//   - Errors are measured when a client adopts an estimate. Its clock follows later: slewing by 10 ms takes 20 s.
//   - Quantiles are computed within each run, and then averaged.
//   - skipped counts answers that were late, impossible or from an unsynchronised server, and rounds without a
//     majority.
//
// # Differences from the standards
//
// The course notes that this package follows call the machine attached to the atomic clock stratum 0. This package
// calls it stratum 1, as RFC 5905 does. [TimeScales] gives the history of the second according to both the notes and
// the standards.
//
// This is not an NTP implementation. It corrects offsets but not rates, and has no cluster algorithm. Its selection
// keeps every time that some majority of servers allows. The RFC narrows this to the largest majority, and so can be
// misled by a server that is slightly wrong.
package clocksync
