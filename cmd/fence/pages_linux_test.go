package main

import (
	"regexp"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// consoleBlock matches a command with its output. Its groups are all that precedes the output, the command's
// arguments, and the output.
var consoleBlock = regexp.MustCompile("(```console\n\\$ fence ((?:.*\\\\\n)*.*)\n)((?s).*?)```")

func TestScreensOfFirstStepsAreCurrent(t *testing.T) {
	checkConsoleBlocks(t, 2, "docs/guide/first-steps.md")
}

func TestScreensOfTheManualAreCurrent(t *testing.T) {
	testenv.Slow(t)
	checkConsoleBlocks(t, 12, "README.md", "docs/*.md", "docs/*/*.md")
}

// checkConsoleBlocks checks that each console block has all that its command shows on a terminal of 80 columns.
func checkConsoleBlocks(t *testing.T, least int, patterns ...string) {
	root := checkoutRoot(t)
	enterScratch(t, root)
	t.Setenv("NO_COLOR", "1")
	terminal := OpenPTY(t)
	count := 0
	for _, page := range readPages(t, root, patterns...) {
		blocks := consoleBlock.FindAllStringSubmatch(page.text, -1)
		if len(blocks) != strings.Count(page.text, "```console") {
			t.Errorf(`%s: a console block does not begin with "$ fence"`, page.name)
		}
		count += len(blocks)
		for _, block := range blocks {
			args := Words(joinContinued(block[2]))
			out, code, _ := terminal.Shows(80, args...)
			if want := manualExitCode(args); code != want {
				t.Errorf("%s: fence %s: exit code %d, want %d\n%s", page.name, block[2], code, want, out)
				continue
			}
			page.checkQuote(t, block[1], block[3], erasedProgress.ReplaceAllString(out, ""))
		}
	}
	if count < least {
		t.Errorf("found %d console blocks, want at least %d", count, least)
	}
}

// erasedProgress matches the progress line, which a command shows and then erases if the machine is slow.
var erasedProgress = regexp.MustCompile(`.*\r`)
