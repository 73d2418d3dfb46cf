package screens

import (
	"strings"
	"testing"

	"fence/fencekit/families"
)

func TestEveryFamilyHasWordsForItsCosts(t *testing.T) {
	for _, f := range families.All {
		if strings.Count(costWordsByFamily[f.Name].answer, "%s") != 1 {
			t.Errorf("add the answer of %s to costWordsByFamily", f.Name)
		}
	}
}
