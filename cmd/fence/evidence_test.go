package main

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// evidence is what a command must end with and print to show a claim.
type evidence struct {
	code    int
	phrases []string
}

// The output of every command in testdata/systems.md supports the statement in its row.
func TestSystemsShowTheirClaims(t *testing.T) {
	testenv.Slow(t)
	scratch := t.TempDir()
	t.Chdir("../..")
	page, err := os.ReadFile("cmd/fence/testdata/systems.md")
	if err != nil {
		t.Fatal(err)
	}
	phrases, err := os.ReadFile("cmd/fence/testdata/systems.txt")
	if err != nil {
		t.Fatal(err)
	}
	if err := checkSystems(string(page), string(phrases), scratch); err != nil {
		t.Error(err)
	}
}

// The index of topics quotes only commands whose output TestSystemsShowTheirClaims checks.
func TestTopicsQuoteCheckedCommands(t *testing.T) {
	checked := ReadFile(t, "testdata/systems.md")
	commands := commandSpan.FindAllString(ReadFile(t, "../../docs/guide/topics.md"), -1)
	if len(commands) < 40 {
		t.Errorf("found %d commands, want at least 40", len(commands))
	}
	for _, command := range commands {
		if !strings.Contains(checked, command) {
			t.Errorf("docs/guide/topics.md has %s, which needs a row in testdata/systems.md", command)
		}
	}
}

func TestRowsThatShowNothingAreCaught(t *testing.T) {
	const (
		row     = "| held | [1,1,0] is held back. | `fence explain multicast/causal` |\n"
		phrases = "held\n  exit 0\n    [1,1,0] … holds b\n"
		family  = familiesTitle + "`fence explain multicast/fifo`\n\n- total order: `fence run multicast/fifo`\n"
	)
	if err := checkSystems(row+family, phrases, t.TempDir()); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ old, spoiled, want string }{
		{"explain multicast/causal", "run multicast/causal --seed 5", `does not print "[1,1,0] … holds b"`},
		{"[1,1,0] … holds b", "gets b [1,1", "does not print"}, // of a longer number
		{"exit 0", "exit 1", "exit code 0, want 1"},
		{"| held |", "| kept |", "kept: 1 commands, and evidence for 0"},
		{"| held |", "| kept |", "held: has evidence and no row"},
		{"    [1,1,0] … holds b\n", "", "has no phrase"},
		{"run multicast/fifo", "run multicast/fifo --seed 5", "exit code 0, want 1"},
		{"total order:", "total order, FIFO order:", `does not print "FIFO order: Violated"`},
	} {
		spoil := strings.NewReplacer(c.old, c.spoiled).Replace
		err := checkSystems(spoil(row+family), spoil(phrases), t.TempDir())
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %q for %q: got %v, want %q", c.spoiled, c.old, err, c.want)
		}
	}
}

// generated finds a command in the generated part of the page, after the rules that it violates, if there are any.
var generated = regexp.MustCompile("(?m)(?:^- ([^`\n]+): )?`fence ([^`]+)`")

// checkSystems runs the commands of a page. The evidence of generated rows is in the page, that of others in phrases.
func checkSystems(page, phrases, scratch string) error {
	byRow, err := readEvidence(phrases)
	errs := []error{err}
	byHand, families, _ := strings.Cut(page, familiesTitle)
	for line := range strings.Lines(byHand) {
		commands := commandSpan.FindAllStringSubmatch(line, -1)
		if len(commands) == 0 {
			continue
		}
		row, _, _ := strings.Cut(strings.TrimPrefix(line, "| "), " | ")
		wants := byRow[row]
		delete(byRow, row)
		if len(wants) != len(commands) {
			errs = append(errs, fmt.Errorf("%s: %d commands, and evidence for %d", row, len(commands), len(wants)))
			continue
		}
		for i, want := range wants {
			if len(want.phrases) == 0 {
				errs = append(errs, fmt.Errorf("%s: command %d has no phrase", row, i+1))
			}
			errs = append(errs, want.shownBy(commands[i][1], scratch))
		}
	}
	for _, row := range slices.Sorted(maps.Keys(byRow)) {
		errs = append(errs, fmt.Errorf("%s: has evidence and no row", row))
	}
	for _, m := range generated.FindAllStringSubmatch(families, -1) {
		var want evidence // a lesson has its own expectations, and a chart claims nothing
		if m[1] != "" {
			want.code = cli.ExitFound
			for rule := range strings.SplitSeq(m[1], ", ") {
				want.phrases = append(want.phrases, rule+": Violated")
			}
		}
		errs = append(errs, want.shownBy(m[2], scratch))
	}
	return errors.Join(errs...)
}

// readEvidence reads the format that the head of testdata/systems.txt describes.
func readEvidence(text string) (map[string][]evidence, error) {
	byRow, row := map[string][]evidence{}, ""
	for i, line := range strings.Split(text, "\n") {
		var next evidence
		if _, err := fmt.Sscanf(line, "  exit %d", &next.code); err == nil {
			byRow[row] = append(byRow[row], next)
			continue
		}
		switch read := byRow[row]; {
		case line == "" || line[0] == '#':
		case line[0] != ' ':
			row = line
		case len(read) == 0:
			return nil, fmt.Errorf("line %d: a phrase; must come after an exit code", i+1)
		default:
			last := &read[len(read)-1]
			last.phrases = append(last.phrases, strings.TrimSpace(line))
		}
	}
	return byRow, nil
}

// shownBy runs a command line and reports what it does not show. A picture is read by its description.
func (e evidence) shownBy(line, scratch string) error {
	args := inScratch(Words(line), scratch)
	r := Fence(args...)
	output := r.Out + r.Errors
	if i := slices.Index(args, "-o"); i >= 0 && r.Code <= cli.ExitFound {
		described, err := os.ReadFile(args[i+1] + ".txt")
		if err != nil {
			return err
		}
		output += string(described)
	}
	var wrong []string
	if r.Code != e.code {
		wrong = append(wrong, fmt.Sprintf("exit code %d, want %d", r.Code, e.code))
	}
	text := " " + strings.Join(strings.Fields(output), " ") + " "
	for _, phrase := range e.phrases {
		// "refused 0" must not be found in "refused 0.5", nor "1 of 20" in "11 of 20".
		pattern := `[^\d.,]` + strings.ReplaceAll(regexp.QuoteMeta(phrase), " … ", ".{1,60}") + `[.,]?[^\d.,]`
		if !regexp.MustCompile(pattern).MatchString(text) {
			wrong = append(wrong, fmt.Sprintf("does not print %q", phrase))
		}
	}
	if len(wrong) > 0 {
		return fmt.Errorf("fence %s: %s\n%.3000s", line, strings.Join(wrong, "; "), output)
	}
	return nil
}

// commandSpan matches a command in a table's cell.
var commandSpan = regexp.MustCompile("`fence ([^`]+)`")

// inScratch moves the files that the page's commands write, and read again, to a scratch folder.
func inScratch(args []string, scratch string) []string {
	for i, a := range args {
		if a == "run.log" || a == "mine.yaml" || i > 0 && args[i-1] == "-o" {
			args[i] = filepath.Join(scratch, filepath.Base(a))
		}
	}
	return args
}
