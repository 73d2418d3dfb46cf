package captions

import "fence/internal/lazyregexp"

// oldCounts matches the parts of a stored caption that count rows or runs, and so become wrong when the rows change.
// Its wording is that of the releases up to 0.5.0, and is frozen.
var oldCounts = lazyregexp.New(
	`; (?:not reached|undecided) in [\d,]+ of [\d,]+ rows?(?:, where precise is false)?` +
		`|; left out of costs and speeds, since they hang: \d+ of \d+ runs` +
		`|; [\d,]+ of [\d,]+ runs? (?:was|were) cut off by a limit, such as until, and (?:is|are) not measured` +
		// Up to 0.6.0, the description of rare sampling included its caveat.
		`|: the rates hold only if the assumed distributions are accurate far into their tails`)
