package usererr

import (
	"fmt"
	"slices"
	"strings"
)

// Hint formats the choice that is nearest to a mistyped word. It returns "" if none is near.
func Hint(format, word string, choices []string) string {
	if near := Nearest(word, choices); near != "" && near != word {
		return fmt.Sprintf(format, near)
	}
	return ""
}

// Nearest is that of package frame, for the packages beside and below it.
func Nearest(word string, candidates []string) string {
	word = strings.ToLower(word)
	size := len([]rune(word))
	best, least := "", max(2, size/3)+1
	for _, c := range candidates {
		low := strings.ToLower(c)
		if d := editDistance(word, low); d < least && 2*d <= max(size, len([]rune(low))) {
			best, least = c, d
		}
	}
	return best
}

// Choices lists the candidates for a wrong word. Of more than a few, it lists the five nearest and counts the others.
func Choices(word string, candidates []string) string {
	const most = 5
	if len(candidates) <= most+1 {
		return strings.Join(candidates, ", ")
	}
	word = strings.ToLower(word)
	distances := map[string]int{}
	for _, c := range candidates {
		low := strings.ToLower(c)
		distances[c] = editDistance(word, low)
		for part := range strings.SplitSeq(word, "_") {
			if strings.Contains(low, part) { // a long name with a shared word is nearer than any short name
				distances[c] -= len(part) << 16
			}
		}
	}
	sorted := slices.Clone(candidates)
	slices.SortStableFunc(sorted, func(a, b string) int { return distances[a] - distances[b] })
	return fmt.Sprintf("%s and %d more", strings.Join(sorted[:most], ", "), len(sorted)-most)
}

// editDistance returns the number of single-character insertions, deletions and substitutions that turn a into b
// (Levenshtein), in the one-row form of the table.
func editDistance(a, b string) int {
	x, y := []rune(a), []rune(b)
	row := make([]int, len(y)+1)
	for j := range row {
		row[j] = j
	}
	for i := range x {
		diagonal := row[0]
		row[0] = i + 1
		for j := range y {
			cost := diagonal + 1
			if x[i] == y[j] {
				cost = diagonal
			}
			diagonal = row[j+1]
			row[j+1] = min(cost, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(y)]
}
