package main

import (
	"slices"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/internal/wording"
)

// mostSaid is how many findings are said one by one.
const mostSaid = 5

// found returns errFound if there are findings. Unless the output has shown them it remarks on them: an exit code
// alone explains nothing. Total counts all findings; the list may hold only the first ones.
func (o *output) found(shown bool, total int, findings []string) error {
	if total == 0 {
		return nil
	}
	if shown {
		return errFound
	}
	if total > mostSaid+1 {
		findings = findings[:mostSaid]
	}
	o.a.remarkEach(findings)
	if more := total - len(findings); more > 0 {
		o.a.remark("and %s more", frame.Grouped(int64(more)))
	}
	return errFound
}

// tells reports whether the reader sees a table with its notes, and not data, a drawing or the name of a file.
func (o *output) tells() bool {
	return !o.isFile() && slices.Contains([]string{"table", "md", "html", "tex"}, o.format)
}

// style returns the wording of verdicts. Formats that programs read, or that embed JSON, keep the released one.
func (o *output) style() wording.Style {
	if slices.Contains([]string{"table", "md", "html"}, o.format) {
		return wording.Plain
	}
	return wording.Released
}

// addStrict adds the flag --strict. Which names the verdict that must be known, as in "the first verdict".
func (a *app) addStrict(cmd *cobra.Command, which string) {
	cmd.Flags().BoolVar(&a.strict, "strict", false,
		"exit with code 3 if there is no finding but "+which+" is Unknown")
}

// decided returns errUnknown if --strict is given and a verdict is Unknown. Call it once nothing is found, since a finding
// comes first. Like found, it gives the reason unless the output has shown it.
func (o *output) decided(shown bool, v audit.Verdict) error {
	if !o.a.strict || v.Outcome != audit.Unknown {
		return nil
	}
	if !shown {
		o.a.remark("%s", v)
	}
	return errUnknown
}
