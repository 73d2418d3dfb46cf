package shell_test

import (
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
)

func TestAWrongNumberSaysWhatTheFlagTakes(t *testing.T) {
	for args, want := range map[string]string{
		"-n 3,5":                  `n = "3,5": must be a whole number`,
		"-n 99999999999999999999": `n = "99999999999999999999": out of range`,
		"--seed -1":               `seed = "-1": must be a whole number, 0 or more`,
		"--share half":            `share = "half": must be a number`,
		"--quiet=maybe":           `quiet = "maybe": must be true or false`,
	} {
		root := &cobra.Command{Use: "program", Run: func(*cobra.Command, []string) {}}
		root.Flags().IntP("n", "n", 0, "")
		root.Flags().Uint64("seed", 0, "")
		root.Flags().Float64("share", 0, "")
		root.Flags().Bool("quiet", false, "")
		shell.Prepare(root, strings.Fields(args), io.Discard, io.Discard)
		if err := root.Execute(); err == nil || err.Error() != want {
			t.Errorf("%s: got %v, want %s", args, err, want)
		}
	}
}
