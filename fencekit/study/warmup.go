package study

import (
	"fence/fencekit/frame/evidence"
	"fence/internal/sliceutil"
)

// The automatic warm-up follows from the parameters of each row, so the notes of a row record it, and not its origin.

func (o origin) isOfLeaseModel() bool { return o.text("params") != "" }

// warmUps returns the warm-up of each row. It is "" if the row pools several, or is not from the lease model.
func (t Table) warmUps() []string {
	values := make([]string, t.f.Rows())
	for _, sweep := range sliceutil.Where(t.origins(), origin.isOfLeaseModel) {
		for row, isOwn := range t.isFrom(sweep) {
			if isOwn {
				values[row] = "0s"
			}
		}
	}
	for row, own := range evidence.WarmUpsByRow(t.f) {
		if len(own) == 1 {
			values[row] = own[0].String()
		} else if len(own) > 1 {
			values[row] = ""
		}
	}
	return values
}
