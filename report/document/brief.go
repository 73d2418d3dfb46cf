package document

import (
	"cmp"
	"io"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/sliceutil"
)

// BriefWidth and BriefHeight are the size of the screen that a [Brief] fits, in columns and lines.
const BriefWidth, BriefHeight = 80, 24

// A Brief is a result on one screen: the answer, one table or story, advice and assumptions, and two dim lines.
// Any of its texts may be untrusted.
//
// A Brief that is too long loses, in this order: the blank line above Ran, optional lines, and rows of its tables. It
// marks each gap in a table. If that is not enough, it scrolls: no sentence is ever cut.
type Brief struct {
	Answer  string   // one sentence of at most BriefWidth columns
	Detail  string   // the main number or the main doubt; may be empty
	Body    []Block  // separated by blank lines
	Caveats []string // sentences that follow the body
	Ran     string   // what was run
	More    string   // what --all adds
	Command string   // the last line, except on a terminal, where the user has just typed it
	Scrolls bool     // nothing is cut to fit the height; for the full help
}

// A Block is [Prose] or a [*Listing].
type Block interface {
	layout(screen Screen) []Text
}

// Prose is lines of text without blank lines between them.
type Prose []Line

// A Line is a sentence or two, which are wrapped if necessary.
type Line struct {
	Prefix   Text // such as "- "; wrapped lines are indented by its width
	Text     Text // the line is left out if it is empty
	Optional bool // may be left out to save room; never set it for a doubt
	Attached bool // is left out together with the optional line above it
	Drawing  bool // only repeats the text, so it is shown only on a terminal that is wide enough
}

// Sentences returns a plain line for each text.
func Sentences(texts ...string) (p Prose) {
	for _, text := range texts {
		p = append(p, Line{Text: Styled(text, 0)})
	}
	return p
}

// Glossary is like [Sentences], but the lines are optional.
func Glossary(texts ...string) Prose {
	p := Sentences(texts...)
	for i := range p {
		p[i].Optional = true
	}
	return p
}

// Doubt returns a line that begins with a yellow label, such as "Assumed:". The line is empty if the text is.
func Doubt(label, text string) Line {
	if text == "" {
		return Line{}
	}
	return Line{Text: Text{{label, display.Yellow}, {" " + text, 0}}}
}

func (p Prose) layout(screen Screen) (lines []Text) {
	isTooWide := func(l Line) bool {
		return l.Drawing && slices.Concat(l.Prefix, l.Text).escape().width() > screen.Width
	}
	draws := screen.Terminal && !slices.ContainsFunc(p, isTooWide) // a part of a drawing would mislead
	for _, l := range p {
		prefix, text := l.Prefix.escape(), l.Text.escape()
		switch {
		case text.width() == 0:
		case !l.Drawing:
			lines = append(lines, text.hang(prefix, screen.Width)...)
		case draws:
			lines = append(lines, slices.Concat(prefix, text))
		}
	}
	return lines
}

// Write writes the brief form. It draws bars only on a terminal, and colours only if the screen has them. Every text
// is escaped before it is painted, so the only escape codes in the output are those of [display.Style].
func (b *Brief) Write(w io.Writer, screen Screen) error {
	screen.Width = min(cmp.Or(screen.Width, BriefWidth), BriefWidth)
	var out strings.Builder
	for _, line := range b.layout(screen) {
		out.WriteString(line.render(screen.Color) + "\n")
	}
	_, err := io.WriteString(w, out.String())
	return err
}

// Fits reports whether a terminal of the usual size shows the whole body.
func (b *Brief) Fits() bool {
	screen := Screen{Width: BriefWidth, Terminal: true}
	around := &Brief{Answer: b.Answer, Detail: b.Detail, Ran: b.Ran, More: b.More, Caveats: b.Caveats}
	return len(around.layout(screen))+len(layoutBlocks(b.Body, screen)) < BriefHeight
}

// FitsRequired reports whether all but the optional lines fit the usual size, both on a terminal and in a pipe.
func (b *Brief) FitsRequired() bool {
	blocks := slices.Clone(b.Body)
	for dropOptional(blocks) {
		// Each call drops one line.
	}
	terminal := Screen{Width: BriefWidth, Terminal: true}
	_, _, onTerminal := b.layoutMargins(terminal)
	_, _, inPipe := b.layoutMargins(Screen{Width: BriefWidth})
	return len(layoutBlocks(blocks, terminal)) <= min(onTerminal, inPipe)
}

// layoutMargins returns the lines above and below the body, and the number of lines that they leave for it.
func (b *Brief) layoutMargins(screen Screen) (top, bottom []Text, room int) {
	height := BriefHeight * BriefWidth / screen.Width // a narrow terminal scrolls, and shows no less
	top = Prose{{Text: Styled(b.Answer, display.Bold)}, {Text: Styled(b.Detail, 0)}}.layout(screen)
	bottom = Prose{{Text: Styled(b.Ran, display.Dim)}, {Text: Styled(b.More, display.Dim)}}.layout(screen)
	room = height - len(top) - len(bottom)
	if screen.Terminal {
		room-- // for the prompt
	} else if b.Command != "" {
		command := Sentences("Made by: " + b.Command).layout(screen)
		bottom = append(bottom, command...)
		room -= min(len(command), 3) // a long list of files must not displace the result
	}
	return top, bottom, room
}

// layout returns the lines of the screen.
func (b *Brief) layout(screen Screen) []Text {
	top, bottom, room := b.layoutMargins(screen)
	if b.Scrolls {
		room = math.MaxInt
	}
	warnings := Prose(sliceutil.Map(b.Caveats, func(text string) Line { return Doubt(warningLabel, text) }))
	caveats := layoutBlocks([]Block{warnings}, screen)
	body := append(fitBody(slices.Clone(b.Body), screen, room-len(caveats)), caveats...)
	if len(body) < room && len(bottom) > 0 {
		body = append(body, nil)
	}
	return slices.Concat(top, body, bottom)
}

// layoutBlocks returns the lines of the blocks, with a blank line above each block.
func layoutBlocks(blocks []Block, screen Screen) (lines []Text) {
	for _, block := range blocks {
		if more := block.layout(screen); len(more) > 0 {
			lines = slices.Concat(lines, []Text{nil}, more)
		}
	}
	return lines
}

// fitBody lays out blocks in at most room lines, if dropping optional lines and rows allows that. It replaces elements
// of blocks by shorter copies.
func fitBody(blocks []Block, screen Screen, room int) []Text {
	for {
		lines := layoutBlocks(blocks, screen)
		if len(lines) <= room || !dropOptional(blocks) && !dropRows(blocks, room) {
			return lines
		}
	}
}

// omissionLine returns the line that counts the omitted rows or columns.
func omissionLine(n int, noun string) Text {
	return Styled("… and "+frame.Counted(n, noun), display.Dim)
}

// dropOptional removes the last optional line, and reports whether there was one.
func dropOptional(blocks []Block) bool {
	for i, block := range slices.Backward(blocks) {
		prose, _ := block.(Prose)
		for k, line := range slices.Backward(prose) {
			if line.Optional {
				end := k + 1
				for end < len(prose) && prose[end].Attached {
					end++
				}
				blocks[i] = slices.Concat(prose[:k], prose[end:])
				return true
			}
		}
	}
	return false
}

// dropRows shortens the longest table by at least one row and to at most room rows, and reports whether it could.
func dropRows(blocks []Block, room int) bool {
	longest, at := &Listing{}, 0
	for i, block := range blocks {
		if l, ok := block.(*Listing); ok && l != nil && len(l.Rows) > len(longest.Rows) {
			longest, at = l, i
		}
	}
	if len(longest.Rows) <= longest.leastRows() {
		return false
	}
	short := *longest
	short.Rows, short.Keep, short.gaps = nil, nil, map[int]int{}
	size := max(longest.leastRows(), min(len(longest.Rows)-1, room))
	keep := sliceutil.Distinct(longest.Keep)
	keep = keep[:min(len(keep), size)]
	others := size - len(keep)
	gap := 0
	for i, row := range longest.Rows {
		gap += longest.gaps[i]
		switch {
		case slices.Contains(keep, i):
			short.Keep = append(short.Keep, len(short.Rows))
		case others == 0:
			gap++
			continue
		default:
			others--
		}
		short.gaps[len(short.Rows)] = gap
		gap = 0
		short.Rows = append(short.Rows, row)
	}
	short.Omitted += gap
	blocks[at] = &short
	return true
}
