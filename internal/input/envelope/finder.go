package envelope

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
)

// finder looks for many phrases at once. It reads four bytes, a gram, at every stride-th place of a text. For each
// phrase it knows as many grams in a row as the stride is long, so it cannot step over all of them.
type finder struct {
	stride         int
	slots          [1 << 16]uint32 // by the hash of a gram: which list of places has it, from 1
	places         [][]place
	escapedColours bool   // the file has colours inside JSON strings
	room           []byte // for a text without its colours
}

// place is where a gram stands in a phrase.
type place struct {
	phrase string
	offset int
	isWord bool // see Reader.Words
}

const (
	gram = 4
	// Docker names the stream right behind the text, whose end tells whether it is a piece.
	dockerMark, quotedDockerMark = `"stream":`, `"stream\":`
)

// slot hashes a gram. Setting one bit makes capitals small; what else it confuses is told apart later.
func slot(text []byte) uint16 {
	return uint16((binary.LittleEndian.Uint32(text) | 0x20202020) * 0x9e3779b1 >> 16)
}

// newFinder returns nil if no line can be passed over. It picks the grams that are rarest in the sample.
func newFinder(phrases, words []string, sample []byte) *finder {
	if len(phrases) == 0 {
		return nil
	}
	// These mark lines that may hide a phrase: pieces, and texts that journald writes as numbers.
	sought := []string{dockerMark, quotedDockerMark, " stdout P ", " stderr P ", "CONTAINER_PARTIAL_MESSAGE",
		`"MESSAGE":[`, `"MESSAGE": [`, `"MESSAGE" : [`}
	for _, phrase := range phrases {
		sought = append(sought, neverEscaped(phrase))
	}
	shortest := len(slices.MinFunc(slices.Concat(sought, words), byLength))
	if shortest < gram {
		return nil
	}
	f := &finder{stride: shortest - gram + 1, escapedColours: bytes.Contains(sample, []byte(`\u001b[`))}
	seen := make([]int32, len(f.slots))
	for i := 0; i+gram <= len(sample); i++ {
		seen[slot(sample[i:])]++
	}
	for _, phrase := range sought {
		f.add(place{phrase: phrase}, seen)
	}
	for _, word := range words {
		f.add(place{phrase: word, isWord: true}, seen)
	}
	return f
}

func byLength(a, b string) int { return len(a) - len(b) }

// neverEscaped returns the longest part of a phrase that looks the same inside JSON and CSV.
func neverEscaped(phrase string) string {
	parts := strings.FieldsFunc(phrase, func(r rune) bool {
		return r < ' ' || r > '~' || strings.ContainsRune(`"\/<>&`, r)
	})
	return slices.MaxFunc(append(parts, ""), byLength)
}

func (f *finder) add(p place, seen []int32) {
	text, best, least := []byte(p.phrase), 0, int32(-1)
	for first := 0; first+f.stride-1+gram <= len(text); first++ {
		var sum int32
		for i := range f.stride {
			sum += seen[slot(text[first+i:])]
		}
		if least < 0 || sum < least {
			best, least = first, sum
		}
	}
	for p.offset = best; p.offset < best+f.stride; p.offset++ {
		list := &f.slots[slot(text[p.offset:])]
		if *list == 0 {
			f.places = append(f.places, nil)
			*list = uint32(len(f.places))
		}
		f.places[*list-1] = append(f.places[*list-1], p)
	}
}

// index returns a place in the first line that may have a phrase, or -1.
func (f *finder) index(text []byte) int {
	for i := f.next(text, 0); i >= 0; i = f.next(text, i+f.stride) {
		for _, p := range f.places[f.slots[slot(text[i:])]-1] {
			start := i - p.offset
			if start >= 0 && beginsWith(text[start:], p.phrase) && !isWhole(text[:start], p.phrase) &&
				(!p.isWord || endsWord(text[start+len(p.phrase):])) {
				return start
			}
		}
	}
	return -1
}

// mayMatch reports whether an entry may have a phrase.
func (f *finder) mayMatch(entry []byte) bool { return f.index(f.uncoloured(entry)) >= 0 }

// next returns the place of the next known gram, or -1. Nearly all the time goes here, so it is a loop of its own.
func (f *finder) next(text []byte, from int) int {
	for i, stride := from, f.stride; i+gram <= len(text); i += stride {
		if f.slots[slot(text[i:i+gram:i+gram])] != 0 {
			return i
		}
	}
	return -1
}

func beginsWith(text []byte, phrase string) bool {
	if len(text) < len(phrase) {
		return false
	}
	for i := range len(phrase) {
		if text[i]|0x20 != phrase[i]|0x20 {
			return false
		}
	}
	return true
}

// endsWord reports whether the text before rest is a whole word, and no key as in error=nil or "error":null.
func endsWord(rest []byte) bool {
	if len(rest) > 0 && (isLetter(rest[0]) || rest[0] == '_' || rest[0] == '=') {
		return false
	}
	unquoted := bytes.TrimLeft(rest, `\"`)
	if len(unquoted) == len(rest) || len(unquoted) < 2 || unquoted[0] != ':' {
		return true
	}
	// With a blank after the colon, the quoted word may begin a message. It is a key if an empty value follows.
	for _, empty := range [...]string{`: null`, `: ""`, `: \"\"`} {
		if bytes.HasPrefix(unquoted, []byte(empty)) {
			return false
		}
	}
	return unquoted[1] <= ' '
}

// isWhole reports whether what was found is Docker's mark, but not behind a piece.
func isWhole(before []byte, found string) bool {
	end := `\n"`
	if found == quotedDockerMark {
		end, before = `\\n\"`, bytes.TrimSuffix(before, []byte(`\`))
	} else if found != dockerMark {
		return false
	}
	before = bytes.TrimSuffix(bytes.TrimSuffix(before, []byte(" ")), []byte(","))
	if text, ok := bytes.CutSuffix(before, []byte(end)); ok && !bytes.HasSuffix(text, []byte(`\`)) {
		return true
	}
	return !bytes.Contains(before[bytes.LastIndexByte(before, '\n')+1:], []byte(`"log`))
}

// uncoloured returns a text without colours, since grep puts them in the middle of a phrase. It is valid until the next
// call.
func (f *finder) uncoloured(text []byte) []byte {
	if text = f.without(text, "\x1b["); f.escapedColours {
		text = f.without(text, `\u001b[`)
	}
	return text
}

func (f *finder) without(text []byte, escape string) []byte {
	kept, rest := f.room[:0], text // which may be the same memory: what is kept never overtakes the rest
	for {
		before, after, found := bytes.Cut(rest, []byte(escape))
		if !found && len(rest) == len(text) {
			return text
		} else if !found {
			f.room = append(kept, rest...)
			return f.room
		}
		end := 0
		for end < len(after) && '0' <= after[end] && after[end] <= ';' {
			end++
		}
		if end < len(after) && (after[end] == 'm' || after[end] == 'K') {
			kept, rest = append(kept, bytes.TrimRight(before, `\`)...), after[end+1:]
		} else {
			kept, rest = append(kept, rest[:len(rest)-len(after)]...), after
		}
	}
}
