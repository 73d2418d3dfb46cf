package cli_test

import (
	"encoding/json"
	"maps"
	"os"
	"runtime"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// What a result and the file beside it replace keeps its permissions, whatever the process takes from new files.
func TestPermissionsAreKept(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, mode := range map[string]os.FileMode{"x.csv": 0o666, "x.csv.meta.json": 0o602, "p.yaml": 0o622} {
		WriteFile(t, name, "old")
		if err := os.Chmod(name, mode); err != nil {
			t.Fatal(err)
		}
		defer func() {
			if info, err := os.Stat(name); err != nil || info.Mode().Perm() != mode || Files(t)[name] == "old" {
				t.Errorf("%s: got %v, %v, want it written with %v", name, info.Mode(), err, mode)
			}
		}()
	}
	MustRun(t, "compare", "--trials", "2", "-o", "x.csv")
	MustRun(t, "compare", "--print-params", "-o", "p.yaml")
}

// A result whose file beside it has no place is not written, and what a device refuses is said with its name.
func TestWhatCannotBeWrittenIsSaidInTheWordsOfTheProgram(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "x.csv", "old")
	if err := os.Mkdir("x.csv.meta.json", 0o777); err != nil {
		t.Fatal(err)
	}
	before := Files(t)
	const full = "fence: output = \"/dev/full\": cannot be written: no space left on device\n"
	for _, c := range []struct{ args, want string }{
		{"compare --trials 2 -o x.csv", "fence: output = \"x.csv.meta.json\": is a directory\n"},
		{"compare --trials 2 -f csv -o /dev/full", full},
		{"trials --trials 2 -f csv -o /dev/full", full},
		{"compare --trials 2 -o no/x.csv", "fence: output = \"no/x.csv\": cannot be written: no such file or directory\n"},
		{"report -o x.csv/out", "fence: output = \"x.csv/out\": cannot be written: not a directory\n"},
	} {
		if c.want == full && runtime.GOOS != "linux" {
			continue // macOS has no such device
		}
		r := Fence(strings.Fields(c.args)...)
		if r.Code != cli.ExitBadInput || r.Errors != c.want || r.Out != "" {
			t.Errorf("%s: got %+v, want %q", c.args, r, c.want)
		}
		if after := Files(t); !maps.Equal(before, after) {
			t.Errorf("%s: files were written: %v", c.args, FileNames(t))
		}
	}
}

func TestFormatsAndExtensions(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct {
		format, file string
		want         string // the form, or what the error says
		fails        bool
	}{
		{"", "", "table", false}, {"csv", "", "csv", false}, {"json", "", "json", false}, {"md", "", "md",
			false}, {"table", "", "table", false},
		{"", "-", "table", false}, {"csv", "-", "csv", false},
		{"", "x.csv", "csv", false}, {"", "x.json", "json", false}, {"", "x.md", "md", false}, {"", "x.markdown", "md",
			false}, {"", "x.txt", "table", false},
		{"", "X.CSV", "csv", false}, {"csv", "x.csv", "csv", false}, {"table", "x.txt", "table", false}, {"csv",
			"x.dat", "csv", false}, {"json", "x", "json", false},
		{"html", "", "html", false}, {"tex", "", "tex", false}, {"latex", "", "tex", false}, {"", "x.html", "html", false},
		{"", "x.htm", "html", false}, {"", "x.tex", "tex", false}, {"latex", "x.tex", "tex", false},
		{"html", "x.tex", "its extension means tex, but the format is html", true},
		{"csv", "x.json", "its extension means json, but the format is csv", true}, {"table", "x.csv",
			"its extension means csv", true},
		{"json", "x.md", "its extension means md", true}, {"md", "x.txt", "its extension means table", true},
		{"", "x.dat", "cannot infer the format", true}, {"", "x", "cannot infer the format", true},
		{"xml", "", `format = "xml"`, true}, {"log", "", `format = "log"`, true}, {"", "x.log",
			"its extension means log", true},
		{"", "missing/x.csv", "cannot be written", true}, {"csv", "folder", "is a directory", true}, {"",
			"plain/x.csv", "cannot be written", true},
	} {
		t.Chdir(t.TempDir())
		if err := os.Mkdir("folder", 0o777); err != nil {
			t.Fatal(err)
		}
		WriteFile(t, "plain", "not a folder")
		before := Files(t)
		args := []string{"compare", "--trials", "3"}
		if c.format != "" {
			args = append(args, "-f", c.format)
		}
		if c.file != "" {
			args = append(args, "-o", c.file)
		}
		r := Fence(args...)
		if c.fails {
			if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, c.want) || r.Out != "" {
				t.Errorf("%v: got code %d, %q on standard error and %q on standard output; want 2 and %q", args,
					r.Code, r.Errors, r.Out, c.want)
			}
			if after := Files(t); !maps.Equal(before, after) {
				t.Errorf("%v: files were written: %v", args, FileNames(t))
			}
			continue
		}
		text := r.Out
		if c.file != "" && c.file != "-" {
			if r.Out != "" {
				t.Errorf("%v: standard output: got %q, want nothing", args, r.Out)
			}
			text = Files(t)[c.file]
		}
		if got := formOf(text); r.Code != 0 || got != c.want {
			t.Errorf("%v: got code %d and the form %q, want 0 and %q: %s", args, r.Code, got, c.want, r.Errors)
		}
		_, meta := Files(t)[c.file+".meta.json"]
		if want := c.file != "" && c.file != "-" && (c.want == "csv" || c.want == "json"); meta != want {
			t.Errorf("%v: a file that says what made it: got %v, want %v", args, meta, want)
		}
		for _, name := range FileNames(t) {
			if strings.Contains(name, ".part") {
				t.Errorf("%v: left %s behind", args, name)
			}
		}
	}
}

func TestMetaSaysWhatMadeTheFile(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "compare", "--trials", "4", "--seed", "9", "--lease", "2s", "-o", "x.csv")
	var meta struct {
		Program, Command string
		Seed, Trials     uint64
		Postures         []string
		Params           map[string]any
	}
	if err := json.Unmarshal([]byte(Files(t)["x.csv.meta.json"]), &meta); err != nil {
		t.Fatal(err)
	}
	if meta.Command != "fence compare --trials 4 --seed 9 --lease 2s -o x.csv" || meta.Program != trace.Program ||
		meta.Seed != 8_000_000_001 || meta.Trials != 4 ||
		len(meta.Postures) != 3 || meta.Params["lease"] != "2s" || meta.Params["end"] != "finish" ||
		len(meta.Params) != len(fencekit.Parameters()) { // with end, and without a warm-up of 0
		t.Errorf("got %+v", meta)
	}
	out := MustRun(t, "compare", "--trials", "4", "--pause", "uniform(1s, 2s)", "--pause-p", "0.29")
	want := "\nfence compare --trials 4 --pause 'uniform(1s, 2s)' --pause-p 0.29\n"
	if !strings.Contains(out, want) {
		t.Errorf("table: got\n%s\nwant it to hold %q", out, want)
	}
}

func TestASecondRunTakesThePlaceOfTheFirst(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "x.csv", "old")
	if err := os.Chmod("x.csv", 0o640); err != nil {
		t.Fatal(err)
	}
	MustRun(t, "compare", "--trials", "3", "-o", "x.csv")
	first := Files(t)["x.csv"]
	info, err := os.Stat("x.csv")
	if err != nil {
		t.Fatal(err)
	}
	if formOf(first) != "csv" || info.Mode().Perm() != 0o640 {
		t.Errorf("got mode %v and\n%s", info.Mode(), first)
	}
	if err := os.Symlink("x.csv", "link.csv"); err != nil {
		t.Fatal(err)
	}
	MustRun(t, "compare", "--trials", "4", "-o", "link.csv")
	if got := Files(t)["x.csv"]; got == first {
		t.Error("a link was replaced and not the file that it names")
	}
	r := Fence("compare", "--trials", "0", "-o", "x.csv")
	if got := Files(t)["x.csv"]; r.Code != cli.ExitBadInput || formOf(got) != "csv" {
		t.Errorf("bad input over an earlier file: got code %d and\n%s", r.Code, got)
	}
}

// formOf tells the form of a comparison from its text.
func formOf(text string) string {
	switch {
	case json.Valid([]byte(text)):
		return "json"
	case strings.HasPrefix(text, "posture,trials,"):
		return "csv"
	case strings.HasPrefix(text, "<!DOCTYPE html>") && strings.HasSuffix(text, "</html>\n"):
		return "html"
	case strings.HasPrefix(text, "% ") && strings.Contains(text, "\n% The document needs ") &&
		strings.Contains(text, "\n\\begin{table") && strings.Contains(text, "\n\\end{table"):
		return "tex"
	case strings.Contains(text, "| :--- | ---: |"):
		return "md"
	case strings.Contains(text, "unlocked writes applied"):
		return "table"
	}
	return "none"
}
