package teachcmd_test

import (
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/worksheet"
	"fence/internal/testenv"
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
	MustRun(t, Words("explain mutex/ricart-agrawala --variant 017 --question -o sheet.yaml")...)
	file, err := os.ReadFile("sheet.yaml")
	if err != nil || string(file) != MustRun(t, Words("explain mutex/ricart-agrawala --variant 17 --question "+
		"--print")...) {
		t.Fatalf("got %s, %v", file, err)
	}
	filled := string(file)
	// Solved by hand: P3 asks with clock 4 and P2 with 16. P1 has clock 0, hears P3's request, and then asks.
	for _, answer := range []string{"6", "17", "5", "p2", "nobody", "{2, 1}", "P3 -> P1 -> P2", "3 * 4 = 12"} {
		filled = strings.Replace(filled, ": ___", ": "+answer, 1)
	}
	for _, text := range []string{filled, "\ufeff" + filled, asNotepadUnicode(filled)} {
		WriteFile(t, "sheet.yaml", text)
		if got := MustRun(t, "explain", "sheet.yaml"); !strings.HasPrefix(got,
			"Ricart-Agrawala, variant 17: 8 of 8 right.") {
			t.Errorf("got\n%s", got)
		}
	}
	WriteFile(t, "sheet.yaml", strings.Replace(filled, "nobody", "P1", 1))
	r := Fence("explain", "sheet.yaml")
	if r.Code != cli.ExitFound || !strings.Contains(r.Out, "7 of 8 right, 1 wrong.") || strings.Count(r.Out,
		"step ") != 1 ||
		!strings.Contains(r.Out, "P2: gets request 6 from P1; 17 > 6: replies to P1") {
		t.Errorf("got exit code %d and\n%s%s", r.Code, r.Out, r.Errors)
	}
	if r := Fence(Words("explain sheet.yaml -o marks.svg")...); r.Code != cli.ExitFound || !strings.Contains(r.Errors,
		"you wrote") {
		t.Errorf("picture: got exit code %d and %s", r.Code, r.Errors)
	}
}

func TestEveryTopicHasAQuestionAndALessonFile(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, topic := range worksheet.Topics() {
		variant := "explain " + topic + " --variant 1 "
		WriteFile(t, "sheet.yaml", MustRun(t, Words(variant+"--question --print")...))
		if r := Fence("explain", "sheet.yaml"); r.Code != cli.ExitFound ||
			!strings.Contains(r.Out, "variant 1: 0 of ") {
			t.Errorf("%s: got exit code %d and\n%s%s", topic, r.Code, r.Out, r.Errors)
		}
		WriteFile(t, "lesson.yaml", MustRun(t, Words(variant+"--print")...))
		MustRun(t, "explain", "lesson.yaml")
		if !testenv.Short() {
			MustRun(t, Words(variant+"--question -f svg")...)
			MustRun(t, Words(variant+"--question -f html")...)
			MustRun(t, Words(variant+"-f svg")...)
		}
	}
}

func TestSheetsOfAClassAreWrittenAndMarked(t *testing.T) {
	t.Chdir(t.TempDir())
	const topic = "explain mutex/ricart-agrawala --question --variant "
	if r := Fence(Words(topic + "9..10,17 -o class")...); r.Code != 0 {
		t.Fatal(r.Errors)
	}
	if got := ReadFile(t, "class/ricart-agrawala-09.yaml"); got != MustRun(t, Words(topic+"9 --print")...) {
		t.Errorf("sheet 9 of the class differs from the single one:\n%s", got)
	}
	filled := ReadFile(t, "class/ricart-agrawala-17.yaml")
	for _, answer := range []string{"6.1", "17", "4", "p2", "no idea", "{2, 1}", "312"} {
		filled = strings.Replace(filled, ": ___", ": "+answer, 1)
	}
	WriteFile(t, "class/ricart-agrawala-17.yaml", asNotepadUnicode(filled+"Name: =Ann\n"))
	WriteFile(t, "class/essay.txt", "I could not open the file.")
	WriteFile(t, "class/.DS_Store", "x")
	want := `file,name,variant,score,unclear,wrong,blank,questions,topic,problem
class/essay.txt,,,,,,,,,"it is not a sheet; a sheet must have the lines ""variant:"" and ""answers:"""
class/ricart-agrawala-09.yaml,,9,0,0,0,8,8,mutex/ricart-agrawala,
class/ricart-agrawala-10.yaml,,10,0,0,0,8,8,mutex/ricart-agrawala,
class/ricart-agrawala-17.yaml,"'=Ann",17,5,1,1,1,8,mutex/ricart-agrawala,
`
	for range 2 { // the second run must not take the first one's table for a sheet
		r := Fence(Words("explain class -o class/marks.csv")...)
		got := strings.ReplaceAll(ReadFile(t, "class/marks.csv"), `\`, "/")
		if r.Code != cli.ExitFound || got != want || !strings.Contains(r.Errors, `"no idea" is unclear`) {
			t.Errorf("got exit code %d and\n%s%s", r.Code, got, r.Errors)
		}
	}
	if r := Fence("explain", "class"); !strings.HasPrefix(r.Out, "3 sheets marked: 0 all right, 1 with unclear") {
		t.Errorf("got\n%s%s", r.Out, r.Errors)
	}
	if got := MustRun(t, Words(topic+"1..3")...); strings.Count(got, "\f") != 2 || !strings.Contains(got, "variant 3") {
		t.Errorf("got\n%s", got)
	}
	Fence(Words(topic + "1,2 -o paper.svg")...)
	if got := ReadFile(t, "paper-2.svg"); !strings.Contains(got, "variant 2") {
		t.Errorf("got %.500s", got)
	}
}

func TestSavedMarksAreNoSubmission(t *testing.T) {
	t.Chdir(t.TempDir())
	Fence(Words("explain election/bully --variant 1..2 --question -o class")...)
	for _, format := range []string{"table", "md", "html", "csv", "json"} {
		WriteFile(t, "class/marks."+format, Fence("explain", "class", "-f", format).Out)
	}
	WriteFile(t, "class/a.docx", "PK\x03\x04 and more")
	r := Fence("explain", "class")
	if !strings.Contains(r.Out, "; 1 file not marked") || !strings.Contains(r.Out, "not plain text") {
		t.Errorf("got\n%s%s", r.Out, r.Errors)
	}
}

func TestFilledSheetsAreNotOverwritten(t *testing.T) {
	t.Chdir(t.TempDir())
	const topic, name = "explain election/bully --question --variant ", "class/bully-2.yaml"
	for range 2 { // blank sheets may be replaced
		if r := Fence(Words(topic + "1..3 -o class")...); r.Code != 0 {
			t.Fatal(r.Errors)
		}
	}
	filled := strings.Replace(ReadFile(t, name), ": ___", ": P3", 1)
	WriteFile(t, name, filled)
	for _, args := range []string{"1..3 -o class", "2 -o " + name} {
		r := Fence(Words(topic + args)...)
		if r.Code == 0 || !strings.Contains(r.Errors, "bully-2.yaml already contains answers") ||
			ReadFile(t, name) != filled {
			t.Errorf("%s: got exit code %d and %s", args, r.Code, r.Errors)
		}
	}
}

func TestVariantRefuses(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.yaml", "algorithm: mutex/coordinator\n")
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
		if r := Fence(Words(args)...); r.Code != 2 || r.Out != "" || !strings.Contains(r.Errors, want) {
			t.Errorf("%s: got exit code %d and %s; want 2 and %s", args, r.Code, r.Errors, want)
		}
	}
}
