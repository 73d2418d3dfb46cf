package canvas

import (
	"bytes"
	"compress/zlib"
	"fmt"
	"image"
	"image/color"
	"io"
	"strings"
	"unicode/utf16"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
)

// PDF encodes a drawing as a PDF 1.5 file with one page. Text stays text, in embedded subsets of the fonts. The file
// has no dates, so the same drawing gives the same bytes. Section numbers in comments refer to ISO 32000-1.
//
// It does not use gonum's PDF canvas, which can only write Windows-1252 text, without kerning, and embeds whole fonts.
type PDF struct {
	page          *pdfPage
	key           *Key
	width, height vg.Length
}

// Open implements Encoder.
func (e *PDF) Open(p *Renderer, width, height vg.Length) (vg.Canvas, error) {
	*e = PDF{page: newPDFPage(), key: p.Key, width: denoise(width), height: denoise(height)}
	p.writer = e
	return &stableCanvas{Canvas: e.page}, nil
}

// writeText draws through c, which may transform or drop the text. FillString has no parameter for how the text should
// be extracted, so the page is told beforehand.
func (e *PDF) writeText(c vg.Canvas, p piece, f font.Font, at vg.Point) {
	e.page.reading = textReading{drawn: p.text, characters: p.unicodeText(), actual: e.key.restore(p.text)}
	c.FillString(fonts.Lookup(p.font(f), p.font(f).Size), at, p.text)
}

// Encode implements Encoder.
func (e *PDF) Encode(w io.Writer, m Metadata) error {
	file := newPDFFile()
	contents := file.addStream("", e.page.finish())
	resources, err := e.addResources(file)
	if err != nil {
		return errOp.Errorf("pdf: %w", err)
	}
	pages := file.next() + 1 // the page and the page tree refer to each other
	page := file.add("<</Type /Page /Parent %v /MediaBox [0 0 %s %s] /Resources <<%s>> /Contents %v>>",
		pages, pdfNumber(e.width.Points()), pdfNumber(e.height.Points()), resources, contents)
	file.add("<</Type /Pages /Kids [%v] /Count 1>>", page)
	catalog := file.add("<</Type /Catalog /Pages %v>>", pages)
	info := file.add("<<\n%s>>", pdfInfo(m))
	_, err = w.Write(file.finish(catalog, info))
	return err
}

// addResources writes the fonts and images of the page, and returns the entries of its resource dictionary.
func (e *PDF) addResources(file *pdfFile) (string, error) {
	var b strings.Builder
	b.WriteString("/Font <<")
	for i, f := range e.page.fonts {
		ref, err := f.addTo(file)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&b, "/F%d %v", i, ref)
	}
	b.WriteString(">> /XObject <<")
	for i, img := range e.page.images {
		fmt.Fprintf(&b, "/I%d %v", i, file.addImage(img))
	}
	b.WriteString(">> /ExtGState <<")
	for alpha, used := range e.page.alphas {
		if used {
			fmt.Fprintf(&b, "/A%d <</CA %s /ca %[2]s>>", alpha, pdfNumber(float64(alpha)/0xff))
		}
	}
	return b.String() + ">>", nil
}

// pdfInfo returns the entries of the document information dictionary (14.3.3). Metadata without a key of its own goes
// into the keywords, which every viewer shows.
func pdfInfo(m Metadata) string {
	var b strings.Builder
	b.WriteString("/Producer (fence, gonum/plot)\n")
	standard := map[string]string{"Title": "Title", "Description": "Subject", "Software": "Creator", "Part": "Part"}
	var keywords []string
	for _, e := range m {
		if name := standard[e.Key]; name != "" {
			fmt.Fprintf(&b, "/%s %s\n", name, pdfText(e.Text))
		} else {
			keywords = append(keywords, e.Key+": "+e.Text)
		}
	}
	fmt.Fprintf(&b, "/Keywords %s\n", pdfText(strings.Join(keywords, "\n")))
	return b.String()
}

// pdfText returns a text string (7.9.2.2): a literal if s is ASCII, and otherwise UTF-16 in hexadecimal.
func pdfText(s string) string {
	plain := func(r rune) bool { return r == '\n' || r >= ' ' && r <= '~' }
	if strings.IndexFunc(s, func(r rune) bool { return !plain(r) }) < 0 {
		return "(" + strings.NewReplacer(`\`, `\\`, "(", `\(`, ")", `\)`, "\n", `\n`).Replace(s) + ")"
	}
	return "<FEFF" + hexUTF16(s) + ">"
}

func hexUTF16(s string) string {
	var b strings.Builder
	for _, unit := range utf16.Encode([]rune(s)) {
		fmt.Fprintf(&b, "%04X", unit)
	}
	return b.String()
}

// A pdfFile collects numbered objects, and ends them with a cross-reference table (7.5).
type pdfFile struct {
	body       bytes.Buffer
	offsets    []int
	compressor *zlib.Writer // shared by all streams, because it is expensive to allocate
}

// A pdfRef is the number of an object.
type pdfRef int

// String returns the syntax of a reference to the object.
func (r pdfRef) String() string { return fmt.Sprintf("%d 0 R", int(r)) }

func newPDFFile() *pdfFile {
	f := &pdfFile{compressor: zlib.NewWriter(nil)}
	f.body.WriteString("%PDF-1.5\n%\xe2\xe3\xcf\xd3\n") // the second line marks the file as binary
	return f
}

// next returns the number of the object that will be added next.
func (f *pdfFile) next() pdfRef { return pdfRef(len(f.offsets) + 1) }

func (f *pdfFile) add(format string, args ...any) pdfRef {
	ref := f.next()
	f.offsets = append(f.offsets, f.body.Len())
	fmt.Fprintf(&f.body, "%d 0 obj\n", int(ref))
	fmt.Fprintf(&f.body, format, args...)
	f.body.WriteString("\nendobj\n")
	return ref
}

// addStream adds a compressed stream with further dictionary entries.
func (f *pdfFile) addStream(entries string, data []byte) pdfRef {
	var compressed bytes.Buffer
	f.compressor.Reset(&compressed)
	f.compressor.Write(data) // writing to a buffer cannot fail
	f.compressor.Close()
	return f.add("<<%s/Filter /FlateDecode /Length %d>>\nstream\n%s\nendstream",
		entries, compressed.Len(), compressed.Bytes())
}

// addImage adds an image, with its alpha channel as a soft mask (11.6.5.3).
func (f *pdfFile) addImage(img image.Image) pdfRef {
	bounds := img.Bounds()
	var rgb, alpha []byte
	for y := bounds.Min.Y; y < bounds.Max.Y; y++ {
		for x := bounds.Min.X; x < bounds.Max.X; x++ {
			c := color.NRGBAModel.Convert(img.At(x, y)).(color.NRGBA)
			rgb = append(rgb, c.R, c.G, c.B)
			alpha = append(alpha, c.A)
		}
	}
	common := fmt.Sprintf("/Subtype /Image /Width %d /Height %d /BitsPerComponent 8 ", bounds.Dx(), bounds.Dy())
	entries := common + "/ColorSpace /DeviceRGB "
	if bytes.Count(alpha, []byte{0xff}) < len(alpha) {
		entries += fmt.Sprintf("/SMask %v ", f.addStream(common+"/ColorSpace /DeviceGray ", alpha))
	}
	return f.addStream(entries, rgb)
}

// finish returns the whole file.
func (f *pdfFile) finish(catalog, info pdfRef) []byte {
	table, size := f.body.Len(), len(f.offsets)+1
	fmt.Fprintf(&f.body, "xref\n0 %d\n0000000000 65535 f \n", size)
	for _, offset := range f.offsets {
		fmt.Fprintf(&f.body, "%010d 00000 n \n", offset)
	}
	fmt.Fprintf(&f.body, "trailer\n<</Size %d /Root %v /Info %v>>\nstartxref\n%d\n%%%%EOF\n",
		size, catalog, info, table)
	return f.body.Bytes()
}
