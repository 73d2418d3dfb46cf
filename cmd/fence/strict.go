package main

import (
	"errors"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
)

// errUnknown ends a command that found nothing, and was asked not to pass what it could not decide.
var errUnknown = errors.New("a verdict is unknown")

// addStrict adds the flag --strict. Which names the verdict that must be known, as in "the first verdict".
func (a *app) addStrict(cmd *cobra.Command, which string) {
	cmd.Flags().BoolVar(&a.strict, "strict", false, "exit with 3 if nothing is found but "+which+" is Unknown")
}

// decided returns errUnknown if --strict is given and a verdict is Unknown. Call it once nothing is found, since a finding
// comes first. Like found, it gives the reason unless the output has shown it.
func (o *output) decided(shown bool, v audit.Verdict) error {
	if !o.a.strict || v.Outcome != audit.Unknown {
		return nil
	}
	if !shown {
		o.remark("%s", v)
	}
	return errUnknown
}
