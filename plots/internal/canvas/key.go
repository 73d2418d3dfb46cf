package canvas

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"fence/internal/display"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// Key holds the numbered labels of a figure: ‹1›, ‹2› and so on. They replace characters that the fonts lack, and
// distinguish names that look alike when shortened. A nil Key is valid, and shows code points instead.
type Key struct {
	display.Key
	// Legend explains the labels. It is drawn below the figure.
	Legend string

	anyLetter bool         // the viewer's fonts supply missing characters, as in SVG
	drawn     map[int]bool // the labels that were drawn; the others belong to texts that were only measured

	elided map[elision]string // a cache, because a layout shortens each name many times
}

// NewKey returns an empty key. If viewerFonts is set, characters that the fonts lack are left to the viewer.
func NewKey(viewerFonts bool) *Key {
	return &Key{anyLetter: viewerFonts, drawn: map[int]bool{}, elided: map[elision]string{}}
}

// Until it is drawn, label n is the one private character firstLabel+n, so that no cut or line break splits it.
const firstLabel = 0xF0000

func (k *Key) label(s string) string { return string(rune(firstLabel + k.Number(s))) }

// Unsupported reports whether the typesetter cannot draw a character. The fonts have Hebrew, but the typesetter only
// writes from left to right.
func Unsupported(r rune) bool {
	if r <= unicode.MaxLatin1 || r == joiner || r > firstLabel || isLackingSuperscript(r) {
		return unicode.IsControl(r) && r != '\n'
	}
	glyph, _ := fonts.Lookup(sans, 1).Face.GlyphIndex(nil, r)
	other, _ := fonts.Lookup(serif, 1).Face.GlyphIndex(nil, r) // which lacks the signs of the planets
	return glyph == 0 || other == 0 || unicode.In(r, unicode.Hebrew, unicode.Cf)
}

// replaceLacking replaces each run of unsupported characters, including the spaces within it.
func (k *Key) replaceLacking(s string, by func(string) string) string {
	from := strings.IndexFunc(s, Unsupported)
	if from < 0 || k != nil && k.anyLetter {
		return s
	}
	rest := strings.TrimLeftFunc(s[from:], func(r rune) bool { return r == ' ' || Unsupported(r) })
	stretch := strings.TrimRight(s[from:len(s)-len(rest)], " ")
	return s[:from] + by(stretch) + k.replaceLacking(s[from+len(stretch):], by)
}

func codePoints(s string) string {
	return display.CutMiddle(fmt.Sprintf("%U", []rune(s)), 113, " … ")
}

// Substitute replaces unsupported characters with labels.
func (k *Key) Substitute(s string) string {
	s = norm.NFC.String(s) // the typesetter cannot centre an accent over its letter
	if k == nil {
		return k.replaceLacking(s, codePoints)
	}
	return k.replaceLacking(s, k.label)
}

// Expand writes out the labels in a text as ‹n›. If drawn is set, it also records them for the legend.
func (k *Key) Expand(s string, drawn bool) string {
	for _, r := range s {
		if n := int(r - firstLabel); k != nil && n > 0 && n <= len(k.Texts) {
			s = strings.Replace(s, string(r), fmt.Sprintf("‹%d›", n), 1)
			if drawn {
				k.drawn[n] = true
			}
		}
	}
	return s
}

// restore replaces the expanded labels of unsupported characters with those characters.
func (k *Key) restore(s string) string {
	if k == nil || !strings.Contains(s, "‹") {
		return s
	}
	return expandedLabel.ReplaceAllStringFunc(s, func(label string) string {
		n, err := strconv.Atoi(strings.Trim(label, "‹›"))
		supported := func(r rune) bool { return r != ' ' && !Unsupported(r) }
		if err != nil || n < 1 || n > len(k.Texts) || strings.ContainsFunc(k.Texts[n-1], supported) {
			return label // it stands for a shortened name
		}
		return k.Texts[n-1]
	})
}

var expandedLabel = lazyregexp.New(`‹\d+›`)

// List explains the labels that were drawn.
func (k *Key) List() string {
	return strings.Join(sliceutil.Map(slices.Sorted(maps.Keys(k.drawn)), func(n int) string {
		return fmt.Sprintf("‹%d› = %s", n, display.CutMiddle(k.Texts[n-1], longestWord, "…"))
	}), "; ")
}

// Revise updates the legend after a drawing, and reports whether it changed.
func (k *Key) Revise() bool {
	before, list := k.Legend, k.List()
	if k.Legend = k.replaceLacking(list, codePoints); k.Legend != list {
		k.Legend += ". The typeface lacks the letters that are given as Unicode code points."
	}
	return k.Legend != before
}

// Disambiguate returns cut(""). If another text was shortened to the same result, it calls cut with a numbered label to
// append.
func (k *Key) Disambiguate(whole string, cut func(label string) string) string {
	short := cut("")
	if k != nil && short != whole && k.Ambiguous(whole, short) {
		return cut(k.label(whole))
	}
	return short
}
