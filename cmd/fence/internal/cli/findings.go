package cli

import (
	"slices"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/internal/wording"
)

// MaxListed is the number of findings or rows that a short list shows.
const MaxListed = 5

// Found returns ErrFound if there are findings. Unless the output has shown them it remarks on them: an exit code
// alone explains nothing. Total counts all findings; the list may hold only the first ones.
func (o *Output) Found(shown bool, total int, findings []string) error {
	if total == 0 {
		return nil
	}
	if shown {
		return ErrFound
	}
	if total > MaxListed+1 {
		findings = findings[:MaxListed]
	}
	o.App.RemarkEach(findings)
	if more := total - len(findings); more > 0 {
		o.App.Remark("and %s more", frame.Grouped(int64(more)))
	}
	return ErrFound
}

// ShowsNotes reports whether the reader sees a table with its notes, and not data, a drawing or the name of a file.
func (o *Output) ShowsNotes() bool {
	return !o.IsFile() && slices.Contains([]string{"table", "md", "html", "tex"}, o.format)
}

// Style returns the wording of verdicts. Formats that programs read, or that embed JSON, keep the released one.
func (o *Output) Style() wording.Style {
	if slices.Contains([]string{"table", "md", "html"}, o.format) {
		return wording.Plain
	}
	return wording.Released
}

// AddStrict adds the flag --strict. Which names the verdict that must be known, as in "the first verdict".
func (a *App) AddStrict(cmd *cobra.Command, which string) {
	cmd.Flags().BoolVar(&a.strict, "strict", false,
		"exit with code 3 if there is no finding but "+which+" is Unknown")
}

// CheckStrict returns the error for exit code 3 if --strict is given and the verdict is Unknown. Call it only if there
// are no findings. It prints the verdict unless the output has shown it.
func (o *Output) CheckStrict(shown bool, v audit.Verdict) error {
	if !o.App.strict || v.Outcome != audit.Unknown {
		return nil
	}
	if !shown {
		o.App.Remark("%s", v)
	}
	return errUnknown
}
