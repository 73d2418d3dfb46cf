package cli_test

import (
	"image/png"
	"maps"
	"os"
	"strings"
	"testing"

	"gonum.org/v1/plot/vg"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/internal/testenv"
	"fence/plots"
)

// pictured are the commands that draw, with few trials.
var pictured = []string{
	"compare --trials 10", "compare --trials 10 --postures all", "sources --trials 10", "failover --trials 10",
	"margin --trials 10 --margins 0s,250ms,1s", "drift --trials 300",
	"grid --trials 3 --vary lease=2s,3s --vary margin=0s,500ms", "grid --trials 3 --vary margin=0s,500ms,1s",
	"grid --trials 3 --vary lease=2s,3s --vary margin=0s,500ms --vary clock=wall,monotonic --postures check",
	"lanes --seed 7 --from 20s --to 60s", "lanes --seed 7 --posture check --from 20s --to 40s --by-order",
	"trials --trials 20", "trials --trials 20 --top aborted", "trials --trials 20 --counter both_held_ms --ecdf",
}

// TestPicturesAreWritten holds every command that draws, in every format, to a whole picture with what made it within,
// its text beside it, and the same bytes when it is drawn again.
func TestPicturesAreWritten(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	commands := pictured
	if testenv.Short() {
		commands = []string{pictured[0], pictured[9], pictured[11]}
	}
	for _, args := range commands {
		for _, format := range plots.Formats() {
			if format == "png" {
				args += " --dpi 60"
			}
			command := append(strings.Fields(args), "-o", "x."+format)
			out := MustRun(t, command...)
			first := Files(t)
			if err := CheckPicture(format, first["x."+format]); err != nil || out != "" || len(first) != 2 {
				t.Errorf("%s, %s: %v; on standard output %q; files %v", args, format, err, out, FileNames(t))
			}
			text, _, _ := strings.Cut(first["x."+format+".txt"], "\nChecksum: ")
			if made := "Made by: fence " + args + " -o x." + format + "\n"; !strings.HasSuffix(text, "\n\n"+made) ||
				strings.Count(text, "\n\n") < 2 || !strings.Contains(text, trace.Program) {
				t.Errorf("%s: the text beside it: got\n%s", args, text)
			}
			if !strings.Contains(first["x."+format], trace.Program) {
				t.Errorf("%s, %s: the metadata lack the version", args, format)
			}
			MustRun(t, command...)
			if !maps.Equal(first, Files(t)) {
				t.Errorf("%s, %s: a second run has other bytes", args, format)
			}
			args = strings.TrimSuffix(args, " --dpi 60")
			streamed := MustRun(t, append(strings.Fields(args), "-f", format)...)
			if err := CheckPicture(format, streamed); err != nil || len(Files(t)) != 2 {
				t.Errorf("%s -f %s: %v; files %v", args, format, err, FileNames(t))
			}
			t.Chdir(t.TempDir())
		}
	}
}

func TestAnEditedDescriptionSurvives(t *testing.T) {
	testenv.Slow(t)
	for text, command := range map[string]string{
		"x.svg":   "compare --trials 3 -o x.svg",
		"x-2.svg": "lanes --clients 40 --horizon 3m -o x.svg",
	} {
		t.Chdir(t.TempDir())
		MustRun(t, Words(command)...)
		edited := ReadFile(t, text+".txt") + "My sentence.\n"
		WriteFile(t, text+".txt", edited)
		before := Files(t)
		MustRun(t, Words(command)...)
		if !maps.Equal(Files(t), before) {
			t.Errorf("%s: the same command changes the files to %v", command, FileNames(t))
		}
		r := Fence(Words(command + " --title Other")...)
		after := Files(t)
		isMoved := after[text+".old.txt"] == edited && strings.Contains(r.Errors, text+".old.txt")
		if !isMoved || len(after) != len(before)+1 || !strings.HasPrefix(after[text+".txt"], "Other") {
			t.Errorf("%s: another picture gives %+v and the files %v", command, r, FileNames(t))
		}
	}
}

// A picture and its text are written together, over those of an earlier run, or neither is.
func TestAPictureAndItsTextAreWrittenTogether(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "x.svg", "old")
	WriteFile(t, "x.svg.txt", "old text")
	MustRun(t, "compare", "--trials", "3", "-o", "x.svg")
	all := Files(t)
	if CheckPicture("svg", all["x.svg"]) != nil || !strings.Contains(all["x.svg.txt"], "3 trials are too few") {
		t.Errorf("over an earlier one: got\n%s", all["x.svg.txt"])
	}
	WriteFile(t, "y.png", "old")
	WriteFile(t, "y.png.txt/in-the-way", "")
	before := Files(t)
	for _, args := range []string{"compare --trials 3 -o y.png", "lanes --seed 7 --to 20s -o y.png"} {
		r := Fence(Words(args)...)
		want := "fence: output = \"y.png.txt\": is a directory\n"
		if r.Code != cli.ExitBadInput || r.Errors != want || !maps.Equal(Files(t), before) {
			t.Errorf("%s: got %+v and the files %v", args, r, FileNames(t))
		}
	}
	WriteFile(t, "many-2.svg/in-the-way", "")
	before = Files(t)
	if r := Fence(Words("lanes --clients 40 --horizon 3m -o many.svg")...); r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, "many-2.svg\": is a directory") || !maps.Equal(Files(t), before) {
		t.Errorf("pages: got %+v and the files %v", r, FileNames(t))
	}
}

// The checks of the test above fail for what is not whole.
func TestWholeTellsWhatIsNot(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, format := range plots.Formats() {
		good := MustRun(t, "compare", "--trials", "5", "-f", format)
		for _, bad := range []string{"", good[:len(good)/2], strings.Replace(good, good[:9], "", 1)} {
			if CheckPicture(format, bad) == nil {
				t.Errorf("%s: %d of %d bytes are taken for a whole picture", format, len(bad), len(good))
			}
		}
	}
}

// The flags of pictures do what they say: the size in pixels, the ground of the theme.
func TestTheLookOfPictures(t *testing.T) {
	testenv.Slow(t)
	dark := plots.Dark().Background
	for _, c := range []struct {
		args          string
		width, height int // 0 for any
		dark          bool
	}{
		{"", 990, 0, false}, {"--theme screen", 2100, 0, false}, {"--theme dark", 2100, 0, true},
		{"--width double --dpi 100", 700, 0, false}, {"--width single --dpi 100", 330, 0, false},
		{"--width 12.7cm --height 127mm --dpi 100", 500, 500, false},
		{"--width 360pt --height 5in --dpi 72", 360, 360, false},
	} {
		for _, command := range []string{"margin --trials 5 --margins 0s,1s", "lanes --seed 7 --to 20s"} {
			if strings.HasPrefix(command, "lanes") && (c.args == "" || strings.Contains(c.args, "height")) {
				continue // lanes are as wide as they need, and may need pages
			}
			p, err := png.Decode(strings.NewReader(MustRun(t, Words(command+" -f png "+c.args)...)))
			if err != nil {
				t.Fatal(err)
			}
			size := p.Bounds().Size()
			r, g, b, _ := p.At(0, 0).RGBA()
			if size.X != c.width || c.height != 0 && size.Y != c.height ||
				(uint8(r>>8) == dark.R && uint8(g>>8) == dark.G && uint8(b>>8) == dark.B) != c.dark {
				t.Errorf("%s %s: got %v with a ground of %d %d %d", command, c.args, size, r>>8, g>>8, b>>8)
			}
		}
	}
}

func TestLengthsOfPictures(t *testing.T) {
	for text, want := range map[string]vg.Length{
		"5in": 360, "12cm": 12 * vg.Centimeter, "120mm": 12 * vg.Centimeter, "10pt": 10, "0.5in": 36,
		"": -1, "5": -1, "in": -1, "5 in": -1, "-5in": -1, "5IN": -1, ".5in": -1, "1e3in": -1, "5px": -1, "NaNin": -1,
		"5in ": -1,
	} {
		got, err := sweepspec.ParseLength(text)
		if near := got-want < 1e-9 && want-got < 1e-9; (err != nil) != (want < 0) || err == nil && !near {
			t.Errorf("%q: got %v, %v, want %v", text, got, err, want)
		}
	}
}

// FuzzReadLength holds that a length is a number and a unit, and never negative.
func FuzzReadLength(f *testing.F) {
	for _, text := range []string{"5in", "12.5cm", "1e9mm", "-3pt", "in", "99999999999999999999in"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		d, err := sweepspec.ParseLength(text)
		if err != nil {
			return
		}
		unit := text[len(text)-2:]
		if !strings.Contains("in cm mm pt", unit) || !(d >= 0) || strings.ContainsAny(text, "eE+- ") {
			t.Errorf("%q: got %v", text, d)
		}
	})
}

func TestAFlawIsAWarningAndNotInTheCaption(t *testing.T) {
	t.Chdir(t.TempDir())
	const flaw = "leave the data"
	const args = "grid --trials 3 --vary lease=2s,3s --vary margin=0s,500ms --postures check --work 1s -o f.svg"
	for size, want := range map[string]int{"": 0, " --width 2.5in --height 1.5in": 1} {
		r := Says(t, args+size)
		text, err := os.ReadFile("f.svg.txt")
		if strings.Count(r.Errors, flaw) != want || err != nil || strings.Contains(string(text), flaw) {
			t.Errorf("%q printed %q and wrote %q, %v", size, r.Errors, text, err)
		}
	}
}
