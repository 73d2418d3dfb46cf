package lint

import (
	"strings"
	"testing"
)

// The README is a newcomer's first page, and stays short. Words are counted as by wc -w.
func TestReadmeStaysShort(t *testing.T) {
	const limit = 731
	if count := len(strings.Fields(readText(t, "README.md"))); count > limit {
		t.Errorf("README.md: %d words, want at most %d", count, limit)
	}
}
