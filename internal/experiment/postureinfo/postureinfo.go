// Package postureinfo is the table of built-in postures: what pages, figures and stories call each one, why its
// resource refuses a write, and how a real store applies its rule. Package lease decides the writes; every other
// package that depends on a posture or rule looks it up here.
package postureinfo

import (
	"fmt"
	"math"
	"slices"

	"fence/fencekit/lease"
)

// Row describes one built-in posture.
type Row struct {
	Posture lease.Posture
	Label   string // its name for readers who do not know the postures
	Rule    *Rule
	Phrase  string // its name in a sentence
	Short   string // a shorter phrase, if there is one
	Meaning string // a sentence that says what it does, if its name does not
}

// Rule describes one rule of the resource.
type Rule struct {
	// Storage follows the name of the storage in a figure.
	Storage string
	// Refusal says why the resource refused a write with a token, given the highest token that it had seen. It is nil
	// for the rule that refuses nothing.
	Refusal func(token, highest int64) Reason
	// Limit returns the highest stored token that a write may replace. If a store cannot apply the rule by comparing
	// tokens, Limit is nil and Needs says what it lacks.
	Limit func(token int64) int64
	Needs string
}

// Reason says why a write was refused.
type Reason struct {
	Story   string // a clause for a sentence
	Label   string // a few words for a figure; empty if the figure does not show the cause
	ByToken bool   // the write's token is older than another, or has been used
}

// Table has a row for each of [lease.Postures], in the order in which the player shows them.
var Table = []Row{
	{Posture: lease.Unprotected, Label: "No protection", Rule: &always, Phrase: "no protection"},
	{Posture: lease.Check, Label: "Expiry check", Rule: &always, Phrase: "an expiry check", Short: "a check",
		Meaning: "With an expiry check, the client aborts a write if its lease seems to be over."},
	{Posture: lease.Fencing, Label: "Fence", Rule: &notBelow, Phrase: "fencing",
		Meaning: "With fencing, the store refuses a write if it has already seen a newer token."},
	{Posture: lease.CheckFencing, Label: "Expiry check and fence", Rule: &notBelow, Phrase: "check+fencing"},
	{Posture: lease.Strict, Label: "Strict fence", Rule: &above, Phrase: "strict fencing",
		Meaning: "Strict fencing refuses older tokens, and also a token that was already used."},
	{Posture: lease.Validated, Label: "Ask the lock service", Rule: &liveAtService, Phrase: "validation",
		Meaning: "With validation, the store asks the lock service whether the lease is valid."},
}

var (
	always = Rule{
		Storage: "no fence",
		Limit:   func(int64) int64 { return math.MaxInt64 },
	}
	notBelow = Rule{
		Storage: "fenced",
		Refusal: olderToken,
		Limit:   func(token int64) int64 { return token },
	}
	above = Rule{
		Storage: "strict fence",
		Refusal: UsedOrOlderToken,
		Limit:   func(token int64) int64 { return token - 1 },
	}
	liveAtService = Rule{
		Storage: "which asks",
		Refusal: func(_, _ int64) Reason {
			return Reason{Story: "the lock service does not honour its lease", Label: "its lock expired"}
		},
		Needs: "one transaction over service and store",
	}
)

func olderToken(token, highest int64) Reason {
	if highest <= token {
		return Reason{Story: "a newer holder has already read the value"}
	}
	return Reason{
		Story:   fmt.Sprintf("the store has seen token %d, which is newer than %d", highest, token),
		Label:   fmt.Sprintf("token %d is older than %d", token, highest),
		ByToken: true,
	}
}

// UsedOrOlderToken explains a refusal by the tokens alone. It suits any fence, including one in a user's log.
func UsedOrOlderToken(token, highest int64) Reason {
	if highest != token {
		return olderToken(token, highest)
	}
	return Reason{
		Story:   fmt.Sprintf("token %d has already been used for a write", token),
		Label:   fmt.Sprintf("token %d was used before", token),
		ByToken: true,
	}
}

// RuleOf returns the description of a rule. It is an error if no built-in posture has the rule.
func RuleOf(rule lease.Rule) (*Rule, error) {
	i := slices.IndexFunc(Table, func(row Row) bool { return row.Posture.Rule == rule })
	if i < 0 {
		return nil, fmt.Errorf("rule = %d: unknown; use the Rule of one of lease.Postures()", rule)
	}
	return Table[i].Rule, nil
}

// RuleNamed returns the rule of the built-in posture with the given name, or nil if there is no such posture.
func RuleNamed(posture string) *Rule {
	i := slices.IndexFunc(Table, func(row Row) bool { return row.Posture.Name == posture })
	if i < 0 {
		return nil
	}
	return Table[i].Rule
}

// Validate returns an error that names the posture if its rule is unknown.
func Validate(p lease.Posture) error {
	if _, err := RuleOf(p.Rule); err != nil {
		return fmt.Errorf("posture %q: %w", p.Name, err)
	}
	return nil
}

// Named returns the row of a posture. A posture that is not in the table gets a row with only its name.
func Named(name string) Row {
	i := slices.IndexFunc(Table, func(row Row) bool { return row.Posture.Name == name })
	if i < 0 {
		return Row{Posture: lease.Posture{Name: name}, Phrase: name}
	}
	return Table[i]
}

// InCaption returns what a caption calls a posture after "with", such as "an expiry check".
func InCaption(name string) string {
	switch row := Named(name); {
	case row.Rule == nil:
		return "the posture “" + name + "”"
	case row.Posture == lease.CheckFencing:
		return "an expiry check and fencing"
	default:
		return row.Phrase
	}
}
