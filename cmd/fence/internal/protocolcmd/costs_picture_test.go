package protocolcmd_test

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/families"
	"fence/internal/testenv"
	"fence/internal/textutil"
)

// drawnTexts returns the texts that are drawn in a picture of costs, without its caption and description.
func drawnTexts(t *testing.T, args string) string {
	t.Helper()
	var texts []string
	svg := MustRun(t, Words("costs "+args+" --runs 1 --quiet -f svg")...)
	for _, found := range regexp.MustCompile(`<text[^>]*>(.*?)</text>`).FindAllStringSubmatch(svg, -1) {
		texts = append(texts, html.UnescapeString(found[1]))
	}
	return strings.Join(texts, "\n") + "\n"
}

func TestEachChartOfCostsHasItsQuestionAndEveryAlgorithm(t *testing.T) {
	testenv.Slow(t)
	for _, f := range families.All {
		texts, q := drawnTexts(t, f.Name), f.Question
		for _, want := range []string{q.Title, textutil.Capitalize(q.Label), textutil.Capitalize(q.Axis)} {
			if !strings.HasSuffix(q.Title, "?") || !strings.Contains(strings.ReplaceAll(texts, "\n", " "), want) {
				t.Errorf("%s: want the question and %q in\n%s", f.Name, want, texts)
			}
		}
		said := strings.FieldsFunc(texts, func(r rune) bool { return strings.ContainsRune(" ,.:“”\n", r) })
		for _, a := range f.Algorithms {
			if (!a.Twin || q.Twins) && !slices.Contains(said, a.Name) {
				t.Errorf("%s: %s is missing from\n%s", f.Name, a.Name, texts)
			}
		}
	}
}

func TestFlagsReplaceTheQuestionOfAChartOfCosts(t *testing.T) {
	const txn = "txn --algorithms optimistic"
	for _, c := range []struct{ args, want, not string }{
		{"mutex -n 2,3", "\n2(n−1)\n", "; formula"},
		{"mutex -n 2,3", "“bakery” is not drawn, because it has no value for messages per entry", "bakery,"},
		{"mutex -n 2,3", "accesses per entry)", "measured"},
		{"mutex -n 4 --algorithms maekawa --set load=0 --set load=1", "3(quorum−1) at load 0", "?"},
		{"deadlock --algorithms ignore,banker", "(no value beyond ", "formula"},
		{"mutex -n 5 --algorithms ricart-agrawala", "8; formula 2(n−1) = 8", "not run"},
		{"mutex -n 2,3 --algorithms bakery", "Accesses per entry", "?"},
		{"mutex -n 2,3 --measure handover_delay", "in message delays", "?"},
		{"election -n 3,4 --algorithms bully --set first=2", "\nformula\n", "n²−1"},
		{txn + " -n 2,3", "Processes (n)", "contention"},
		{txn + " -n 2", "contention grows?", "Processes"},
		{txn + " --set length=2 --set length=3", "\nOperations per transaction\n", "contention"},
		{txn + " --set contention=0.1", "n = 4 and contention = 0.1", "?"},
		{"deadlock --algorithms central --set victim=lowest --set victim=highest", "central at victim lowest", "?"},
		{"locks --algorithms plain --set pause=1s", "pause = 1s", "45s"},
		{"locks --algorithms plain --measure messages", "n = 3", "pause"},
	} {
		if texts := drawnTexts(t, c.args); !strings.Contains(texts, c.want) || strings.Contains(texts, c.not) {
			t.Errorf("%s: want %q and not %q in\n%s", c.args, c.want, c.not, texts)
		}
	}
}

func TestMoreLinesThanColoursGetAPanelEach(t *testing.T) {
	for family, want := range map[string]bool{"txn": true, "mutex": false} {
		texts := drawnTexts(t, family)
		if got := strings.Contains(texts, "the other algorithms"); got != want {
			t.Errorf("%s: has panels: %t, want %t; its texts are\n%s", family, got, want, texts)
		}
	}
}
