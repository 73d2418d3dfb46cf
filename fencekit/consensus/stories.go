package consensus

import (
	"fmt"
	"strings"

	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

const storyNames = "majority, minority, leader-change, timed-out, failover or figure-8"

// story returns the values of knobs that make a prepared run. P1 leads from the start. Unless a story says otherwise, requests leave at
// 100 ms, 300 ms and so on.
func story(s protocol.Setting) (map[string]string, error) {
	name, n := s.Knobs["story"], s.N
	if name == "" {
		return nil, nil
	}
	if n < 3 {
		return nil, fmt.Errorf("n = %d: must be 3 or more in a story, so that a majority remains without one member", n)
	}
	knobs := map[string]string{"delay": "10ms"}
	followers, majority := members(2, n), n-protocol.Minority(n)
	switch name {
	case "majority":
		knobs["requests"], knobs["every"] = "1", "100ms"
		knobs["fault"] = "at 0ms partition " + members(1, majority) + " <-> " + members(majority+1, n)
	case "minority":
		knobs["fault"] = "at 200ms partition P1 <-> " + followers
	case "leader-change":
		knobs["fault"] = "at 200ms crash P1; at 480ms restart P1"
	case "timed-out": // the followers store r2, and their acknowledgements are lost until the client has given up
		knobs["fault"] = "at 250ms partition " + followers + " -> P1; at 505ms heal"
	case "failover": // the leader is cut off for two requests before it dies
		knobs["requests"] = "5"
		knobs["fault"] = "at 200ms partition P1 <-> " + followers + "; at 600ms crash P1"
	case "figure-8":
		knobs["requests"], knobs["every"], knobs["timeout"] = "2", "300ms", "1h"
		knobs["campaigns"], knobs["fault"] = figure8(n)
	default:
		return nil, usererr.Parameter("story").Errorf("%q: must be %s", name, storyNames)
	}
	return knobs, nil
}

// figure8 returns the elections and faults of figure 8 of the paper, which has five members. The last member is P1's rival. After a
// restart each of the two needs two elections, because the first is for a term that the other has won already.
func figure8(n int) (campaigns, faults string) {
	rival, minority := protocol.Name(n-1), protocol.Minority(n)
	return fmt.Sprintf("P1@0ms,%[1]s@200ms,P1@250ms,P1@280ms,%[1]s@360ms,%[1]s@390ms", rival), strings.Join([]string{
		// (a) In term 1, r1 reaches index 2 of a minority.
		"at 140ms partition " + members(1, minority) + " <-> " + members(minority+1, n), "at 190ms crash P1",
		// (b) The rival wins term 2. Its own entry at index 2 reaches nobody.
		"at 215ms partition " + rival + " -> " + members(1, n-1), "at 235ms crash " + rival,
		// (c) P1 wins term 3 and copies r1 to a majority, but not its entry of term 3.
		"at 240ms heal", "at 240ms restart P1", "at 335ms partition P1 -> " + members(2, n), "at 345ms crash P1",
		// (d) The rival wins term 4, since its last entry is newer than r1, and overwrites index 2.
		"at 355ms heal", "at 355ms restart " + rival, "at 405ms restart P1",
	}, "; ")
}

// members lists the members with the numbers from first to last: P2,P3.
func members(first, last int) string {
	return strings.Join(sliceutil.Map(sliceutil.UpTo(last)[first-1:], protocol.Name), ",")
}
