package lease

import (
	"cmp"
	"fmt"

	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// Posture is a way of protecting the resource: when a client sends a write, and when the resource applies one.
type Posture struct {
	// Name identifies the posture on the command line and in result tables.
	Name string
	// Check enables the expiry check. The client reads its clock before every write, and aborts the write unless it
	// believes that more than the margin is left of its lease.
	Check bool
	// Rule determines which writes the resource applies. It is [Always] for a resource that checks nothing.
	Rule Rule
}

// The built-in postures, which the package documentation compares. A fence checks writes, and with [OnReadsAndWrites]
// also reads.
var (
	Unprotected  = Posture{Name: "unprotected", Rule: Always}
	Check        = Posture{Name: "check", Check: true, Rule: Always}
	Fencing      = Posture{Name: "fencing", Rule: NotBelow}
	Strict       = Posture{Name: "strict", Rule: Above}
	CheckFencing = Posture{Name: "check+fencing", Check: true, Rule: NotBelow}
	Validated    = Posture{Name: "validated", Rule: LiveAtService}
)

// postureRow holds the names of a posture in pages, figures and stories.
type postureRow struct {
	posture                       Posture
	label, phrase, short, caption string // the last two default to phrase
	meaning                       string
}

// postureRows lists the built-in postures in the order in which tables show them. docs/contributing/recipes.md has the
// recipe for a new one.
var postureRows = []postureRow{
	{posture: Unprotected, label: "No protection", phrase: "no protection"},
	{posture: Check, label: "Expiry check", phrase: "an expiry check", short: "a check",
		meaning: "With an expiry check, the client aborts a write if its lease seems to be over."},
	{posture: Fencing, label: "Fence", phrase: "fencing",
		meaning: "With fencing, the store refuses a write if it has already seen a newer token."},
	{posture: Strict, label: "Strict fence", phrase: "strict fencing",
		meaning: "Strict fencing refuses older tokens, and also a token that was already used."},
	{posture: CheckFencing, label: "Expiry check and fence", phrase: "check+fencing",
		caption: "an expiry check and fencing"},
	{posture: Validated, label: "Ask the lock service", phrase: "validation",
		meaning: "With validation, the store asks the lock service whether the lease is valid."},
}

// findPostureRow returns the row of a built-in posture. Any other posture is called by its name.
func findPostureRow(name string) (row postureRow, isBuiltIn bool) {
	for _, row := range postureRows {
		if row.posture.Name == name {
			return row, true
		}
	}
	quoted := "the posture “" + name + "”"
	return postureRow{posture: Posture{Name: name}, label: name, phrase: name, caption: quoted}, false
}

func (p Posture) row() postureRow {
	row, _ := findPostureRow(p.Name)
	return row
}

// Postures returns all postures, in the order in which tables show them.
func Postures() []Posture {
	return sliceutil.Map(postureRows, func(row postureRow) Posture { return row.posture })
}

// Published returns the three postures of the published experiment.
func Published() []Posture { return []Posture{Unprotected, Check, Fencing} }

// ParsePosture finds a posture by its name.
func ParsePosture(name string) (Posture, error) {
	all := Postures()
	i, err := pkg.Choose("posture", sliceutil.Map(all, func(p Posture) string { return p.Name }), name)
	if err != nil {
		return Posture{}, err
	}
	return all[i], nil
}

// ParsePostures parses a comma-separated list of posture names, or "all" for every posture. A repeated name is an
// error.
func ParsePostures(list string) ([]Posture, error) {
	return usererr.ChooseList(pkg, "posture", Postures(), func(p Posture) string { return p.Name }, list)
}

// PostureNamed returns the posture that a table or a log names. Of a user's own posture, only the name is known.
func PostureNamed(name string) Posture { return Posture{Name: name}.row().posture }

// IsBuiltIn reports whether the posture has the name of one of [Postures].
func (p Posture) IsBuiltIn() bool {
	_, ok := findPostureRow(p.Name)
	return ok
}

// Label returns a heading for readers who do not know the postures, such as "Expiry check".
func (p Posture) Label() string { return p.row().label }

// Phrase returns the name of the posture within a sentence, such as "an expiry check".
func (p Posture) Phrase() string { return p.row().phrase }

// ShortPhrase is like Phrase, but shorter where possible.
func (p Posture) ShortPhrase() string { return cmp.Or(p.row().short, p.Phrase()) }

// InCaption is like Phrase, for a caption, whose reader may not know the posture's name.
func (p Posture) InCaption() string { return cmp.Or(p.row().caption, p.Phrase()) }

// Meaning returns a sentence that says what the posture does, or "" if its name says that.
func (p Posture) Meaning() string { return p.row().meaning }

// Validate returns an error that names the posture if its rule is unknown.
func (p Posture) Validate() error {
	if p.Rule.Validate() != nil {
		return fmt.Errorf("posture %q: rule = %d: unknown; use the Rule of one of lease.Postures()", p.Name, p.Rule)
	}
	return nil
}

// Prevents reports whether the posture keeps a counter at 0 by construction, whatever the faults are.
func (p Posture) Prevents(params *Params, k Counter) bool {
	fences := p.Rule == NotBelow || p.Rule == Above
	uniqueTokens := params.Failover != Lossy
	validates := p.Rule == LiveAtService
	switch k {
	case Aborted, MarginsCancelled:
		return !p.Check
	case UnlockedApplied:
		return validates
	case WorkDestroyed:
		return fences || validates && uniqueTokens
	case NewerOverwritten:
		return validates || fences && uniqueTokens
	case SameToken:
		return uniqueTokens || p.Rule == Above
	case Refused, RefusedLive:
		return p.Rule == Always
	case ReleasedStranger:
		return params.Release == ByOwnerAndToken || params.Release == ByToken && uniqueTokens
	case LostUpdates:
		return !params.ReadModifyWrite || validates || fences && uniqueTokens && params.Fence == OnReadsAndWrites
	}
	return false
}
