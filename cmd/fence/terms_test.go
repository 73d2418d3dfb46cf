package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/fencekit/families"
	"fence/internal/label"
)

// retiredTerms has only phrases with a single meaning. "Run", "node" and "overlap", for example, are often right.
var retiredTerms = []struct{ pattern, use string }{
	{`late writes?`, "unlocked write"},
	{`live lease`, "valid lease"},
	{`the resource`, "the store"},
	{`writes? (held back|thrown away)|good writes? lost`, "abort"},
	{`clock check`, "expiry check"},
	{`knobs?`, "parameter"},
	{`published (parameters|claims?)`, "default parameters, or claims derived from the essay"},
	{`twins?`, "broken on purpose"},
	{`promised rules?`, "guaranteed rule"},
	{`does not keep:`, "violates"},
	{`(lamport|vector|hybrid|time) stamps?`, "timestamp"},
	{`strangers released`, "releases of another's lock"},
	{`within promise`, "under a valid lease"},
	{`no election circles|runs to its end:|type (wish|told)`, "the label from package label"},
}

var codeSpan = regexp.MustCompile("(?s)```(go|sh|yaml).*?```|```|`[^`]*`")

// retiredIn returns the retired terms that a text has outside code, each with its replacement.
func retiredIn(text string) (found []string) {
	text = strings.ToLower(Unwrapped(codeSpan.ReplaceAllString(text, "_")))
	for _, term := range retiredTerms {
		if match := regexp.MustCompile(`\b(` + term.pattern + `)(\W|$)`).FindStringSubmatch(text); match != nil {
			found = append(found, match[1]+" → "+term.use)
		}
	}
	return found
}

func TestRetiredIn(t *testing.T) {
	for text, want := range map[string]int{
		"A Late\nwrite and two knobs":       2,
		"the column `twin`, a plate writer": 0,
		"```go\nvar knob int\n```\n":        0,
		"```text\na late write\n```\nknob":  2,
	} {
		if got := retiredIn(text); len(got) != want {
			t.Errorf("%q: got %q, want %d terms", text, got, want)
		}
	}
}

func TestRetiredTerms(t *testing.T) {
	texts := map[string]string{}
	pages := []string{"README.md", "docs/*.md", "docs/*/*.md", "docs/figures/*.txt", "data/*.md", "data/*/README.md"}
	for _, page := range readPages(t, Checkout, pages...) {
		texts[page.name] = page.text
	}
	texts["testdata/systems.md"] = ReadFile(t, "testdata/systems.md")
	for _, path := range transcripts() {
		texts[path] = strings.ReplaceAll(ReadFile(t, path), "\n|", "\n")
	}
	EachCommand(rootcmd.NewRoot(new(cli.App)), func(c *cobra.Command) {
		help := append(strings.Fields(c.CommandPath())[1:], "-h")
		texts[c.CommandPath()+" -h"] = MustRun(t, help...)
	})
	texts["fence columns"] = MustRun(t, "columns")
	for name, text := range texts {
		if found := retiredIn(text); found != nil {
			t.Errorf("%s has retired terms: %q", name, found)
		}
	}
}

func TestAlgorithmsAreListedByTheirTextbookNames(t *testing.T) {
	nameFirst := regexp.MustCompile(`^[^:;(]{3,70}: \S`)
	citationFirst := regexp.MustCompile(`^[A-Z]\. `)
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			if !nameFirst.MatchString(a.Source) || citationFirst.MatchString(a.Source) {
				t.Errorf("%s/%s: got %q, want the form Name: what it does (citation)", f.Name, a.Name, a.Source)
			}
		}
	}
}

func TestGlossaryListsTheLabelsOfRules(t *testing.T) {
	glossary := ReadFile(t, "../../docs/reference/glossary.md")
	for _, f := range families.All {
		for _, r := range f.Rules {
			if shown := label.Rule(r.Name); shown != r.Name {
				Mentions(t, glossary, "| `"+r.Name+"` | "+shown+" |")
			}
		}
	}
}
