package sim

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/input/duration"
	"fence/internal/input/textfile"
)

// ReadScript reads the text form of a script. Its first line is "# fence-script 1"; other lines that begin with a number sign, and empty ones, are passed over. The
// error names every line that is wrong, as "name: line 3: …". Whether nodes exist is checked when the script is run.
func ReadScript(r io.Reader, name string) (*Script, error) {
	s := &Script{}
	var errs []error
	number := 0
	for line, err := range textfile.Lines(r, 1<<20) {
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", name, err))
			break
		}
		text := strings.TrimSpace(line.Text)
		if number = line.Number; number == 1 && !strings.HasPrefix(text, "# fence-script ") {
			return nil, noScript(name)
		}
		if text == "" || strings.HasPrefix(text, "#") {
			if strings.HasPrefix(text, "# fence-script ") && text != scriptHeader {
				errs = append(errs, fmt.Errorf("%s: line %d: %s: unsupported script version; must be %q",
					name, number, text, scriptHeader))
			}
			continue
		}
		p := &scriptLine{script: s}
		if err := p.read(text); err != nil {
			errs = append(errs, fmt.Errorf("%s: line %d: %w", name, number, err))
		}
	}
	if number == 0 && len(errs) == 0 {
		return nil, noScript(name)
	}
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	return s, nil
}

func noScript(name string) error {
	return fmt.Errorf("%s: the file is empty or does not begin with the line %q", name, scriptHeader)
}

// scriptLine reads one line, word by word. After the first thing that is wrong it reads nothing more.
type scriptLine struct {
	script *Script
	rest   string
	err    error
}

func (p *scriptLine) read(text string) error {
	p.rest = text
	switch verb := p.word("start, message, timer or at"); verb {
	case "start":
		x := Start{Node: p.word("a process")}
		p.want("at")
		x.At = p.duration()
		p.end()
		p.script.Starts = append(p.script.Starts, x)
	case "message":
		p.script.Messages = append(p.script.Messages, p.message())
	case "timer":
		x := Timing{Node: p.word("a process"), Timer: p.word("the name of a timer"), Nth: p.nth()}
		if x.Never = strings.TrimSpace(p.rest) == "never"; x.Never {
			p.rest = ""
		} else {
			p.want("after")
			x.After = p.duration()
		}
		p.end()
		p.script.Timers = append(p.script.Timers, x)
	case "at":
		p.script.Faults = append(p.script.Faults, p.fault())
	default:
		p.fail("unexpected %q; a line must begin with start, message, timer or at", verb)
	}
	return p.err
}

func (p *scriptLine) fail(format string, args ...any) {
	if p.err == nil {
		p.err = fmt.Errorf(format, args...)
	}
}

// word returns the next word, which may be quoted, and what it must be for the error if there is none.
func (p *scriptLine) word(what string) string {
	p.rest = strings.TrimLeft(p.rest, " \t")
	if strings.HasPrefix(p.rest, `"`) {
		quoted, err := strconv.QuotedPrefix(p.rest)
		if err != nil {
			p.fail("%s: unterminated quote; expected %s", p.rest, what)
			return ""
		}
		p.rest = p.rest[len(quoted):]
		text, err := strconv.Unquote(quoted)
		if err != nil {
			p.fail("%s: invalid quoted string; use Go syntax", quoted)
		}
		return text
	}
	end := strings.IndexAny(p.rest, " \t,")
	if end < 0 {
		end = len(p.rest)
	}
	word := p.rest[:end]
	p.rest = p.rest[end:]
	if word == "" {
		p.fail("unexpected comma or end of line; expected %s", what)
	}
	return word
}

func (p *scriptLine) want(word string) {
	if got := p.word(word); got != word {
		p.fail("unexpected %q; must be %s", got, word)
	}
}

func (p *scriptLine) end() {
	if rest := strings.TrimSpace(p.rest); rest != "" {
		p.fail("unexpected %q; expected the end of the line", rest)
	}
}

func (p *scriptLine) duration() time.Duration { return p.signed(false) }

func (p *scriptLine) signed(negative bool) time.Duration {
	p.rest = strings.TrimLeft(p.rest, " \t")
	word := p.rest[:duration.PrefixLen(p.rest)]
	if strings.ContainsAny(word, " \t") {
		p.rest = p.rest[len(word):]
	} else {
		word = p.word("a duration")
	}
	d, err := duration.Parse(word)
	switch {
	case err != nil:
		p.fail("%q; must be a duration such as 250ms", word)
	case d < 0 && !negative:
		p.fail("%v; must not be negative", d)
	}
	return d
}

// nth reads a number such as #2.
func (p *scriptLine) nth() int {
	word := p.word("a number such as #1")
	n, err := strconv.ParseInt(strings.TrimPrefix(word, "#"), 10, 32)
	if err != nil || !strings.HasPrefix(word, "#") || n < 1 {
		p.fail("%q; must be a number such as #1", word)
	}
	return int(n)
}

func (p *scriptLine) message() Fate {
	f := Fate{From: p.word("a process")}
	p.want("->")
	f.To, f.Nth = p.word("a process"), p.nth()
	for p.err == nil {
		var e End
		switch how := p.word("after or lost"); how {
		case "after":
			e.After = p.duration()
		case "lost":
			e.Lost = p.word("a reason")
		default:
			p.fail("unexpected %q; must be after or lost", how)
		}
		f.Ends = append(f.Ends, e)
		p.rest = strings.TrimSpace(p.rest)
		if p.rest == "" {
			break
		}
		if !strings.HasPrefix(p.rest, ",") {
			p.fail("unexpected %q; expected a comma or the end of the line", p.rest)
		}
		p.rest = strings.TrimPrefix(p.rest, ",")
	}
	return f
}

func (p *scriptLine) fault() Fault {
	f := Fault{At: p.duration()}
	word := p.word("a fault")
	f.Do = FaultKind(slices.Index(faultWords[:], word)) // -1 becomes no kind that there is
	switch f.Do {
	case CrashFault:
		f.Node = p.word("a process")
		if f.Lose = strings.TrimSpace(p.rest) == "lose"; f.Lose {
			p.rest = ""
		}
	case RestartFault:
		f.Node = p.word("a process")
	case PauseFault:
		f.Node, f.What = p.word("a process"), Everything
		p.want("for")
		f.For = p.duration()
		if strings.TrimSpace(p.rest) == "timers" {
			f.What, p.rest = TimersOnly, ""
		}
	case ClockStepFault:
		f.Node = p.word("a process")
		p.want("by")
		f.By = p.signed(true)
	case PartitionFault, HealFault, HoldFault, ReleaseFault:
		p.sides(&f)
	default:
		p.fail("unknown fault %q; must be one of %s", word, strings.Join(faultWords[:], ", "))
	}
	p.end()
	return f
}

// sides reads "P1,P2 <-> P3". A heal and a release may do without, and "leader" needs no other side.
func (p *scriptLine) sides(f *Fault) {
	if strings.TrimSpace(p.rest) == "" && (f.Do == HealFault || f.Do == ReleaseFault) {
		return
	}
	f.A = p.list()
	if f.isolatesLeader() && strings.TrimSpace(p.rest) == "" {
		return
	}
	switch arrow := p.word("<-> or ->"); arrow {
	case "<->":
	case "->":
		f.OneWay = true
	default:
		p.fail("unexpected %q; must be <-> or ->", arrow)
	}
	f.B = p.list()
}

// list reads names with commas between them and no blanks.
func (p *scriptLine) list() []string {
	all := []string{p.word("a process")}
	for strings.HasPrefix(p.rest, ",") {
		p.rest = p.rest[1:]
		if strings.HasPrefix(p.rest, " ") || strings.HasPrefix(p.rest, "\t") {
			p.fail("unexpected space after a comma; expected a process name")
		}
		all = append(all, p.word("a process"))
	}
	return all
}
