package lease

import (
	"fmt"
	"math"
)

// Rule determines whether the resource applies a write that has arrived. Any value but the constants below is an error,
// and a panic in functions that run it and return no error.
type Rule int

// The rules.
const (
	Always        Rule = iota // apply every write
	NotBelow                  // apply if the token is at least the highest applied (fencing)
	Above                     // apply if the token is above the highest applied (strict fencing)
	LiveAtService             // apply if the lock service atomically confirms that the lease is live

	numRules
)

// A ruleRow describes a rule. [Rule.admits] and [Resource.Admits] decide the writes.
type ruleRow struct {
	storage string
	refusal func(token, highest int64) Reason // nil if the rule refuses nothing
	limit   func(token int64) int64           // nil if the rule does not compare tokens
	needs   string                            // set if limit is nil
}

var rules = [numRules]ruleRow{
	Always:   {storage: "no fence", limit: func(int64) int64 { return math.MaxInt64 }},
	NotBelow: {storage: "fenced", refusal: explainOlder, limit: func(token int64) int64 { return token }},
	Above:    {storage: "strict fence", refusal: explainUsed, limit: func(token int64) int64 { return token - 1 }},
	LiveAtService: {storage: "which asks", needs: "one transaction over service and store",
		refusal: func(_, _ int64) Reason {
			return Reason{Story: "the lock service does not honour its lease", Label: "its lock expired"}
		}},
}

// Validate returns an error if r is not one of the rules.
func (r Rule) Validate() error {
	if r < 0 || r >= numRules {
		return pkg.Errorf("rule = %d: unknown; use the Rule of one of lease.Postures()", r)
	}
	return nil
}

// mustBeKnown is like Validate but panics, for functions that cannot return an error.
func (r Rule) mustBeKnown() {
	if r < 0 || r >= numRules {
		panic(r.Validate())
	}
}

// row returns the description of r, which is empty for an unknown rule.
func (r Rule) row() ruleRow {
	if r < 0 || r >= numRules {
		return ruleRow{}
	}
	return rules[r]
}

// Storage returns the words that follow the name of the storage in a figure.
func (r Rule) Storage() string { return r.row().storage }

// Limit returns the highest stored token that a write may replace. It reports false if a store cannot apply the rule
// by comparing tokens.
func (r Rule) Limit(token int64) (limit int64, ok bool) {
	if r.row().limit == nil {
		return 0, false
	}
	return r.row().limit(token), true
}

// Needs returns what a real store would need to apply the rule, or "" if it only has to compare tokens.
func (r Rule) Needs() string { return r.row().needs }

// Reason is the explanation of a refused write.
type Reason struct {
	Story   string // a clause for a sentence
	Label   string // a few words for a figure; empty if the figure does not show the cause
	ByToken bool   // the write's token is older than another, or has been used
}

// Refusal returns why the resource refused a write with a token, given the highest token that it had seen. The reason
// of [Above] rests on the tokens alone, so it suits any fence in a user's log. [Always] has no reason.
func (r Rule) Refusal(token, highest int64) Reason {
	if r.row().refusal == nil {
		return Reason{}
	}
	return r.row().refusal(token, highest)
}

func explainOlder(token, highest int64) Reason {
	if highest <= token {
		return Reason{Story: "a newer holder has already read the value"}
	}
	return Reason{
		Story:   fmt.Sprintf("the store has seen token %d, which is newer than %d", highest, token),
		Label:   fmt.Sprintf("token %d is older than %d", token, highest),
		ByToken: true,
	}
}

func explainUsed(token, highest int64) Reason {
	if highest != token {
		return explainOlder(token, highest)
	}
	return Reason{
		Story:   fmt.Sprintf("token %d has already been used for a write", token),
		Label:   fmt.Sprintf("token %d was used before", token),
		ByToken: true,
	}
}
