package document

import (
	"slices"
	"strings"
	"testing"
)

func TestABriefScrollsRatherThanDropACaveat(t *testing.T) {
	required := Sentences(slices.Repeat([]string{"required"}, 15)...)
	for caveats, wantLines := range map[int]int{0: 22, 3: BriefHeight, 30: 48} {
		b := &Brief{Answer: "An answer.", Body: []Block{required, Glossary("a", "b", "c", "d")},
			Caveats: slices.Repeat([]string{"A caveat."}, caveats)}
		var out strings.Builder
		if err := b.Write(&out, Screen{}); err != nil {
			t.Fatal(err)
		}
		text := out.String()
		if strings.Count(text, "A caveat.") != caveats || strings.Count(text, "required") != 15 ||
			strings.Count(text, "\n") != wantLines {
			t.Errorf("with %d caveats, want %d lines:\n%s", caveats, wantLines, text)
		}
	}
}
