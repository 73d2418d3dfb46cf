package cells

import (
	"math"
	"strings"

	"fence/internal/lazyregexp"
)

// GoNB runs all commands of a cell before its Go code. So the kernel takes out the commands that follow the code, and
// runs them as a second request.

var (
	// actionCommand matches the commands that do something at their position. The others configure the whole cell.
	// So does !*, which prepares the module in which the cell is built.
	actionCommand = lazyregexp.New(`^(?://gonb:)?(?:![ \t]*[^* \t]|%[ \t]*(?:cd|env|ls|list|whos?|rm|remove|reset)\b)`)
	// promptCommand matches the commands that apply to the next shell command.
	promptCommand = lazyregexp.New(`^(?://gonb:)?%[ \t]*with_(?:inputs|password)\b`)
	shellCommand  = lazyregexp.New(`^(?://gonb:)?!`)
)

const misplacedCommand = "this command cannot run between two Go statements. " +
	"Move it above or below them, or split the cell here."

// splitLaterCommands returns the cell without the commands that must run after its Go code, and those commands. If a
// command lies between two statements, it returns an error and a blank cell, so that nothing runs.
func splitLaterCommands(code string, p parsed) (rest, later string, err *syntaxError) {
	commands := commandsOf(code)
	first, last := runningLines(code, commands, p)
	var moved []span
	var prompts []span // those that wait for their shell command
	for _, c := range commands {
		text := code[c.from:c.to]
		if promptCommand.MatchString(text) {
			prompts = append(prompts, c)
			continue
		}
		var ownPrompts []span
		if shellCommand.MatchString(text) {
			ownPrompts = prompts
			prompts = nil
		}
		line, _ := position(code, c.from)
		if !actionCommand.MatchString(text) || line < first {
			continue
		}
		if line < last {
			return blanked(code, span{0, len(code)}), "", &syntaxError{offset: c.from, message: misplacedCommand}
		}
		moved = append(moved, ownPrompts...)
		moved = append(moved, c)
	}
	for _, c := range moved {
		later += code[c.from:c.to] + "\n"
	}
	return blanked(code, moved...), later, nil
}

// runningLines returns the first and the last line of the Go code that a cell runs. Code without statements counts as
// running at its last line. Without any code, both lines lie beyond the cell.
func runningLines(code string, commands []span, p parsed) (first, last int) {
	if len(p.statements) > 0 && p.syntax == nil {
		first = math.MaxInt
		for _, s := range p.statements {
			first = min(first, s.Line)
			last = max(last, s.Line+strings.Count(s.Text, "\n"))
		}
		return first, last
	}

	tokens := scan(blanked(code, commands...), 0)
	if p.syntax != nil && len(tokens) > 0 {
		// The statements are not known. The cell fails, so no command below any of its code may run.
		first, _ = position(code, tokens[0].offset)
		return first, first
	}
	end := -1
	for _, t := range tokens {
		if t.text != "\n" {
			end = t.offset
		}
	}
	for _, c := range commands {
		if foreignCommand.MatchString(code[c.from:c.to]) {
			end = max(end, c.from)
		}
	}
	if end < 0 {
		return math.MaxInt, math.MaxInt
	}
	last, _ = position(code, end)
	return last, last
}
