package player

import (
	"strings"
	"testing"
)

func TestWrapLabel(t *testing.T) {
	for name, want := range map[string]string{
		"channel-recorded": "channel-recorded",
		`✗ violates "no old version over a newer one"`: "✗ violates \"no old\nversion over a newer one\"",
		"a\nb":                      `a\nb`,
		strings.Repeat("x", 30):     strings.Repeat("x", 26) + "\nxxxx",
		strings.Repeat("注", 15):     strings.Repeat("注", 13) + "\n注注",
		strings.Repeat("word ", 20): "word word word word word\nword word word word word …",
	} {
		if got := wrapLabel(name); got != want {
			t.Errorf("wrapLabel(%q) = %q, want %q", name, got, want)
		}
	}
}
