package trace

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"fence/internal/input/textfile"
)

// noBlock says what a Markdown text lacks.
const noBlock = `no code block marked "timeline"`

// ReadMarkdown reads every timeline block of a Markdown text, in order. A text without one is an error.
func ReadMarkdown(r io.Reader) ([]*Log, error) {
	var m markdown
	for l, err := range lines(r) {
		if err == nil {
			err = m.take(l)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := m.finish(); err != nil {
		return nil, err
	}
	return m.logs, nil
}

// markdown collects the timelines of a text. Blocks of other kinds are passed over whole, so that a timeline quoted inside one is
// not taken.
type markdown struct {
	open   fence   // of the block that the text is in
	opened line    // where that begins
	block  *parser // nil outside a timeline
	lines  int
	logs   []*Log
}

func (m *markdown) take(l line) error {
	m.lines = l.Number
	switch {
	case m.open.mark == "":
		if m.open = openFence(l.Text); m.open.isTimeline() {
			m.opened, m.block = l, &parser{}
		}
	case m.open.closedBy(l.Text):
		if m.block != nil {
			m.block.ended = m.block.ended || slices.Contains(m.open.info, "ended")
			log, err := m.block.finish()
			if err != nil {
				return err
			}
			log.Header.Family = cmp.Or(log.Header.Family, m.open.family())
			m.logs = append(m.logs, log)
		}
		m.open, m.block = fence{}, nil
	case m.block != nil:
		return m.block.take(l)
	}
	return nil
}

func (m *markdown) finish() error {
	switch {
	case m.block != nil:
		return m.opened.errorf("timeline block is not closed by %s", textfile.Clip(m.open.mark))
	case len(m.logs) == 0:
		return notLog{pkg.In("read").Errorf("%s in %d lines", noBlock, m.lines)}
	}
	return nil
}

// fence is the opening line of a fenced block.
type fence struct {
	mark string // the run of backticks or tildes
	info []string
}

// openFence reads an opening fence: at most three blanks, three or more backticks or tildes, and an info string.
// Any other line has no mark.
func openFence(s string) fence {
	body := strings.TrimLeft(s, " ")
	if len(s)-len(body) > 3 || !strings.HasPrefix(body, "```") && !strings.HasPrefix(body, "~~~") {
		return fence{}
	}
	rest := strings.TrimLeft(body, body[:1])
	if body[0] == '`' && strings.Contains(rest, "`") {
		return fence{} // inline code, not a fence
	}
	return fence{body[:len(body)-len(rest)], strings.Fields(rest)}
}

func (f fence) isTimeline() bool { return len(f.info) > 0 && f.info[0] == "timeline" }

// closedBy reports whether s ends the block: the same character, at least as often, and nothing else.
func (f fence) closedBy(s string) bool {
	c := openFence(s)
	return len(c.info) == 0 && strings.HasPrefix(c.mark, f.mark)
}

func (f fence) family() string {
	for _, word := range f.info[1:] {
		if name, ok := strings.CutPrefix(word, "family="); ok {
			return name
		}
	}
	return ""
}
