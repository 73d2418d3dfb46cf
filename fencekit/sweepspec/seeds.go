package sweepspec

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/sweep"
)

// ParseSeed parses the user's seed for an experiment with some trials, and returns the seed of its first trial.
func ParseSeed(text string, trials int) (uint64, error) {
	seed, isFirst, err := sweep.ParseSeed(text)
	if err != nil || isFirst {
		return seed, err
	}
	return sweep.FirstSeed(seed, trials), nil
}

// ParsePositiveSeed is like [ParseSeed], for the options in which a first seed of 0 would mean 1.
func ParsePositiveSeed(text string, trials int) (uint64, error) {
	seed, err := ParseSeed(text, trials)
	if err == nil && seed == 0 {
		err = fmt.Errorf("seed = %q: must be 1 or more", text)
	}
	return seed, err
}

// mostSeeds limits the seeds that one sweep can vary.
const mostSeeds = 1000

// parseSeeds returns the seeds in a list such as 1..5 or 1,7.
func parseSeeds(list string) ([]string, error) {
	seeds, err := expandList(list, func(item string) ([]string, error) {
		return ExpandRange("clients", "seed", strings.TrimSpace(item))
	})
	if len(seeds) > mostSeeds {
		return nil, fmt.Errorf("seed = %q: must be at most %d seeds; use more trials for each", list, mostSeeds)
	}
	return seeds, err
}

// SplitSeeds returns the seeds that the arguments of a family's sweep list, and a copy of the arguments for each seed.
// It returns nil unless there are several.
func SplitSeeds(words []string) (seeds []string, each [][]string, err error) {
	i := slices.IndexFunc(words, func(text string) bool {
		name, _, _ := strings.Cut(text, "=")
		return strings.TrimSpace(name) == "seed"
	})
	if i < 0 {
		return nil, nil, nil
	}
	_, list, _ := strings.Cut(words[i], "=")
	if seeds, err = parseSeeds(list); err != nil || len(seeds) < 2 {
		return nil, nil, err
	}
	known := map[uint64]string{}
	for _, text := range seeds {
		first, err := ParseSeed(text, 0)
		if other, ok := known[first]; ok && err == nil {
			err = fmt.Errorf("the seeds %s and %s give the same runs; change one", other, text)
		}
		if err != nil {
			return nil, nil, err
		}
		known[first] = text
		each = append(each, slices.Concat(words[:i], []string{"seed=" + text}, words[i+1:]))
	}
	return seeds, each, nil
}
