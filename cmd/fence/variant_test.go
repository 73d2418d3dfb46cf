package main

import (
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"fence/internal/worksheet"
)

// asNotepadUnicode encodes text as UTF-16 with a byte order mark and CRLF.
func asNotepadUnicode(text string) string {
	var encoded []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
		encoded = append(encoded, byte(unit), byte(unit>>8))
	}
	return string(encoded)
}

func TestASheetIsPrintedFilledInAndMarked(t *testing.T) {
	t.Chdir(t.TempDir())
	fine(t, words("explain mutex/ricart-agrawala --variant 017 --question -o sheet.yaml")...)
	file, err := os.ReadFile("sheet.yaml")
	if err != nil || string(file) != fine(t, words("explain mutex/ricart-agrawala --variant 17 --question "+
		"--print")...) {
		t.Fatalf("got %s, %v", file, err)
	}
	filled := string(file)
	// Solved by hand: P3 asks with clock 4 and P2 with 16. P1 has clock 0, hears P3's request, and then asks.
	for _, answer := range []string{"6", "17", "5", "p2", "nobody", "{2, 1}", "P3 -> P1 -> P2", "3 * 4 = 12"} {
		filled = strings.Replace(filled, ": ___", ": "+answer, 1)
	}
	for _, text := range []string{filled, "\ufeff" + filled, asNotepadUnicode(filled)} {
		write(t, "sheet.yaml", text)
		if got := fine(t, "explain", "sheet.yaml"); !strings.HasPrefix(got,
			"Ricart-Agrawala, variant 17: 8 of 8 right.") {
			t.Errorf("got\n%s", got)
		}
	}
	write(t, "sheet.yaml", strings.Replace(filled, "nobody", "P1", 1))
	r := fence("explain", "sheet.yaml")
	if r.code != exitFound || !strings.Contains(r.out, "7 of 8 right, 1 wrong.") || strings.Count(r.out,
		"step ") != 1 ||
		!strings.Contains(r.out, "P2: gets request 6 from P1; 17 > 6: replies to P1") {
		t.Errorf("got exit code %d and\n%s%s", r.code, r.out, r.errors)
	}
	if r := fence(words("explain sheet.yaml -o marks.svg")...); r.code != exitFound || !strings.Contains(r.errors,
		"you wrote") {
		t.Errorf("picture: got exit code %d and %s", r.code, r.errors)
	}
}

func TestEveryTopicHasAQuestionAndALessonFile(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, topic := range worksheet.Topics() {
		variant := "explain " + topic + " --variant 1 "
		write(t, "sheet.yaml", fine(t, words(variant+"--question --print")...))
		if r := fence("explain", "sheet.yaml"); r.code != exitFound || !strings.Contains(r.out, "variant 1: 0 of ") {
			t.Errorf("%s: got exit code %d and\n%s%s", topic, r.code, r.out, r.errors)
		}
		write(t, "lesson.yaml", fine(t, words(variant+"--print")...))
		fine(t, "explain", "lesson.yaml")
		if !testing.Short() {
			fine(t, words(variant+"--question -f svg")...)
			fine(t, words(variant+"--question -f html")...)
			fine(t, words(variant+"-f svg")...)
		}
	}
}

func TestVariantRefuses(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "mine.yaml", "algorithm: mutex/coordinator\n")
	for args, want := range map[string]string{
		"explain --variant 1":                     "--variant needs a lesson",
		"explain mutex/coordinator --variant 1":   "mutex/coordinator has no variants; these have: vector-clocks, ",
		"explain election/buly --variant 1":       `did you mean "election/bully"`,
		"explain election/bully --variant -1":     "must be a non-negative integer",
		"explain mine.yaml --variant 1":           "not to the file mine.yaml",
		"explain mine.yaml --question -o q.yaml":  "a sheet with blanks needs an algorithm and --variant",
		"explain vector-clocks":                   "needs --variant",
		"explain election/bully --variant s12345": "must be a non-negative integer",
	} {
		if r := fence(words(args)...); r.code != 2 || r.out != "" || !strings.Contains(r.errors, want) {
			t.Errorf("%s: got exit code %d and %s; want 2 and %s", args, r.code, r.errors, want)
		}
	}
}
