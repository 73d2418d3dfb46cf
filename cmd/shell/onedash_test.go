package shell

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

func TestLongNameAfterOneDash(t *testing.T) {
	flags := pflag.NewFlagSet("test", pflag.ContinueOnError)
	flags.StringP("output", "o", "", "")
	flags.Int("seed", 1, "")
	flags.Bool("all", false, "")
	for args, want := range map[string]string{
		"-seed 3":              "seed",
		"file -output=x.csv":   "output",
		"--all -seed=3":        "seed",
		"--seed=3 -o=x -all":   "all",
		"--seed 3 -o x --all":  "",
		"-ox.csv -oseed -z - ": "",
		"-o -seed":             "",
		"--output -seed":       "",
		"-- -seed":             "",
	} {
		if got := longNameAfterOneDash(flags, strings.Fields(args)); got != want {
			t.Errorf("%s: got %q, want %q", args, got, want)
		}
	}
}
