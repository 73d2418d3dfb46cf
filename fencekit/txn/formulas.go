package txn

import (
	"math"

	"fence/fencekit/protocol"
)

// shape is what the messages of a transaction depend on: its mean numbers of reads and writes, the chance that it writes, and the sites.
type shape struct{ reads, writes, updates, sites float64 }

// messages returns the formula for transactions without conflicts, from their number of requests. Each request has a reply.
func messages(requests func(shape) float64) map[string]protocol.Formula {
	return map[string]protocol.Formula{"messages_per_commit": func(s protocol.Setting) float64 {
		if s.Float("contention") > 0 || s.Float("rollbacks") > 0 || s.Text("programs") != "" {
			return math.NaN()
		}
		length, share := s.Float("length"), s.Float("writes")
		return 2 * requests(shape{length * (1 - share), length * share, 1 - math.Pow(1-share, length), s.Float("sites")})
	}}
}

// The terms are for reads, writes, updates, and the commit or the releases.
var (
	oneSiteMessages     = messages(func(t shape) float64 { return t.reads + t.writes + 1 })
	centralisedMessages = messages(func(t shape) float64 { return 2*t.reads + t.writes + t.updates*t.sites + 1 })
	primaryCopyMessages = messages(func(t shape) float64 { // new items are dealt to the sites in turn
		return (2-1/t.sites)*t.reads + t.writes + t.updates*t.sites + min(t.reads+t.writes, t.sites)
	})
	stampedMessages     = messages(func(t shape) float64 { return t.reads + t.writes*t.sites + 1 + t.updates*(t.sites-1) })
	partitionedMessages = messages(func(t shape) float64 { return t.reads + t.writes + 2*min(t.reads+t.writes, t.sites) })
	distributedMessages = messages(func(t shape) float64 {
		return t.reads + t.writes*t.sites + t.updates*t.sites + (1 + t.updates*(t.sites-1))
	})
)

// The same as text. Reads and writes are those of a transaction, and updates is the chance that it writes at all.
var (
	oneSiteText     = formulaTexts("2(reads+writes+1)")
	centralisedText = formulaTexts("2(2·reads+writes+updates·sites+1)")
	primaryCopyText = formulaTexts("2((2−1/sites)·reads+writes+updates·sites+min(reads+writes, sites))")
	stampedText     = formulaTexts("2(reads+writes·sites+1+updates·(sites−1))")
	partitionedText = formulaTexts("2(reads+writes+2·min(reads+writes, sites))")
	distributedText = formulaTexts("2(reads+writes·sites+1+updates·(2·sites−1))")
)

func formulaTexts(messages string) map[string]string {
	return map[string]string{"messages_per_commit": messages}
}
