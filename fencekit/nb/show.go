package nb

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"html"
	"image"
	"io"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"fence/internal/display"
	"fence/internal/lazyregexp"
	"fence/internal/notebook/slider"
	"fence/internal/sliderhtml"
)

// Byter is implemented by values that can encode themselves in a named format. [Show] asks for "txt", and for "html",
// "png" or "svg". A value needs to support only one of them.
type Byter interface {
	Bytes(format string) ([]byte, error)
}

// screener is a picture that a page shows: as PNG, with so many pixels to one of the page. With one pixel it is for a
// picture that is looked at for a moment, and is encoded as fast as can be.
type screener interface {
	EncodeScreen(w io.Writer, scale int) error
}

// figure is a picture with a title.
type figure interface {
	screener
	Words() (title, caption, alt string)
}

// tabler is a table whose cells a program may want to read out of a stored notebook.
type tabler interface {
	WriteTypedCSV(w io.Writer) error
}

// mostCSV is the largest table that goes into the metadata of an output, in bytes.
const mostCSV = 96 << 10

// The scales of pictures, in pixels to one of the page: at rest, and while a control moves.
const (
	resting = 2
	moving  = 1
)

// Show displays each value as a separate output, in order, and returns when the kernel has received all of them. The
// package documentation lists how each kind of value is displayed. If a value cannot be rendered, Show stops the cell
// as [Check] does.
//
// Outside a notebook, Show writes each value to a numbered file, NN.png or NN.html, in the directory [Folder] and
// prints the file name. Plain text is printed directly.
func Show(values ...any) {
	flush()
	for _, v := range withRemarks(values) {
		b, err := bundleOf(v, resting)
		Check(err)
		b.source = v
		for _, b := range withFlaws([]bundle{b}) {
			Check(out.display(b, ""))
		}
	}
	out.sync()
}

// Say displays a sentence, formatted as by [fmt.Sprintf]. Text between double asterisks, as in **this**, is bold, and
// text between backticks is code. Use Say for sentences that quote computed numbers, so that they stay up to date.
func Say(format string, args ...any) {
	flush()
	Check(out.display(sentence(fmt.Sprintf(format, args...)), ""))
	out.sync()
}

// bundle is one output: its forms by MIME type, and what is said about them.
type bundle struct {
	data map[string]any // text as string, an image as []byte
	meta map[string]any // by MIME type, and fence for what is ours

	spoken  bool     // there is a text alone, which needs no file
	source  any      // the argument of Show, for the Export button
	foreign bool     // the HTML comes from a user's type, and may have formulas
	flaws   []string // of a figure's layout; see withFlaws
}

// textBundle is an output of which there is text alone.
func textBundle(text string) bundle {
	return bundle{data: map[string]any{plainText: text}, spoken: true}
}

// The MIME types of our outputs.
// SVG and Markdown are not among them: Jupyter shows neither in a notebook that is not trusted.
const (
	plainText = "text/plain"
	htmlText  = "text/html"
	pngImage  = "image/png"

	javaScript = "application/javascript" // see still.go
)

// bundleOf makes the output of a value, a picture with so many pixels to one of the page.
func bundleOf(v any, scale int) (bundle, error) {
	if b, ok := v.(bundle); ok {
		return b, nil
	}
	if isNilPointer(v) {
		return textBundle(fmt.Sprintf("nil (%T)", v)), nil
	}
	if isGonum(v) {
		return gonumBundle(v, scale)
	}
	if text, isLog := display.Lanes(v); isLog {
		return bundle{data: map[string]any{plainText: text, htmlText: "<pre>" + html.EscapeString(text) + "</pre>"}}, nil
	}
	switch v := v.(type) {
	case Byter:
		return byterBundle(v, scale)
	case string:
		return textBundle(v), nil
	case error:
		return textBundle(v.Error()), nil
	case fmt.Stringer:
		return textBundle(v.String()), nil
	case matrix:
		return textBundle(matrixText(v)), nil
	case image.Image:
		return imageBundle(v)
	}
	if text, ok := ownText(reflect.ValueOf(v)); ok {
		return textBundle(text), nil
	}
	return textBundle(textOf(v)), nil
}

// byterBundle makes the output of a value that knows its forms.
func byterBundle(v Byter, scale int) (bundle, error) {
	b := bundle{data: map[string]any{}}
	if f, ok := v.(figure); ok && scale == moving { // to put it into words takes an eighth of a step
		b.data[plainText], _, _ = f.Words()
		return b, b.addPicture(f, scale)
	}
	var errs []error
	form := func(format string, is func([]byte) bool) []byte { // some give their one form whatever is asked for
		content, err := v.Bytes(format)
		if err == nil && len(content) > 0 && is(content) {
			return content
		}
		if err != nil && !slices.ContainsFunc(errs, func(e error) bool { return e.Error() == err.Error() }) {
			errs = append(errs, err)
		}
		return nil
	}
	text := form("txt", utf8.Valid)
	worded := text != nil
	if !worded {
		text = fmt.Appendf(nil, "a %T, which has no form in plain text", v)
	}
	b.data[plainText] = string(text)
	if s, ok := v.(screener); ok {
		if err := b.addPicture(s, scale); err != nil {
			return b, err
		}
		return b, b.addSliders(v)
	}
	if page := form("html", utf8.Valid); page != nil {
		return b, b.addPage(v, text, page)
	}
	if image := form("png", func(c []byte) bool { return bytes.HasPrefix(c, []byte("\x89PNG")) }); image != nil {
		return b, b.addPNG(image, 1)
	}
	if image := form("svg", utf8.Valid); image != nil {
		b.data[htmlText] = fmt.Sprintf(`<img alt="%s" src="data:image/svg+xml;base64,%s">`, html.EscapeString(string(text)),
			base64.StdEncoding.EncodeToString(image))
		return b, nil
	}
	if !worded {
		return bundle{}, errors.Join(slices.Insert(errs, 0, fmt.Errorf("nb: show: %T: "+
			"its Bytes method supports none of the formats txt, html, png, svg", v))...)
	}
	return textBundle(string(text)), nil
}

// addPage adds the HTML of a value, and what comes with it.
func (b *bundle) addPage(v Byter, text, page []byte) error {
	if r, ok := v.(remarker); ok {
		remarks := r.Remarks()
		for _, remark := range remarks {
			text = fmt.Appendln(text, remark)
		}
		page = append(page, remarksHTML(remarks)...)
	}
	b.foreign = !isOurs(v)
	b.data[plainText], b.data[htmlText] = string(text), string(page)
	if t, ok := v.(tabler); ok {
		return b.addCSV(t)
	}
	b.addStill(string(page))
	return nil
}

// addStill adds the picture that stands behind a frame, as behind a player's, for sites and exports that show no HTML.
func (b *bundle) addStill(page string) {
	_, behind, _ := strings.Cut(page, "</iframe>")
	_, source, _ := strings.Cut(behind, `src="data:image/png;base64,`)
	source, _, _ = strings.Cut(source, `"`)
	if image, err := base64.StdEncoding.DecodeString(source); err == nil && len(image) > 0 {
		b.data[pngImage] = image
	}
}

// addPicture adds the picture of a figure.
func (b *bundle) addPicture(s screener, scale int) error {
	var image slider.Screenshot
	if err := s.EncodeScreen(&image, scale); err != nil {
		return err
	}
	b.flaws = image.Flaws
	return b.addPNG(image.Bytes(), scale)
}

// addSliders adds the states of a figure that has sliders. Its picture stays, for viewers that show no HTML.
func (b *bundle) addSliders(v Byter) error {
	if _, ok := v.(figure); !ok {
		return nil
	}
	page, err := v.Bytes("html")
	if errors.Is(err, sliderhtml.ErrStates) {
		return err
	}
	if err == nil && sliderhtml.IsWrapped(page) {
		b.data[htmlText] = string(page)
	}
	return nil
}

// addPNG adds a picture with so many pixels to one of the page.
func (b *bundle) addPNG(image []byte, scale int) error {
	width, height, err := pngSize(image)
	if err != nil {
		return err
	}
	b.data[pngImage] = image
	b.meta = map[string]any{pngImage: map[string]any{"width": width / scale, "height": height / scale}}
	return nil
}

// addCSV adds the cells of a table for programs to read, unless they are many.
func (b *bundle) addCSV(t tabler) error {
	var text shortCSV
	err := t.WriteTypedCSV(&text)
	if errors.Is(err, errLongCSV) {
		return nil
	}
	if err != nil {
		return err
	}
	b.meta = map[string]any{"fence": map[string]any{"csv": string(text)}}
	return nil
}

// shortCSV is a writer that fails beyond mostCSV bytes, so that a large table is not written in full for nothing.
type shortCSV []byte

var errLongCSV = errors.New("table too large for an output's metadata")

func (s *shortCSV) Write(p []byte) (int, error) {
	if len(*s)+len(p) > mostCSV {
		return 0, errLongCSV
	}
	*s = append(*s, p...)
	return len(p), nil
}

// pngSize reads the size of a PNG out of its first chunk, in pixels.
func pngSize(image []byte) (width, height int, err error) {
	if len(image) < 24 || string(image[12:16]) != "IHDR" {
		return 0, 0, fmt.Errorf("nb: show: the picture is not a PNG: %d bytes", len(image))
	}
	return int(binary.BigEndian.Uint32(image[16:])), int(binary.BigEndian.Uint32(image[20:])), nil
}

// markup matches inline code, or bold text that may contain inline code. Asterisks inside code are literal.
var markup = lazyregexp.New("`([^`\n]+)`|\\*\\*((?:`[^`\n]+`|.)+?)\\*\\*")

// sentence makes the output of a sentence with markup.
func sentence(text string) bundle {
	plain := markup.ReplaceAllStringFunc(text, func(span string) string {
		if span[0] == '`' {
			return span // plain text has no other way to set code apart
		}
		return span[2 : len(span)-2]
	})
	page := "<p>" + markupToHTML(html.EscapeString(text)) + "</p>"
	return bundle{data: map[string]any{plainText: plain, htmlText: page}, spoken: true}
}

// markupToHTML replaces the markup in escaped text with HTML elements.
func markupToHTML(escaped string) string {
	return markup.ReplaceAllStringFunc(escaped, func(span string) string {
		if span[0] == '`' {
			return "<code>" + span[1:len(span)-1] + "</code>"
		}
		return "<b>" + markupToHTML(span[2:len(span)-2]) + "</b>"
	})
}
