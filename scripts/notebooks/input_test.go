//go:build notebook

package notebooks

import "testing"

// The test's client answers every prompt with 42.
func TestACellNeverWaitsSilentlyForInput(t *testing.T) {
	t.Parallel()
	const note = "Standard input is empty"
	s := startSession(t)
	s.run([]cellCase{
		{code: "func ask() (n int) {\n\tgonbui.RequestInput(\"n?\", false)\n\tfmt.Scan(&n)\n\treturn n\n}\nask() + 1",
			shows: "43", not: note},
		{code: "var n int\nfmt.Scan(&n)", fails: true, shows: note},
		{code: "%%\ntext, err := io.ReadAll(os.Stdin)\nfmt.Println(len(text), err)", shows: "0 <nil>"},
		{code: "!read x", shows: note},
		{code: "%with_inputs\n!read x; echo got $x", shows: "got 42", not: note},
	}...)
	for _, code := range []string{"ask()", "%with_inputs\n!read x"} {
		s.ask(false, "execute_request", map[string]any{"code": code, "silent": false, "allow_stdin": false})
	}
}
