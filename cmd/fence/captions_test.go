package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/golden"
)

var (
	latexCaption = regexp.MustCompile(`(?s)\\caption\{(.*?)\}\s*\\label`)
	svgCaption   = regexp.MustCompile(`key="Caption">([^<]*)<`)
	svgText      = regexp.MustCompile(`(?s)<text.*?</text>`)
	// internalValue matches a column's name, a computed duration, the limit of faults, and the record of the origin.
	internalValue = regexp.MustCompile(`\w\\?_\w|\d\.\d{6}|1000000|NaN|seeds? \d|fence \d`)
	warningStart  = regexp.MustCompile(`warning: \w([\w ]+)`)
)

// savedCaption returns the caption of a command's picture or LaTeX table, and its part before the caveats.
func savedCaption(t *testing.T, line, form string) (caption, beforeCaveats string) {
	t.Helper()
	name := filepath.Join(t.TempDir(), "result."+form)
	result := Fence(append(Words(line), "-o", name)...)
	pattern := svgCaption
	if form == "tex" {
		pattern = latexCaption
	}
	match := pattern.FindStringSubmatch(ReadFile(t, name))
	if match == nil {
		t.Fatalf("fence %s: the %s file has no caption", line, form)
	}
	caption = Unwrapped(match[1])
	// The caveats of advise are its risks, which follow its answer and are not printed as warnings.
	beforeCaveats, _, _ = strings.Cut(caption, "With your settings, if ReleaseOnCancel")
	for _, warning := range warningStart.FindAllStringSubmatch(result.Errors, -1) {
		beforeCaveats, _, _ = strings.Cut(beforeCaveats, warning[1])
	}
	return caption, beforeCaveats
}

func TestCaptionsOfCommandsSuitAPaper(t *testing.T) {
	const mostWords, grid = 70, "grid --trials 20 --vary margin=0s,1s "
	var all strings.Builder
	for _, c := range []struct{ line, forms string }{
		{"compare --trials 20", "svg tex"},
		{"sources --trials 20", "svg tex"},
		{"failover --trials 20", "svg tex"},
		{"drift --trials 20", "svg tex"},
		{"control --trials 5", "tex"},
		{"trials --trials 20", "svg tex"},
		{"trials --trials 20 --counter both_held_ms", "svg"},
		{"trials --trials 20 --counter both_held_ms --ecdf", "svg"},
		{"margin --trials 100", "svg tex"},
		{"margin --trials 100 --pareto", "svg"},
		{"margin --trials 200 --sampling rare --margins 0s,1s", "svg tex"},
		{grid, "svg tex"},
		{grid + "--vary clients=2,3", "svg"},
		{grid + "--vary clients=2,3 --postures check", "svg"},
		{"costs mutex -n 2,3 --runs 2", "svg tex"},
		{"costs locks --algorithms etcd,kubernetes --runs 2", "svg tex"},
		{"costs locks --algorithms etcd --runs 2 --rows 1s --set lead=6s --set 'fault=at 3s crash leader'", "svg tex"},
		{"advise --outages 45s", "svg tex"},
		{"time offsets clocksync/ntp -n 1", "svg"},
		{"time wedge clocksync/ntp -n 1", "svg"},
		{"graph termination/dijkstra-scholten", "svg"},
		{"gps", "svg"},
	} {
		for form := range strings.FieldsSeq(c.forms) {
			caption, beforeCaveats := savedCaption(t, c.line, form)
			if n := len(strings.Fields(beforeCaveats)); n > mostWords {
				t.Errorf("fence %s: the caption has %d words, want at most %d: %s", c.line, n, mostWords, caption)
			}
			if value := internalValue.FindString(beforeCaveats); value != "" {
				t.Errorf("fence %s: the caption has the internal value %q: %s", c.line, value, caption)
			}
			fmt.Fprintf(&all, "%s (%s)\n\t%s\n", c.line, form, caption)
		}
	}
	golden.Check(t, "testdata/captions.txt", all.String())
}

func TestAPictureWithoutATitleHasOnlyCaveatsBelowIt(t *testing.T) {
	drawn := func(args ...string) string {
		svg := MustRun(t, append([]string{"compare", "--trials", "20", "--work", "4s", "-f", "svg"}, args...)...)
		return strings.Join(svgText.FindAllString(svg, -1), " ")
	}
	Mentions(t, drawn(), "20 trials", "overrun")
	for _, theme := range []string{"paper", "screen"} {
		if got := drawn("--title", "", "--theme", theme); strings.Contains(got, "20 trials") ||
			!strings.Contains(got, "overrun") {
			t.Errorf("theme %s: want the caveat, and not the trials, in %s", theme, got)
		}
	}
}
