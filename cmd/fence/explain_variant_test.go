package main

import (
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"fence/cmd/fence/internal/worksheet"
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

func TestSheetsOfAClassAreWrittenAndMarked(t *testing.T) {
	t.Chdir(t.TempDir())
	const topic = "explain mutex/ricart-agrawala --question --variant "
	if r := fence(words(topic + "9..10,17 -o class")...); r.code != 0 {
		t.Fatal(r.errors)
	}
	if got := stored(t, "class/ricart-agrawala-09.yaml"); got != fine(t, words(topic+"9 --print")...) {
		t.Errorf("sheet 9 of the class differs from the single one:\n%s", got)
	}
	filled := stored(t, "class/ricart-agrawala-17.yaml")
	for _, answer := range []string{"6.1", "17", "4", "p2", "no idea", "{2, 1}", "312"} {
		filled = strings.Replace(filled, ": ___", ": "+answer, 1)
	}
	write(t, "class/ricart-agrawala-17.yaml", asNotepadUnicode(filled+"Name: =Ann\n"))
	write(t, "class/essay.txt", "I could not open the file.")
	write(t, "class/.DS_Store", "x")
	want := `file,name,variant,score,unclear,wrong,blank,questions,topic,problem
class/essay.txt,,,,,,,,,"it is not a sheet, which has the lines ""variant:"" and ""answers:"""
class/ricart-agrawala-09.yaml,,9,0,0,0,8,8,mutex/ricart-agrawala,
class/ricart-agrawala-10.yaml,,10,0,0,0,8,8,mutex/ricart-agrawala,
class/ricart-agrawala-17.yaml,"'=Ann",17,5,1,1,1,8,mutex/ricart-agrawala,
`
	for range 2 { // the second run must not take the first one's table for a sheet
		r := fence(words("explain class -o class/marks.csv")...)
		got := strings.ReplaceAll(stored(t, "class/marks.csv"), `\`, "/")
		if r.code != exitFound || got != want || !strings.Contains(r.errors, `"no idea" is unclear`) {
			t.Errorf("got exit code %d and\n%s%s", r.code, got, r.errors)
		}
	}
	if r := fence("explain", "class"); !strings.HasPrefix(r.out, "3 sheets marked: 0 all right, 1 with unclear") {
		t.Errorf("got\n%s%s", r.out, r.errors)
	}
	if got := fine(t, words(topic+"1..3")...); strings.Count(got, "\f") != 2 || !strings.Contains(got, "variant 3") {
		t.Errorf("got\n%s", got)
	}
	fence(words(topic + "1,2 -o paper.svg")...)
	if got := stored(t, "paper-2.svg"); !strings.Contains(got, "variant 2") {
		t.Errorf("got %.500s", got)
	}
}

func TestSavedMarksAreNoSubmission(t *testing.T) {
	t.Chdir(t.TempDir())
	fence(words("explain election/bully --variant 1..2 --question -o class")...)
	for _, format := range []string{"table", "md", "html", "csv", "json"} {
		write(t, "class/marks."+format, fence("explain", "class", "-f", format).out)
	}
	write(t, "class/a.docx", "PK\x03\x04 and more")
	r := fence("explain", "class")
	if !strings.Contains(r.out, "; 1 file not marked") || !strings.Contains(r.out, "not plain text") {
		t.Errorf("got\n%s%s", r.out, r.errors)
	}
}

func TestFilledSheetsAreNotOverwritten(t *testing.T) {
	t.Chdir(t.TempDir())
	const topic, name = "explain election/bully --question --variant ", "class/bully-2.yaml"
	for range 2 { // blank sheets may be replaced
		if r := fence(words(topic + "1..3 -o class")...); r.code != 0 {
			t.Fatal(r.errors)
		}
	}
	filled := strings.Replace(stored(t, name), ": ___", ": P3", 1)
	write(t, name, filled)
	for _, args := range []string{"1..3 -o class", "2 -o " + name} {
		r := fence(words(topic + args)...)
		if r.code == 0 || !strings.Contains(r.errors, "a sheet with answers") || stored(t, name) != filled {
			t.Errorf("%s: got exit code %d and %s", args, r.code, r.errors)
		}
	}
}

func TestVariantRefuses(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "mine.yaml", "algorithm: mutex/coordinator\n")
	for args, want := range map[string]string{
		"explain --variant 1":                          "--variant needs a lesson",
		"explain mutex/coordinator --variant 1":        "mutex/coordinator has no variants; these have: vector-",
		"explain election/buly --variant 1":            `did you mean "election/bully"`,
		"explain election/bully --variant -1":          "must be a non-negative integer",
		"explain mine.yaml --variant 1":                "not to the file mine.yaml",
		"explain mine.yaml --question -o q.yaml":       "a sheet with blanks needs an algorithm and --variant",
		"explain election/bully --variant 1-5 -o s":    "a range such as 1..200",
		"explain election/bully --variant 9..1":        "must not end before it begins",
		"explain election/bully --variant 0..10000":    "at most 10000 numbers",
		"explain election/bully --variant 1..2 -f svg": "name a folder with -o",
		"explain mine.yaml -f csv":                     "it is not a sheet",
		"explain vector-clocks":                        "needs --variant",
		"explain election/bully --variant s12345":      "must be a non-negative integer",
	} {
		if r := fence(words(args)...); r.code != 2 || r.out != "" || !strings.Contains(r.errors, want) {
			t.Errorf("%s: got exit code %d and %s; want 2 and %s", args, r.code, r.errors, want)
		}
	}
}
