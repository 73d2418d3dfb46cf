package canvas

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	xfont "golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/font/liberation"
	"gonum.org/v1/plot/vg"

	"fence/internal/testenv"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// pdfOf returns a PDF with one text in it.
func pdfOf(t *testing.T, text string) []byte {
	t.Helper()
	var e PDF
	p := &Renderer{Theme: testTheme, Typesetter: Typesetter{Key: NewKey(false)}}
	p.Draw(must(e.Open(p, 300, 50)), text, p.TextStyle(10, p.Ink), vg.Point{X: 5, Y: 20})
	var b bytes.Buffer
	if err := e.Encode(&b, nil); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// parsedPDF holds the objects of a file by number.
type parsedPDF map[string]string

// parsePDF finds the objects as a reader does, through the cross-reference table.
func parsePDF(t *testing.T, pdf []byte) parsedPDF {
	t.Helper()
	table := must(strconv.Atoi(find(`startxref\n(\d+)\n%%EOF\n$`, string(pdf))))
	if !bytes.HasPrefix(pdf[table:], []byte("xref\n0 ")) {
		t.Fatalf("there is no cross-reference table at %d", table)
	}
	objects := parsedPDF{}
	for i, entry := range regexp.MustCompile(`(\d{10}) 00000 n \n`).FindAllSubmatch(pdf[table:], -1) {
		offset := must(strconv.Atoi(string(entry[1])))
		rest, ok := strings.CutPrefix(string(pdf[offset:]), fmt.Sprintf("%d 0 obj\n", i+1))
		if !ok {
			t.Fatalf("object %d is not at %d", i+1, offset)
		}
		objects[strconv.Itoa(i+1)], _, _ = strings.Cut(rest, "\nendobj\n")
	}
	objects["trailer"] = string(pdf[table:])
	return objects
}

func find(pattern, s string) string { return regexp.MustCompile(pattern).FindStringSubmatch(s)[1] }

// follow returns the object that a key of a dictionary refers to.
func (p parsedPDF) follow(dictionary, key string) string {
	return p[find(`/`+key+` \[?(\d+) 0 R`, dictionary)]
}

// stream returns the decompressed stream that a key of a dictionary refers to.
func (p parsedPDF) stream(dictionary, key string) []byte {
	head, data, _ := strings.Cut(p.follow(dictionary, key), "\nstream\n")
	length := must(strconv.Atoi(find(`/Length (\d+)`, head)))
	return must(io.ReadAll(must(zlib.NewReader(strings.NewReader(data[:length])))))
}

// shownGlyph is a glyph as a reader finds it.
type shownGlyph struct {
	text    rune
	x       float64 // in points from the start of the line
	outline string
}

// glyphs interprets the text operators of the page.
func (p parsedPDF) glyphs() (all []shownGlyph) {
	page := p.follow(p.follow(p.follow(p["trailer"], "Root"), "Pages"), "Kids")
	show := regexp.MustCompile(`/(F\d+) (\S+) Tf\n(\S+) \S+ Td\n(?:.* BDC\n)?\[(.*)\]TJ`)
	for _, m := range show.FindAllStringSubmatch(string(p.stream(page, "Contents")), -1) {
		dictionary := p.follow(page, m[1])
		descendant := p.follow(dictionary, "DescendantFonts")
		program := must(sfnt.Parse(p.stream(p.follow(descendant, "FontDescriptor"), "FontFile2")))
		numbers, cmap := p.stream(descendant, "CIDToGIDMap"), string(p.stream(dictionary, "ToUnicode"))
		widths := strings.Fields(find(`/W \[1 \[(.*?)\]\]`, descendant))
		size, x := must(strconv.ParseFloat(m[2], 64)), must(strconv.ParseFloat(m[3], 64))
		for _, token := range regexp.MustCompile(`>-?\d+<|[0-9A-F]{4}`).FindAllString(m[4], -1) {
			if token[0] == '>' {
				x -= must(strconv.ParseFloat(strings.Trim(token, "<>"), 64)) * size / 1000
				continue
			}
			code := must(strconv.ParseInt(token, 16, 32))
			text := rune(must(strconv.ParseInt(find(`<`+token+`> <(\w+)>`, cmap), 16, 32)))
			all = append(all, shownGlyph{text, x, outlineOf(program, binary.BigEndian.Uint16(numbers[2*code:]))})
			x += must(strconv.ParseFloat(widths[code-1], 64)) * size / 1000
		}
	}
	return all
}

// outlineOf encodes the shape and the advance of a glyph.
func outlineOf(f *sfnt.Font, glyph uint16) string {
	em := fixed.Int26_6(f.UnitsPerEm())
	numbers := []int32{int32(must(f.GlyphAdvance(nil, sfnt.GlyphIndex(glyph), em, xfont.HintingNone)))}
	for _, segment := range must(f.LoadGlyph(nil, sfnt.GlyphIndex(glyph), em, nil)) {
		numbers = append(numbers, int32(segment.Op))
		for _, point := range segment.Args {
			numbers = append(numbers, int32(point.X), int32(point.Y))
		}
	}
	return string(must(binary.Append(nil, binary.BigEndian, numbers)))
}

func TestPDFTextIsExtracted(t *testing.T) {
	for text, want := range map[string]string{
		"δ ≤ 5 µs ± 2 × μ": "δ ≤ 5 µs ± 2 × μ",
		"3 × 10^{−3}":      "3 × 10⁻³",
		"10⁻³ and 10⁰":     "10⁻³ and 10⁰", // the fonts lack ⁻ and ⁰
		`\it{t}_{1} (a)\`:  `t₁ (a)\`,
		"v_{max2}":         "vmax2",
		"Åǻ Склад":         "Åǻ Склад",
	} {
		var got []rune
		for _, g := range parsePDF(t, pdfOf(t, text)).glyphs() {
			got = append(got, g.text)
		}
		if string(got) != want {
			t.Errorf("%q: got %q, want %q", text, string(got), want)
		}
	}
}

func TestPDFGlyphsMatchTheOutlines(t *testing.T) {
	text := strings.Repeat("AVATAR,To.11é", 4) // kerned pairs, and enough glyphs for rounding errors to add up
	f := font.From(sans, 10)
	face := fonts.Lookup(f, f.Size).Face
	want := outlines(text, f, vg.Point{}, EmptyBounds())
	got := parsePDF(t, pdfOf(t, text)).glyphs()
	if len(got) != len(want) {
		t.Fatalf("got %d glyphs, want %d", len(got), len(want))
	}
	for i, g := range got {
		if math.Abs(g.x-want[i].at.X.Points()) > 0.01 {
			t.Errorf("glyph %d, %q, is at %.3f, want %.3f", i, g.text, g.x, want[i].at.X)
		}
		if g.outline != outlineOf(face, uint16(must(face.GlyphIndex(nil, g.text)))) {
			t.Errorf("glyph %d, %q, has the wrong outline", i, g.text)
		}
	}
}

func TestPDFKeepsUnsupportedCharactersAsReplacementText(t *testing.T) {
	p := parsePDF(t, pdfOf(t, "a 倉庫"))
	content := p.stream("/Contents 1 0 R", "Contents")
	if want := "/ActualText <FEFF0061002050095EAB>"; !bytes.Contains(content, []byte(want)) {
		t.Errorf("the page lacks %s:\n%s", want, content)
	}
}

// Every character of every font is put in a random subset, so composite glyphs mostly come without the characters of
// their components.
func TestSubsetsKeepEveryGlyph(t *testing.T) {
	testenv.Slow(t)
	random := rand.New(rand.NewPCG(1, 2))
	faces := liberation.Collection()
	if testenv.Short() {
		faces = faces[:1]
	}
	for _, face := range faces {
		var all []rune
		for r := rune(' '); r <= 0xffff; r++ {
			if must(face.Face.GlyphIndex(nil, r)) != 0 || r == '倉' {
				all = append(all, r)
			}
		}
		random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		for characters := range slices.Chunk(all, 150) {
			f := newPDFFont(face.Face)
			f.appendGlyphs(nil, string(characters), string(characters))
			program, glyphs, err := f.subset()
			if err != nil {
				t.Fatalf("%s: %v", face.Name(), err)
			}
			subset := must(sfnt.Parse(program))
			if n := subset.NumGlyphs(); n > 3*len(characters)+1 {
				t.Errorf("%s: %d glyphs for %d characters", face.Name(), n, len(characters))
			}
			for i, r := range characters {
				got := outlineOf(subset, binary.BigEndian.Uint16(glyphs[2*(i+1):]))
				if got != outlineOf(face.Face, uint16(must(face.Face.GlyphIndex(nil, r)))) {
					t.Errorf("%s: %U has the wrong outline", face.Name(), r)
				}
			}
		}
	}
}

func TestPDFIsReproducibleAndNamesItsSubsets(t *testing.T) {
	first, other := pdfOf(t, "lease é"), pdfOf(t, "margin")
	if !bytes.Equal(first, pdfOf(t, "lease é")) {
		t.Error("the same drawing gives different bytes")
	}
	const name = `/BaseFont /([A-Z]{6})\+LiberationSans `
	if find(name, string(first)) == find(name, string(other)) {
		t.Error("different subsets have the same name")
	}
}

func TestPDFNumbers(t *testing.T) {
	for x, want := range map[float64]string{0: "0", 100: "100", 1.5: "1.5", -0.25: "-0.25", 1e-9: "0",
		math.Inf(1): "1073741824", math.NaN(): "0"} {
		if got := pdfNumber(x); got != want {
			t.Errorf("pdfNumber(%v) = %s, want %s", x, got, want)
		}
	}
}
