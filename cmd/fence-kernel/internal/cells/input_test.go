package cells

import (
	"strings"
	"testing"
)

// In each cell, ^ marks a shell command whose input must be emptied.
func TestShellCommandsWithoutAPromptGetNoInput(t *testing.T) {
	for _, c := range []struct {
		marked            string
		canPrompt, warned bool
	}{
		{"!^read x", true, true},
		{"!*^cat\n//gonb:!^ls | while read f; do :; done", true, false},
		{"%with_inputs\n!read x\n!^echo; read y", true, true},
		{"%with_password\n%env A b\n!read x", true, false},
		{"%with_inputs\n!^read x", false, true},
		{"% with_inputs\n!read x\n! *^ls", true, false},
		{"%%bash\n!true", true, false},
		{"const s = `\n!read x\n`", true, false},
	} {
		got := new(History).Translate(strings.ReplaceAll(c.marked, "^", ""), 1)
		got.LimitInput(c.canPrompt)
		if want := strings.ReplaceAll(c.marked, "^", "exec </dev/null; "); got.Code != want {
			t.Errorf("got %q, want %q", got.Code, want)
		}
		if (got.Output != "") != c.warned {
			t.Errorf("%q: got the output %q", c.marked, got.Output)
		}
	}
}
