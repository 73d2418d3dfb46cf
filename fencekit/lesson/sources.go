package lesson

// standaloneSources describes the algorithms whose Source makes sense only in their family's list, where "the same"
// refers to the entry above.
var standaloneSources = map[string]string{
	"mutex/coordinator-timestamps":  "a coordinator that grants the request with the earliest timestamp first",
	"mutex/coordinator-token":       "a coordinator that hands out a token",
	"mutex/ricart-agrawala-1981":    "Ricart and Agrawala's algorithm as published, whose replies have no timestamp",
	"mutex/token-ring-regenerating": "a token ring in which P1 makes a new token if the old one does not return",
	"ordering/gap-buffer-replay":    "a gap buffer that asks for the missing versions",
	"ordering/gap-buffer-read":      "a gap buffer that asks for the whole state when a version is missing",
	"election/ring-published":       "the ring election as published, in which only the initiator ends a round",
	"termination/tanenbaum-mended":  "Tanenbaum's proposal, but each receiver says whether a marker was its first",
	"clocksync/cristian-handling":   "Cristian's algorithm, subtracting the server's handling time",
	"clocksync/ntp-strata":          "NTP in a tree: P1 asks the stratum 1 server, and each client serves two more",
	"coordination/fenced-lease":     "a lease with a store that refuses old tokens, after M. Burrows, OSDI, 2006",
}
