// Package lists provides slice helpers that package slices lacks, such as [Map] and [Where], and a few helpers for
// wording messages.
//
// Map and Where return a new slice, or nil if the result is empty.
package lists

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Map returns what a function makes of each element.
func Map[T, U any](all []T, of func(T) U) []U {
	if len(all) == 0 {
		return nil
	}
	out := make([]U, len(all))
	for i, x := range all {
		out[i] = of(x)
	}
	return out
}

// Push is append for a list that may get very long. Append grows such a list by a quarter, and so copies each element five times.
func Push[T any](all []T, one T) []T {
	if len(all) == cap(all) {
		all = slices.Grow(all, len(all))
	}
	return append(all, one)
}

// Where returns the elements that are wanted.
func Where[T any](all []T, wanted func(T) bool) (out []T) {
	for _, x := range all {
		if wanted(x) {
			out = append(out, x)
		}
	}
	return out
}

// Count returns how many elements are meant.
func Count[T any](all []T, meant func(T) bool) (n int) {
	for _, x := range all {
		if meant(x) {
			n++
		}
	}
	return n
}

// Distinct returns the different elements, in the order in which they first appear.
func Distinct[T comparable](all []T) (out []T) {
	seen := map[T]bool{}
	for _, v := range all {
		if !seen[v] {
			seen[v], out = true, append(out, v)
		}
	}
	return out
}

// UpTo returns the whole numbers from 0 to before n, such as the places of a list that is to be sorted by them.
func UpTo(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

// Said joins words as a sentence has them: "a, b and c", where the conjunction is and.
func Said(words []string, conjunction string) string {
	last := len(words) - 1
	if last < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:last], ", ") + " " + conjunction + " " + words[last]
}

// Capital returns a text with a capital first letter, as a sentence begins.
func Capital(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

// NotUTF8 returns the offset of the first byte that is not part of a UTF-8 character, or -1.
func NotUTF8(text string) int {
	for at, r := range text {
		if r == utf8.RuneError && !strings.HasPrefix(text[at:], string(utf8.RuneError)) {
			return at
		}
	}
	return -1
}

// Topological sorts nodes so that each comes after those that it needs. Where that is impossible it returns the first cycle
// that a depth-first search meets; each node of it needs the next. The search keeps its own stack, since chains may be long.
func Topological[T comparable](nodes []T, needs func(T) []T) (sorted, cycle []T) {
	var path []T
	left := [][]T{nodes}                 // still to visit: of all nodes, then of what each node on the path needs
	done := make(map[T]bool, len(nodes)) // false while a node is on the path
	for len(path) > 0 || len(left[0]) > 0 {
		top := len(path)
		if len(left[top]) == 0 {
			done[path[top-1]], sorted = true, append(sorted, path[top-1])
			path, left = path[:top-1], left[:top]
			continue
		}
		n := left[top][0]
		left[top] = left[top][1:]
		if finished, seen := done[n]; !seen {
			done[n], path, left = false, append(path, n), append(left, needs(n))
		} else if !finished {
			return nil, path[slices.Index(path, n):]
		}
	}
	return sorted, nil
}

// NearestRank returns the smallest of the values that at least a share of them do not exceed, or NaN if there are none.
func NearestRank(values []float64, share float64) float64 {
	if len(values) == 0 {
		return math.NaN()
	}
	return slices.Sorted(slices.Values(values))[max(0, int(math.Ceil(share*float64(len(values))))-1)]
}

// Plus is a sum of lengths of time that stays at the longest one.
func Plus(a, b time.Duration) time.Duration {
	if a+b < 0 {
		return math.MaxInt64
	}
	return a + b
}

// One is 1 for true and 0 for false. It is compiled without a branch that could be guessed wrong.
func One[N int | int64 | uint64](b bool) N {
	if b {
		return 1
	}
	return 0
}

// CutLast cuts a text around the last of some ASCII characters.
func CutLast(s, any string) (before, after string, found bool) {
	if i := strings.LastIndexAny(s, any); i >= 0 {
		return s[:i], s[i+1:], true
	}
	return s, "", false
}

// Several writes a number of things whose plural ends in s.
func Several(n int, noun string) string {
	switch {
	case n == 1:
	case strings.HasSuffix(noun, "s"):
		noun += "es"
	default:
		noun += "s"
	}
	return strconv.Itoa(n) + " " + noun
}

// HasWords reports whether a text has some words, in either case, and not as parts of longer ones: "P12 leaves" does not have "P1".
func HasWords(text, words string) bool {
	text, words = strings.ToLower(text), strings.ToLower(words)
	joins := func(before, after string) bool {
		a, _ := utf8.DecodeLastRuneInString(before)
		b, _ := utf8.DecodeRuneInString(after)
		return unicode.In(a, unicode.Letter, unicode.Digit) && unicode.In(b, unicode.Letter, unicode.Digit)
	}
	for at := range len(text) {
		if strings.HasPrefix(text[at:], words) && !joins(text[:at], words) && !joins(words, text[at+len(words):]) {
			return true
		}
	}
	return false
}

// Brief writes a duration without the zeros at its end: 1h for 1h0m0s.
func Brief(d time.Duration) string {
	text := d.String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	return text
}
