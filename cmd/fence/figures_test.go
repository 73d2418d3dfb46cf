package main

import (
	"fmt"
	"image"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// showsFigure reports whether the page shows that file of docs/figures.
func (p manualPage) showsFigure(name string) bool {
	return strings.Contains(p.text, "figures/"+name+")")
}

// figureOf returns the file that a command writes if the page shows it as a picture, and otherwise "".
func (p manualPage) figureOf(args []string) string {
	if i := slices.Index(args, "-o"); i >= 0 && p.showsFigure(args[i+1]) {
		return args[i+1]
	}
	return ""
}

// The stored pictures are what the commands of the pages draw, and each has a command or a snippet.
func TestFiguresOfTheManualAreCurrent(t *testing.T) {
	testenv.Slow(t)
	root := checkoutRoot(t)
	enterScratch(t, root)
	drawnBy := map[string]string{}
	for _, page := range readManual(t, root) {
		for _, name := range page.savedFigures() {
			drawnBy[name] = "a snippet of " + page.name
		}
		for _, args := range page.commands() {
			name, line := page.figureOf(args), strings.Join(args, " ")
			switch {
			case name == "" || drawnBy[name] == line:
			case drawnBy[name] != "":
				t.Errorf("%s: %s is drawn by both %q and %q", page.name, name, line, drawnBy[name])
			default:
				drawnBy[name] = line
				page.run(t, args)
				checkStoredFigure(t, root, name)
			}
		}
	}
	entries, err := os.ReadDir("docs/figures")
	if err != nil || len(drawnBy) < 30 {
		t.Fatalf("the pages draw %d figures, want at least 30: %v", len(drawnBy), err)
	}
	for _, entry := range entries {
		if drawnBy[strings.TrimSuffix(entry.Name(), ".txt")] == "" {
			t.Errorf("no page both draws and shows docs/figures/%s", entry.Name())
		}
	}
}

// checkStoredFigure compares a picture in the current folder, and its caption, with those in docs/figures.
// With -update, it stores them instead.
func checkStoredFigure(t *testing.T, root, picture string) {
	t.Helper()
	for _, name := range []string{picture, picture + ".txt"} {
		path := filepath.Join(root, "docs", "figures", name)
		if *golden.Update {
			WriteFile(t, path, ReadFile(t, name))
		} else if filepath.Ext(name) == ".png" {
			if !reflect.DeepEqual(decodePNG(t, name), decodePNG(t, path)) { // the compression may differ
				t.Errorf("docs/figures/%s: has other pixels; run make figures", name)
			}
		} else if diff := differ(ReadFile(t, name), ReadFile(t, path)); diff != "" {
			t.Errorf("docs/figures/%s: %s; run make figures", name, diff)
		}
	}
}

func decodePNG(t *testing.T, name string) image.Image {
	t.Helper()
	picture, err := png.Decode(strings.NewReader(ReadFile(t, name)))
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return picture
}

var numerals = regexp.MustCompile(`-?[0-9]+(?:\.[0-9]+)?(?:e[+-][0-9]+)?`)

// differ says how two pictures differ: in more than numbers, or in a number by more than a hundredth, since floating
// point may be rounded otherwise on another architecture.
func differ(got, want string) string {
	if numerals.ReplaceAllString(got, "#") != numerals.ReplaceAllString(want, "#") {
		return fmt.Sprintf("differs in more than numbers: %d bytes, want %d", len(got), len(want))
	}
	a, b := numerals.FindAllString(got, -1), numerals.FindAllString(want, -1)
	for i := range a {
		x, err1 := strconv.ParseFloat(a[i], 64)
		y, err2 := strconv.ParseFloat(b[i], 64)
		if a[i] != b[i] && (err1 != nil || err2 != nil || math.Abs(x-y) > 0.01) {
			return fmt.Sprintf("number %d is %s, want %s", i, a[i], b[i])
		}
	}
	return ""
}

func TestDiffer(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"x 1.001 2", "x 1.002 2", true}, {"x 1.001 2", "x 1.02 2", false}, {"x 1", "y 1", false},
		{"x 1 2", "x 1", false}, {"", "", true},
	} {
		if got := differ(c.a, c.b); (got == "") != c.same {
			t.Errorf("%q, %q: got %q", c.a, c.b, got)
		}
	}
}
