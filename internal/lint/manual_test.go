package lint

import (
	"path/filepath"
	"strings"
	"testing"
)

// The manual stays short enough to read. Words are counted as by wc -w.
func TestManualStaysWithinItsSize(t *testing.T) {
	for _, part := range []struct {
		patterns []string
		limit    int
	}{
		{[]string{"README.md"}, 731},
		{[]string{"docs/reference/*.md"}, 33_500},
		{[]string{"CONTRIBUTING.md", "docs/contributing/*.md"}, 12_000},
	} {
		count := 0
		for _, pattern := range part.patterns {
			names, err := filepath.Glob(pattern)
			if err != nil || len(names) == 0 {
				t.Fatalf("no page matches %s: %v", pattern, err)
			}
			for _, name := range names {
				count += len(strings.Fields(readText(t, name)))
			}
		}
		if count > part.limit {
			t.Errorf("%s: %d words, want at most %d", strings.Join(part.patterns, " and "), count, part.limit)
		}
	}
}
