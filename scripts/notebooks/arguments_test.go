//go:build notebook

package notebooks

import "testing"

func TestArgumentsArriveAsTyped(t *testing.T) {
	t.Parallel()
	const show = "\nshow()"
	startSession(t).run([]cellCase{
		{code: "func show() { fmt.Printf(`%q`, os.Args[1:]) }\n" + `%args a "b c" "" $HOME 'd' "e\"f"` + show,
			shows: `["a" "b c" "" "$HOME" "'d'" "e\"f"]`},
		{code: `%args Zürich "東 京" a\d "\d+\\" $HOME ""` + show,
			shows: `["Zürich" "東 京" "a\\d" "\\d+\\" "$HOME" ""]`},
		{code: "show()", shows: "[]"},
		{code: "%% à" + show, shows: `["à"]`},
		{code: "func again() { show() }\n%exec again é", shows: `["é"]`},
		{code: "func TestZürich1(*testing.T) {}\nfunc TestBern1(*testing.T) {}\n" +
			`%test -test.v -test.run "Zürich\d"`, shows: "PASS: TestZürich1", not: "Bern"},
		{code: "var city = flag.String(`city`, ``, ``)\n%args --city=Genève\n*city", shows: "Genève"},
	}...)
}
