package evidence

import (
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// DescribeSamples returns the clause of a caption for the texts of some [Sample] notes, or "" if there are none.
func DescribeSamples(samples []string) string {
	if len(samples) == 0 {
		return ""
	}
	return "intervals include the sampling error of " + textutil.Few(sliceutil.Distinct(samples), 3, "and")
}
