//go:build notebook

package notebooks

import (
	"slices"
	"strings"
	"testing"
)

// warningsOf runs a cell that must not fail, and returns the lines of its standard error.
func (s *session) warningsOf(code string) []string {
	s.t.Helper()
	a := s.ask(false, "execute_request", map[string]any{"code": code})
	if a.Content["status"] != "ok" {
		s.t.Errorf("%s\nfails with %s", code, a.Text)
	}
	text := ""
	for _, m := range a.Published {
		if m.Kind == "stream" && m.Content["name"] == "stderr" {
			text += m.Content["text"].(string)
		}
	}
	return slices.Collect(strings.Lines(text))
}

// wantWarnings checks that a cell has one warning for each list of parts.
func (s *session) wantWarnings(code string, want ...[]string) {
	s.t.Helper()
	got := s.warningsOf(code)
	if len(got) != len(want) {
		s.t.Fatalf("%s\nhas the warnings %q, want %q", code, got, want)
	}
	for i, parts := range want {
		if slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(got[i], part) }) {
			s.t.Errorf("%s\nhas the warning %q, want %q", code, got[i], parts)
		}
	}
}

func TestADroppedErrorGetsOneWarning(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.wantWarnings("t := study.Sweep(`postures=check`, `trials=5`)\n" +
		"func fail(n int) (int, error) { return n, fmt.Errorf(`number %d`, n) }\n" +
		"func careless() {\n\tfail(1)\n}")
	s.wantWarnings("t.Frame().WriteFile(`out.xlsx`)\nt.Frame().\n\tWriteFile(`out.csv`)\nt.Len()",
		[]string{"line 1: ", "out.xlsx"})
	s.wantWarnings(`for i := range 3 { fail(i + 2); careless() }
		_, _ = fail(5)
		defer fail(6)
		if fail(7); true { fmt.Fprint((*os.File)(nil), "x") }
		os.Mkdir("d", 0o777); os.Mkdir("d", 0o777); os.Remove("missing")
		os.Mkdir("out.csv", 0o777)
		later := func() { strconv.Atoi("x") }
		"done"`,
		[]string{"line 1: ", "number 2"}, []string{"cell [1], line 4: ", "number 1"}, []string{"line 4: ", "number 7"},
		[]string{"line 6: ", "out.csv"})
	s.wantWarnings("%%\nlater()\nfail(8)", []string{"cell [3], line 7: ", "Atoi"}, []string{"line 3: ", "number 8"})
	s.wantWarnings("func typedNil() error { var e *os.PathError; return e }\ntypedNil()\n1", []string{"line 2: "})
	s.wantWarnings("func handle(any) error { return nil }\n" +
		"func safe() { defer func() { if handle(recover()); true {} }(); panic(1) }\nsafe()")
}

func TestTheLatestCommandSetsTheFolderAndTheEnvironment(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	const show = "dir, _ := os.Getwd()\nfilepath.Base(dir) + ` ` + os.Getenv(`LEASE`) + ` ` + os.Getenv(`MARGIN`)"
	setup := "%cd " + s.dir + "/first\n%env LEASE=3s\n%env MARGIN 1s"
	s.wantWarnings("!mkdir first second\n" + setup)
	s.wantWarnings("os.Chdir(`../second`); os.Setenv(`LEASE`, `9s`); os.Unsetenv(`MARGIN`)")
	s.run(cellCase{code: "%cd missing", fails: true}, cellCase{code: show, shows: "second 9s", not: "1s"})
	s.wantWarnings("!echo $LEASE\n!ls", []string{"second", "$LEASE"})
	s.wantWarnings("%%bash\necho ${MARGIN}", []string{"second", "$MARGIN"})
	s.wantWarnings("!*ls")
	s.run(cellCase{code: "!basename $PWD; echo $LEASE", shows: "first\n3s"})
	s.wantWarnings(setup + "\n!echo $LEASE")
	s.run(cellCase{code: show, shows: "first 3s 1s"})
}
