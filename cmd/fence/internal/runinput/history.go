package runinput

import (
	"errors"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
)

// explainHistory adds the notation of fence history to an error of reading, if the file has no format that Fence reads.
func (in *Input) explainHistory(name string, err error) error {
	switch {
	case in.file == nil || in.Given("map") || in.Given("words"):
		return err
	case in.Is(logfile.Programs):
		return withNotation(errors.New(name + ": this file has programs, but no order in which their operations ran"))
	case errors.Is(err, trace.ErrNotLog) && in.file.HasBars(): // probably a timeline with a mistake
		return err
	case errors.Is(err, trace.ErrNotLog):
		return withNotation(errors.New(name + ": this is neither a history nor a log of transactions"))
	}
	return err
}

// withNotation adds the notation of fence history to an error. Textbooks give transactions as programs, so the example
// translates two.
func withNotation(err error) error {
	return cli.WithHint(err, []string{
		"A history lists operations in the order in which they ran: r1(x) if T1 reads x, w1(x) if it writes x,",
		"c1 if it commits, and a1 if it aborts. In a program, X:=0 is a write, and X:=X+1 is a read and then a write.",
		"So this checks one interleaving of T1: X:=0; X:=X+1 and T2: X:=0; X:=X+2:",
		"  echo 'w1(X) w2(X) r1(X) w1(X) r2(X) w2(X) c1 c2' | fence history -",
		"docs/reference/file-formats.md has the other forms, such as values, locks and logs.",
	})
}
