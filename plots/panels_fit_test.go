package plots

import (
	"strings"
	"testing"

	"fence/fencekit/frame/evidence"
	"fence/internal/textutil"
)

func TestPanelsStateTheCaveatOfAFitOnce(t *testing.T) {
	caveat := textutil.Capitalize(evidence.AssumedFit)
	plain, priced := "A tail. "+caveat+".", "The damage. "+caveat+"; without the fit, the limit is 7."
	for _, captions := range [][]string{{plain, priced}, {priced, priced}, {plain, "No fit.", priced}, {"No fit.", priced}} {
		got := captionOf("", captions, []string{"(a)", "(b)", "(c)"})
		if strings.Count(got, caveat) != 1 || strings.Count(got, "the limit is 7.") != 1 {
			t.Errorf("%q are joined to %q", captions, got)
		}
	}
}
