package golden

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"fence/internal/lazyregexp"
)

// CheckPicture is like [Check] for a PNG or an SVG, and allows for rounding. If the pictures differ, it leaves got in a
// temporary file.
func CheckPicture(t testing.TB, path string, got []byte) {
	t.Helper()
	name := filepath.Base(path)
	path = filepath.Join(packageDir, path)
	if *Update {
		if err := os.WriteFile(path, got, 0o666); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v; make golden writes it", err)
	}
	diff := differentSVG(got, want)
	if filepath.Ext(name) == ".png" {
		diff = DifferentPNG(t, got, want)
	}
	if diff != "" {
		kept := filepath.Join(os.TempDir(), "got-"+name)
		if err := os.WriteFile(kept, got, 0o666); err != nil {
			t.Error(err)
		}
		t.Errorf("%s: %s; got is kept as %s; look at it, and if it is right, make golden", name, diff, kept)
	}
}

// DifferentPNG says how two pictures differ. A change of rounding may alter a pixel at an edge a little;
// a mark that is missing or moved changes many pixels by much.
func DifferentPNG(t testing.TB, got, want []byte) string {
	a, b := decode(t, got), decode(t, want)
	if a.Bounds() != b.Bounds() {
		return fmt.Sprintf("is %v, want %v", a.Bounds(), b.Bounds())
	}
	const tolerance, allowed = 24 << 8, 8
	pixels := 0
	for y := a.Bounds().Min.Y; y < a.Bounds().Max.Y; y++ {
		for x := a.Bounds().Min.X; x < a.Bounds().Max.X; x++ {
			r, g, bl, _ := a.At(x, y).RGBA()
			r2, g2, bl2, _ := b.At(x, y).RGBA()
			if far(r, r2, tolerance) || far(g, g2, tolerance) || far(bl, bl2, tolerance) {
				pixels++
			}
		}
	}
	if pixels > allowed {
		return fmt.Sprintf("%d pixels differ", pixels)
	}
	return ""
}

func far(a, b, tolerance uint32) bool { return max(a, b)-min(a, b) > tolerance }

func decode(t testing.TB, data []byte) image.Image {
	t.Helper()
	picture, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	return picture
}

var number = lazyregexp.New(`-?\d+(?:\.\d+)?(?:e[+-]\d+)?`)

// differentSVG says how two drawings differ: all but numbers must be equal, and those to a hundredth of a point.
func differentSVG(got, want []byte) string {
	if a, b := number.ReplaceAll(got, []byte("#")), number.ReplaceAll(want, []byte("#")); !bytes.Equal(a, b) {
		return fmt.Sprintf("differs in more than numbers (%d bytes, want %d)", len(got), len(want))
	}
	a, b := number.FindAll(got, -1), number.FindAll(want, -1)
	for i := range a {
		x, errX := strconv.ParseFloat(string(a[i]), 64)
		y, errY := strconv.ParseFloat(string(b[i]), 64)
		if errX != nil || errY != nil || math.Abs(x-y) > 0.01 {
			return fmt.Sprintf("number %d is %s, want %s", i, a[i], b[i])
		}
	}
	return ""
}
