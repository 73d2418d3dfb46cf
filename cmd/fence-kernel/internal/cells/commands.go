package cells

import (
	"encoding/hex"
	"slices"
	"strings"
	"unicode"

	"fence/internal/lazyregexp"
)

const (
	// CommandProgram is the name under which the kernel carries out a command. Its argument is the command in
	// hexadecimal, since GoNB garbles other text, and panics on some. GoNB still runs the commands in their order.
	CommandProgram = "fence-command"
	// CaptureSuffix follows the path of the kernel's socket in the name of a link to the file of %capture.
	CaptureSuffix = "-capture"
	// EncodedArguments is the first argument of a cell's program if the second holds the real ones in hexadecimal.
	EncodedArguments = "fence-encoded-arguments"
)

// commandStart matches the start of a line that GoNB takes for a command, even inside a raw string.
var commandStart = lazyregexp.New(`(?m)^(?://gonb:)?[!%]`)

// DelegateCommands makes GoNB call [CommandProgram] for the commands that use the folder or the environment. It empties
// the standard input of those that show no prompt, and every input of the cell if the client cannot show prompts.
func (t *Translation) DelegateCommands(canPrompt bool) {
	t.Plan.CannotPrompt = !canPrompt
	call := func(command string) string { return CommandProgram + " " + hex.EncodeToString([]byte(command)) }
	first, _, _ := strings.Cut(t.Code, "\n")
	words := append(strings.Fields(strings.TrimPrefix(first, "//gonb:")), "")
	if slices.Contains([]string{"%%writefile", "%%script", "%%bash", "%%sh"}, words[0]) {
		t.Code = "%%script " + call(strings.TrimPrefix(first, "//gonb:")) + t.Code[len(first):]
		return
	}
	var code strings.Builder
	done, prompt, reads := 0, "", false
	for _, c := range commandsOf(t.Code) {
		typed := t.Code[c.from:c.to]
		code.WriteString(commandStart.ReplaceAllString(t.Code[done:c.from], " $0"))
		done = c.to
		command := strings.NewReplacer("\\\n//gonb:", " ", "\\\n", " ").Replace(strings.TrimPrefix(typed, "//gonb:"))
		command = command[:1] + strings.TrimLeft(strings.TrimSuffix(command[1:], `\`), " \t")
		words = append(strings.Fields(command), "")
		line := "!exec " + call(command)
		switch name := words[0]; {
		case name[0] == '!' && prompt != "" && canPrompt:
			line, prompt = prompt+line, "" // GoNB prompts for one command only
		case name[0] == '!':
			line += " </dev/null"
			reads = reads || readBuiltin.MatchString(strings.TrimLeft(command, "!*"))
		case name == "%with_inputs", name == "%with_password":
			prompt, line = name+"\n", ""
		case name == "%capture" && words[1] == "-a":
			line += "\n%capture -a ${FENCE_KERNEL}" + CaptureSuffix
		case name == "%capture":
			line += "\n%capture ${FENCE_KERNEL}" + CaptureSuffix
		case name != "%cd" && name != "%env" && name != "%":
			line = t.encodeArguments(command)
		}
		code.WriteString(line + strings.Repeat("\n", strings.Count(typed, "\n")))
	}
	t.Code = code.String() + commandStart.ReplaceAllString(t.Code[done:], " $0")
	if reads {
		t.Output += emptyInputNote
	}
}

// argumentsCommand matches a command that sets the arguments of the program. Its groups are the command and those.
var argumentsCommand = lazyregexp.New(`^(%(?:%|main|args|test|exec[ \t]+\S+))[ \t]+(.*)$`)

// encodeArguments returns a command in a form in which GoNB cannot garble the arguments of the program. GoNB takes each
// byte for a character, and drops backslashes between quotes. Other text stays, since decoding needs a launcher.
func (t *Translation) encodeArguments(command string) string {
	parts := argumentsCommand.FindStringSubmatch(command)
	isGarbled := func(r rune) bool { return r > unicode.MaxASCII || r == '\\' }
	if parts == nil || !strings.ContainsFunc(parts[2], isGarbled) || t.IsForBrowser() { // a browser has no launcher
		return command
	}
	t.Plan.EncodesArguments = true
	return parts[1] + " " + EncodedArguments + " " + hex.EncodeToString([]byte(parts[2]))
}
