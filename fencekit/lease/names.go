package lease

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/usererr"
)

// Sources is a set of sources of failure: the faults that can make a client act on a lease that has expired.
type Sources uint8

// The sources of failure. AllSources is the three of the published experiment; it does not include Drift.
const (
	Pauses Sources = 1 << iota // thread pauses during a hold
	Steps                      // clocks that jump, by default backwards
	Delay                      // network delay of writes
	Drift                      // clocks that run steadily fast or slow

	NoSources  Sources = 0
	AllSources         = Pauses | Steps | Delay
)

// String returns the names joined by commas: "pauses,delay"; "all" and "none" for those sets.
func (s Sources) String() string {
	switch s {
	case NoSources:
		return "none"
	case AllSources:
		return "all"
	}
	var on []string
	for _, source := range faults {
		if s&source.Source != 0 {
			on = append(on, source.Name)
		}
	}
	return strings.Join(on, ",")
}

// ParseSources reads a comma-separated list of pauses, steps, delay, drift, all and none.
func ParseSources(text string) (Sources, error) {
	var s Sources
	names := SourceNames()
	for name := range strings.SplitSeq(text, ",") {
		name = strings.TrimSpace(name)
		switch i := slices.Index(names, name); {
		case i >= 0:
			s |= faults[i].Source
		case name == "all":
			s |= AllSources
		case name == "none" && strings.TrimSpace(text) == "none":
		default:
			return 0, pkg.Errorf("unknown source %q; %vmust be a list of %s, or all, or none",
				name, suggestion(name, append(names, "all", "none")), strings.Join(names, ", "))
		}
	}
	return s, nil
}

// MarshalText implements encoding.TextMarshaler.
func (s Sources) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (s *Sources) UnmarshalText(text []byte) (err error) {
	*s, err = ParseSources(string(text))
	return err
}

// Failover specifies what happens to the lock service's token counter in a failover.
type Failover int

// The kinds of failover.
const (
	NoFailover Failover = iota // the service never fails over
	Lossy                      // the service loses its newest tokens and forgets their grants
	Consensus                  // the service keeps every grant that it has made
)

// Release specifies what a release must match in order to free the lock.
type Release int

// The ways to match a release.
const (
	ByToken         Release = iota // the token of the current lease
	ByOwnerAndToken                // the token and the owner, to distinguish two holders of a reissued token
	Uncompared                     // nothing; broken on purpose, it can free another client's lease
)

// Clock is the kind of clock with which a client computes its remaining lease time.
type Clock int

// The kinds of clock.
const (
	Wall      Clock = iota // affected by steps and drift
	Monotonic              // affected only by drift
)

// FenceScope specifies which operations of a read-modify-write section a fence checks.
type FenceScope int

// The operations that a fence can check.
const (
	OnWrites         FenceScope = iota // only writes; updates can still be lost
	OnReadsAndWrites                   // reads too: a read also raises the highest token seen
)

var (
	failoverNames = []string{"none", "lossy", "consensus"}
	releaseNames  = []string{"token", "owner+token", "uncompared"}
	clockNames    = []string{"wall", "monotonic"}
	fenceNames    = []string{"writes", "reads+writes"}
)

func nameOf(names []string, i int) string {
	if i < 0 || i >= len(names) {
		return fmt.Sprintf("unknown(%d)", i)
	}
	return names[i]
}

func suggestion(word string, names []string) usererr.Words {
	return usererr.Words{Plain: usererr.Hint("did you mean %q? ", word, names)}
}

// String returns the command-line name: "none", "lossy" or "consensus".
func (f Failover) String() string { return nameOf(failoverNames, int(f)) }

// String returns the command-line name: "token", "owner+token" or "uncompared".
func (r Release) String() string { return nameOf(releaseNames, int(r)) }

// String returns the command-line name: "wall" or "monotonic".
func (c Clock) String() string { return nameOf(clockNames, int(c)) }

// String returns the command-line name: "writes" or "reads+writes".
func (f FenceScope) String() string { return nameOf(fenceNames, int(f)) }

// MarshalText implements encoding.TextMarshaler.
func (f Failover) MarshalText() ([]byte, error) { return []byte(f.String()), nil }

// MarshalText implements encoding.TextMarshaler.
func (r Release) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// MarshalText implements encoding.TextMarshaler.
func (c Clock) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// MarshalText implements encoding.TextMarshaler.
func (f FenceScope) MarshalText() ([]byte, error) { return []byte(f.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (f *Failover) UnmarshalText(text []byte) error {
	i, err := pkg.Choose("failover", failoverNames, string(text))
	*f = Failover(i)
	return err
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (r *Release) UnmarshalText(text []byte) error {
	i, err := pkg.Choose("release", releaseNames, string(text))
	*r = Release(i)
	return err
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (c *Clock) UnmarshalText(text []byte) error {
	i, err := pkg.Choose("clock", clockNames, string(text))
	*c = Clock(i)
	return err
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (f *FenceScope) UnmarshalText(text []byte) error {
	i, err := pkg.Choose("fence", fenceNames, string(text))
	*f = FenceScope(i)
	return err
}
