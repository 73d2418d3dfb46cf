package display

import (
	"fmt"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"
)

func TestWidthOfCharacters(t *testing.T) {
	for s, want := range map[string]int{
		"": 0, "abc": 3, "größe": 5, "時計": 4, "한글": 4, "ｈalf": 5, "ﾊﾝｶｸ": 4, "e\u0301": 1, "ก\u0e34": 1, "a\u20dd": 1,
		"🙂": 2, "⏰": 2, "✓": 1, "→": 1, "μs": 2, "\u1112\u1161\u11ab": 2, "𠀀": 2, "𝛼": 1, "〈": 2, "…": 1,
		"👨\u200d🔬": 2, "👍🏽": 2, "❤\ufe0f": 2, "🇩🇪": 2, "می\u200cرود": 5,
	} {
		if got := Width(s); got != want {
			t.Errorf("%q: got %d, want %d", s, got, want)
		}
	}
}

func Example() {
	fmt.Println(Line("red\x1b[31m\n\u202e\xff a\u200db"))
	fmt.Println(Cut("checkout-service-eu-1", 12), Cut("a sentence that is too long", 12), Cut("注文係注文係", 8))
	fmt.Println(Heading(2, "api.<init> #"))
	fmt.Println(Paragraphs("[a]: b\n1. __init__\n-- -"), Code("`x`"))
	fmt.Print(CodeBlock("text", "```\n"))
	// Output:
	// red\x1b[31m\n\u202e\xff a\u200db
	// checko…-eu-1 a sentence … 注文…係
	// ## api.&lt;init> \#
	// \[a]: b
	// 1\. \_\_init\_\_
	// \-- - `` `x` ``
	// ``````text
	// ```
	// ``````
}

func FuzzCut(f *testing.F) {
	f.Add("注文👨\u200d🔬e\u0301\xff\n❤\ufe0f", uint8(5))
	f.Fuzz(func(t *testing.T, s string, n uint8) {
		line, columns := Line(s), int(n)+1
		if Line(line) != line || strings.ContainsFunc(line, unicode.IsControl) {
			t.Errorf("%q is shown as %q", s, line)
		}
		if cut := Cut(line, columns); Width(cut) > columns || !utf8.ValidString(cut) || Width(line) <= columns && cut != line {
			t.Errorf("%q in %d columns is %q", line, columns, cut)
		}
	})
}
