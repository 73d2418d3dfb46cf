package rootcmd

import (
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/internal/input/filename"
)

// This file has the other names that are accepted for flags and algorithms.

// flagSynonyms are groups of flags that mean the same in different commands.
var flagSynonyms = [][]string{{"trials", "runs"}, {"postures", "posture"}, {"n", "processes"},
	{"measure", "heat", "counter"}}

// acceptSynonyms makes a command and its subcommands accept every synonym of a flag that they have.
func acceptSynonyms(cmd *cobra.Command) {
	fs, meant := cmd.Flags(), map[string]string{}
	for _, group := range flagSynonyms {
		own := slices.IndexFunc(group, func(name string) bool { return fs.Lookup(name) != nil })
		for _, name := range group {
			if own >= 0 && fs.Lookup(name) == nil {
				meant[name] = group[own]
			}
		}
	}
	if fs.Lookup("pause-p") != nil && fs.Lookup("pauses") == nil { // as in fence advise
		fs.Func("pauses", "the same as --pause 'file(FILE)'", func(name string) error {
			return fs.Set("pause", filename.AsDist(name))
		})
		fs.Lookup("pauses").Hidden = true
	}
	fs.SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if own, ok := meant[name]; ok {
			name = own
		}
		return pflag.NormalizedName(name)
	})
	for _, sub := range cmd.Commands() {
		acceptSynonyms(sub)
	}
}
