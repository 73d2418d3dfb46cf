package audit

import (
	_ "embed"
	"strings"
)

// remedyText has paragraphs: a line of counters and rules with commas between them, then what prevents their findings.
//
//go:embed remedies.txt
var remedyText string

// plainRemedyText has the same form. It rewords some remedies, whose released wording stays in JSON.
//
//go:embed remedies_plain.txt
var plainRemedyText string

var remedies, plainRemedies = parseRemedies(remedyText), parseRemedies(plainRemedyText)

func parseRemedies(text string) map[string]string {
	all := map[string]string{}
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		names, remedy, _ := strings.Cut(paragraph, "\n")
		for name := range strings.SplitSeq(names, ", ") {
			all[name] = strings.Join(strings.Fields(remedy), " ")
		}
	}
	return all
}

// Remedy returns the guard that prevents the findings of a counter or a rule, or "". It is the textbook's advice. Only for the
// writes under leases is the effect computed: see [Guard].
func Remedy(counter string) string { return remedies[counter] }

// remedy is [Remedy] in the wording that the log asks for.
func (s *Story) remedy(counter string) string {
	if text, ok := plainRemedies[counter]; ok && isPlain(s.log) {
		return text
	}
	return Remedy(counter)
}
