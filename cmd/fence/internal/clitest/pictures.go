package clitest

import (
	"encoding/xml"
	"fmt"
	"image"
	"image/png"
	"io"
	"os"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit/trace"
)

// CheckPicture says what is wrong with a picture.
func CheckPicture(format, content string) error {
	switch format {
	case "png":
		p, err := png.Decode(strings.NewReader(content))
		if err != nil {
			return err
		}
		if colours(p) < 3 {
			return fmt.Errorf("has %d colours", colours(p))
		}
		return ContainsAll(content, "iTXtSoftware\x00", "iTXtParameters\x00", "iTXtSeed\x00", "iTXtCommand\x00")
	case "svg":
		if !strings.HasPrefix(content, "<?xml ") {
			return fmt.Errorf("begins with %.20q", content)
		}
		d := xml.NewDecoder(strings.NewReader(content))
		for {
			if _, err := d.Token(); err == io.EOF {
				return ContainsAll(content, "<svg ", "<text ", "key=\"Software\">"+trace.Program+"<",
					"key=\"Parameters\">{",
					"key=\"Seed\">")
			} else if err != nil {
				return err
			}
		}
	case "pdf":
		return ContainsAll(content, "%PDF-1.", "startxref", "%%EOF")
	}
	return ContainsAll(content, "%!PS-Adobe", "%%BoundingBox:", "%Description: ", "%Software: "+trace.Program,
		"\nshowpage\n")
}

// colours counts the colours of a picture, to ten.
func colours(p image.Image) int {
	seen := map[any]bool{}
	for y := p.Bounds().Min.Y; y < p.Bounds().Max.Y && len(seen) < 10; y++ {
		for x := p.Bounds().Min.X; x < p.Bounds().Max.X; x++ {
			seen[p.At(x, y)] = true
		}
	}
	return len(seen)
}

func ContainsAll(content string, want ...string) error {
	for _, w := range want {
		if !strings.Contains(content, w) {
			return fmt.Errorf("%d bytes do not hold %q", len(content), w)
		}
	}
	return nil
}

// CheckPictures checks that the words of each command's picture contain a text, or lack it if it begins with "!".
func CheckPictures(t *testing.T, cases map[string][]string) {
	t.Chdir(t.TempDir())
	for line, texts := range cases {
		got := wordsOfPicture(t, line)
		for _, text := range texts {
			if text, unwanted := strings.CutPrefix(text, "!"); strings.Contains(got, text) == unwanted {
				t.Errorf("%s: has %q is %v in:\n%s", line, text, unwanted, got)
			}
		}
	}
}

// wordsOfPicture draws a picture, and returns its title, caption and description.
func wordsOfPicture(t *testing.T, line string) string {
	t.Helper()
	if r := Fence(Words(line + " -o x.svg")...); r.Code != cli.ExitFine && r.Code != cli.ExitFound {
		t.Fatalf("%s: exit code %d: %s", line, r.Code, r.Errors)
	}
	text, err := os.ReadFile("x.svg.txt")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
