package filename

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

func TestCut(t *testing.T) {
	for text, want := range map[string][2]string{
		`a.csv ,x)`:               {"a.csv", ",x)"},
		`stalls (1).csv))`:        {"stalls (1).csv", "))"},
		`a(b.csv) )`:              {"a(b.csv", ") )"},
		`C:\Files (x86)\new.csv)`: {`C:\Files (x86)\new.csv`, ")"},
		`"runs\new\a (1).csv")`:   {`runs\new\a (1).csv`, ")"},
		`"C:\Users\x,y.csv")`:     {`C:\Users\x,y.csv`, ")"},
		`"\\host\tmp\a.csv")`:     {`\\host\tmp\a.csv`, ")"},
		`"runs\\new\\a,b.csv",x)`: {`runs\new\a,b.csv`, ",x)"},
	} {
		if name, rest := Cut(text); name != want[0] || rest != want[1] {
			t.Errorf("%s: got %q and %q, want %q", text, name, rest, want)
		}
	}
}

func TestCutReadsWhatQuoteWrites(t *testing.T) {
	parts := []string{"", "n", " ", "(", ")", ",", `"`, `\`, "\n", "\t", "\xff", "\u202e"}
	for _, a := range parts {
		for _, b := range parts {
			for _, c := range parts {
				if name, rest := Cut(Quote(a+b+c) + "),1:2s)"); name != a+b+c || rest != "),1:2s)" {
					t.Errorf("%q: got %q and %q", a+b+c, name, rest)
				}
			}
		}
	}
}

func TestExpand(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"a1.log", "a2.log", "a[1].log"} {
		if err := os.WriteFile(name, nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for pattern, want := range map[string]string{"a?.log": "a1.log a2.log", "a[12].log": "a1.log a2.log",
		"a[1].log": "a[1].log", "a[1].*": "a[1].log", "b*": "b*", "[": "[", "-": "-"} {
		if got := strings.Join(Expand(pattern), " "); got != want {
			t.Errorf("%s: got %s, want %s", pattern, got, want)
		}
	}
}

func TestReplace(t *testing.T) {
	up := func(name string) string { return "../" + name }
	for _, c := range [][2]string{
		{"uniform(1s,2s)", "uniform(1s,2s)"}, {"file(a.csv)", "file(../a.csv)"},
		{"file(a.csv,x_ms)", "file(../a.csv,x_ms)"}, {`file("a)b",x)`, `file("../a)b",x)`},
		{`file(a.csv,"file(b")`, `file(../a.csv,"file(b")`}, {"file(a.csv,file(b)", "file(../a.csv,file(b)"},
		{`mix(1:file(a,x),2:file("b ",y))`, `mix(1:file(../a,x),2:file("../b ",y))`},
	} {
		if got := Replace(c[0], up); got != c[1] {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
}

func TestRecordedIn(t *testing.T) {
	home := filepath.ToSlash(t.TempDir())
	for text, want := range map[string]string{
		`pause file(~/x (1)/p.csv,a/b) and lease/2`: `pause file(p.csv,a/b) and lease/2`,
		`{"pause":"file(\"~/a, b/p (1).csv\")"}`:    `{"pause":"file(\"p (1).csv\")"}`,
		`file(~/a/x/p.csv),file(~/b/x/p.csv)`:       `file(a/x/p.csv),file(b/x/p.csv)`,
		`file(p.csv),file(~/b/p.csv),file(./c/q)`:   `file(p.csv),file(p.csv),file(./c/q)`,
	} {
		if got := RecordedIn(strings.ReplaceAll(text, "~", home)); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

func TestAnExistingFileDecidesHowANameIsRead(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows allows neither tabs nor backslashes in a name")
	}
	t.Chdir(t.TempDir())
	for text, name := range map[string]string{`"a\tb"`: "a\tb", `"runs\x64"`: `runs\x64`, "p.csv,pause_ms": "p.csv"} {
		if err := os.WriteFile(name, nil, 0o666); err != nil {
			t.Fatal(err)
		}
		if got, _ := Cut(text); got != name || AsDist(text) != "file("+text+")" {
			t.Errorf("%s: got the name %q and %s", text, got, AsDist(text))
		}
	}
}
