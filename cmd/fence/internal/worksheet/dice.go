package worksheet

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
)

// dice makes the random choices of one variant. It avoids math/rand, whose methods may change between versions of Go.
type dice struct{ stream dist.Stream }

func newDice(number uint64, topic string) *dice {
	return &dice{dist.NewStream(number, "variant of "+topic)}
}

// between returns a number from low to high, inclusive.
func (d *dice) between(low, high int) int { return low + int(d.stream.Uint64n(uint64(high-low+1))) }

// oneIn returns true with probability 1/n.
func (d *dice) oneIn(n int) bool { return d.between(1, n) == 1 }

// sign returns 1 or -1.
func (d *dice) sign() int { return 2*d.between(0, 1) - 1 }

// distinct returns n different numbers from low to high, in random order.
func (d *dice) distinct(n, low, high int) []int {
	all := sliceutil.Map(sliceutil.UpTo(high-low+1), func(i int) int { return low + i })
	return shuffled(d, all)[:n]
}

func pick[T any](d *dice, all []T) T { return all[d.between(0, len(all)-1)] }

func shuffled[T any](d *dice, all []T) []T {
	all = slices.Clone(all)
	for i := len(all) - 1; i > 0; i-- {
		j := d.between(0, i)
		all[i], all[j] = all[j], all[i]
	}
	return all
}

// processNames returns P1 to Pn.
func processNames(n int) []string { return sliceutil.Map(sliceutil.UpTo(n), protocol.Name) }

// withIDs returns the names of the processes that have the given ids.
func withIDs(ids []int) []string {
	return sliceutil.Map(ids, func(id int) string { return fmt.Sprint("P", id) })
}

// without returns a copy of all that lacks the given items.
func without[T comparable](all []T, items ...T) []T {
	return sliceutil.Where(all, func(one T) bool { return !slices.Contains(items, one) })
}

func commas(items []string) string { return strings.Join(items, ", ") }

// stepsKey returns the steps of a lesson as YAML.
func stepsKey(steps ...string) string { return "steps:\n  - " + strings.Join(steps, "\n  - ") + "\n" }

// processesKey returns the processes of a lesson as YAML, each with one value as its starting state.
func processesKey[T any](names []string, key string, values []T) string {
	text := "processes:\n"
	for i, name := range names {
		text += fmt.Sprintf("  %s: {%s: %v}\n", name, key, values[i])
	}
	return text
}
