package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"fence/internal/display"
	"fence/internal/sliceutil"
)

func TestFullHelpDescribesEveryFlagIn80Columns(t *testing.T) {
	eachCommand(newRoot(new(app)), func(c *cobra.Command) {
		if strings.Contains(c.CommandPath(), "completion") {
			return
		}
		out := fine(t, append(strings.Fields(c.CommandPath())[1:], "-h", "--all")...)
		for _, f := range visibleFlags(c) {
			if !regexp.MustCompile(`(?m)^  (-., )?` + flagName(f) + " ").MatchString(out) {
				t.Errorf("%s: %s is not described", c.CommandPath(), flagName(f))
			}
		}
		if widest := slices.Max(sliceutil.Map(strings.Split(out, "\n"), display.Width)); widest > 80 {
			t.Errorf("%s: a line has %d columns", c.CommandPath(), widest)
		}
	})
}

func TestShortHelpFitsAndNamesEverything(t *testing.T) {
	t.Setenv("NO_COLOR", "1")
	p := openPTY(t)
	eachCommand(newRoot(new(app)), func(c *cobra.Command) {
		if strings.Contains(c.CommandPath(), "completion") {
			return
		}
		out, _ := p.screen(append(strings.Fields(c.CommandPath())[1:], "-h")...)
		named := strings.Fields(out)
		want := []string{}
		for _, sub := range c.Commands() {
			if !sub.Hidden {
				want = append(want, sub.Name())
			}
		}
		for _, name := range flagNames(c.Flags()) {
			if f := c.Flags().Lookup(name); !f.Hidden && c.HasParent() {
				want = append(want, flagName(f))
			}
		}
		for _, word := range want {
			if !slices.Contains(named, word) {
				t.Errorf("the help of %s lacks %s:\n%s", c.CommandPath(), word, out)
			}
		}
	})
	for name, args := range map[string][]string{"help": nil, "compare-help": {"compare", "-h"}} {
		out, _ := p.screen(args...)
		golden(t, here(t), "screen-"+name+".txt", out)
	}
}
