package replay

import (
	"strings"
	"testing"

	"fence/fencekit/lease"
)

func TestAnUnknownRuleIsNotSupported(t *testing.T) {
	p := lease.Default()
	err := Supported(lease.Draw(&p, 1), lease.Posture{Name: "odd", Rule: 99})
	if err == nil || !strings.Contains(err.Error(), `"odd": rule = 99: unknown`) {
		t.Errorf("got error %v, want one about the rule", err)
	}
}
