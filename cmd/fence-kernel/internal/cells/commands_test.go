package cells

import (
	"encoding/hex"
	"regexp"
	"strings"
	"testing"
)

// In the wanted code, braces enclose a delegated command, and < stands for an empty input.
func TestDelegatedCommands(t *testing.T) {
	call := regexp.MustCompile(`(?:!exec )?` + CommandProgram + ` ([0-9a-f]+)( <)?(?:/dev/null)?`)
	for _, c := range []struct {
		code, want        string
		canPrompt, warned bool
	}{
		{"!read x", "{!read x} <", true, true},
		{"!*cat\n//gonb:!ls | while read f; do :; done", "{!*cat} <\n{!ls | while read f; do :; done} <", true, false},
		{"%with_inputs\n!read x\n!echo; read y", "\n%with_inputs\n{!read x}\n{!echo; read y} <", true, true},
		{"%with_password\n%env A é\n!read x", "\n{%env A é}\n%with_password\n{!read x}", true, false},
		{"%with_inputs\n!read x", "\n{!read x} <", false, true},
		{"% cd a\n! *ls \\\n b\n% \n%ls", "{%cd a}\n{!*ls   b} <\n\n{%}\n%ls", true, false},
		{"%%bash\n!true", "%%script {%%bash}\n!true", true, false},
		{"const s = `\n!rm x\n`", "const s = `\n !rm x\n`", true, false},
	} {
		translation := new(History).Translate(c.code, 1)
		translation.DelegateCommands(c.canPrompt)
		got := call.ReplaceAllStringFunc(translation.Code, func(text string) string {
			m := call.FindStringSubmatch(text)
			command, _ := hex.DecodeString(m[1])
			return "{" + string(command) + "}" + m[2]
		})
		if got != c.want || (translation.Output != "") != c.warned {
			t.Errorf("%q: got %q with the output %q, want %q", c.code, got, translation.Output, c.want)
		}
	}
}

func TestOnlyArgumentsThatGoNBWouldGarbleAreEncoded(t *testing.T) {
	encoded := func(text string) string { return EncodedArguments + " " + hex.EncodeToString([]byte(text)) }
	for code, want := range map[string]string{
		`%args a "b c" $d`:     `%args a "b c" $d`,
		"%args Zürich \\\n b":  "%args " + encoded("Zürich   b") + "\n",
		`%test -test.run "\d"`: "%test " + encoded(`-test.run "\d"`),
		"//gonb:%% é":          "%% " + encoded("é"),
		"%main é":              "%main " + encoded("é"),
		"%exec grüß é":         "%exec grüß " + encoded("é"),
		"%exec grüß":           "%exec grüß",
		"%wasm\n%args Zürich":  "%wasm\n%args Zürich",
	} {
		translation := new(History).Translate(code, 1)
		translation.DelegateCommands(true)
		if translation.Code != want || translation.Plan.EncodesArguments != strings.Contains(want, EncodedArguments) {
			t.Errorf("%q: got %q and %t, want %q", code, translation.Code, translation.Plan.EncodesArguments, want)
		}
	}
}
