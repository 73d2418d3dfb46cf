package sweep

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Each seed has a block of consecutive trial seeds. The number of blocks keeps the seed of every trial below 10^15,
// which JavaScript and spreadsheets hold exactly. It is prime, so that round seeds do not coincide.
const blockSize, blocks = 1_000_000_000, 999_983

// FirstSeed returns the seed of the first trial of the experiment with the given seed and number of trials.
//
// Seed s begins at (s-1)·10⁹ + 1, so experiments share no trial, and seeds repeat after 999,983. A seed that already
// begins a block is returned unchanged, so the first seed in a caption repeats its experiment. So is the seed of a
// single trial.
func FirstSeed(seed uint64, trials int) uint64 {
	if trials == 1 || seed%blockSize == 1 && seed/blockSize < blocks {
		return seed
	}
	return (seed%blocks+blocks-1)%blocks*blockSize + 1
}

const firstPrefix = "first:"

// ParseSeed parses a seed as users write it. For the form first:N, isFirst is true: N is the seed of the first trial.
func ParseSeed(text string) (seed uint64, isFirst bool, err error) {
	digits, isFirst := strings.CutPrefix(text, firstPrefix)
	if seed, err = strconv.ParseUint(digits, 10, 64); err != nil {
		return 0, false, fmt.Errorf("seed = %q: must be a whole number within [0, %d]", text, uint64(math.MaxUint64))
	}
	return seed, isFirst, nil
}

// FormatSeed returns the seed that a user writes for the experiment whose first trial has the seed first.
func FormatSeed(first uint64) string {
	if FirstSeed(first, 0) == first {
		return strconv.FormatUint(first/blockSize+1, 10)
	}
	return firstPrefix + strconv.FormatUint(first, 10)
}
