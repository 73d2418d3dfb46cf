package leasecmd

import (
	"errors"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cmdline"
)

// per is the flag that says by what a picture counts.
type per struct {
	unit  string
	given bool
}

// perWhat are the units besides a trial.
var perWhat = map[string]string{"hour": "per hour", "million": "per million sent"}

func (p *per) String() string { return p.unit }

func (p *per) Type() string { return "word" }

func (p *per) Set(s string) error {
	p.unit, p.given = s, true
	if s != "trial" && perWhat[s] == "" {
		return errors.New("must be trial, hour or million")
	}
	return nil
}

func (p *per) add(cmd *cobra.Command) {
	p.unit = "trial"
	cmd.Flags().Var(p, "per",
		"pictures: count unlocked and destroyed writes per trial, per hour, or per million writes sent")
	cmdline.Complete(cmd, "per", "trial", "hour", "million")
}
