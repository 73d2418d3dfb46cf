//go:build unix

package main

import (
	"regexp"
	"strings"
)

// cellSource is the text of a notebook cell: Go code, mixed with GoNB's commands, which start with ! or %.
type cellSource string

var (
	// commandLine matches a command, including the lines that a backslash joins to it.
	commandLine = regexp.MustCompile(`(?m)^(?://gonb:)?[!%](?:.*\\\n)*.*`)
	// bodyStart matches the command that starts the body of main, or a script such as %%bash.
	bodyStart = regexp.MustCompile(`(?m)^(?://gonb:)?%(?:%|main\b)`)
	// callCommand matches the commands that run a statement, or functions which earlier cells declared.
	callCommand = regexp.MustCompile(`(?m)^(?://gonb:)?%(?:exec|test|time|timeit|prun)\b`)
)

// runsProgram reports whether the cell runs Go code or a script, and not only single commands.
func (c cellSource) runsProgram() bool {
	text := string(c)
	hasCode := strings.TrimSpace(commandLine.ReplaceAllString(text, "")) != ""
	return hasCode || bodyStart.MatchString(text) || callCommand.MatchString(text)
}
