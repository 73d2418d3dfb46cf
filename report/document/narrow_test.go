package document

import (
	"slices"
	"strings"
	"testing"
)

func TestANarrowScreenCutsNoPrefix(t *testing.T) {
	const prefix, text = "  fence advise --outages 45s   ", "Choose a lease that survives this outage"
	for width := 20; width <= 80; width++ {
		var words []string
		for _, line := range Styled(text, 0).hang(Styled(prefix, 0), width) {
			if line.width() > width {
				t.Errorf("a line has %d of %d columns", line.width(), width)
			}
			var b strings.Builder
			for _, span := range line {
				b.WriteString(span.Text)
			}
			words = append(words, strings.Fields(b.String())...)
		}
		if !slices.Equal(words, strings.Fields(prefix+text)) {
			t.Errorf("with %d columns, got the words %q", width, words)
		}
	}
}
