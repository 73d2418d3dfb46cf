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

// wantFailures checks that a cell runs to its end, and then fails with one line for each list of parts.
func (s *session) wantFailures(code string, want ...[]string) {
	s.t.Helper()
	a := s.ask(false, "execute_request", map[string]any{"code": code + "\nfmt.Println(`the end`)"})
	value, _ := a.Content["evalue"].(string)
	got := strings.Split(value, "\n")
	if a.Content["status"] != "error" || len(got) != len(want) || !strings.Contains(a.Text, "the end") {
		s.t.Fatalf("%s\nends with %v and shows %q, want %q", code, a.Content, a.Text, want)
	}
	for i, parts := range want {
		if slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(got[i], part) }) {
			s.t.Errorf("%s\nfails with %q, want %q", code, got[i], parts)
		}
	}
}

func TestADroppedErrorFailsItsCellAtTheEnd(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run(cellCase{code: "t := study.Sweep(`postures=check`, `trials=5`)\n" +
		"func fail(n int) (int, error) { return n, fmt.Errorf(`number %d`, n) }\n" +
		"func careless() {\n\tfail(1)\n}"})
	s.wantFailures("t.Frame().WriteFile(`out.xlsx`)\nt.Frame().\n\tWriteFile(`out.csv`)\nt.Len()",
		[]string{"line 1: ", "out.xlsx"})
	s.wantFailures(`for i := range 3 { fail(i + 2); careless() }
		_, _ = fail(5)
		defer fail(6)
		if fail(7); true { fmt.Fprint((*os.File)(nil), "x") }
		os.Mkdir("d", 0o777); os.Mkdir("d", 0o777); os.Remove("missing")
		os.Mkdir("out.csv", 0o777)
		later := func() { strconv.Atoi("x") }`,
		[]string{"line 1: ", "number 2"}, []string{"cell [1], line 4: ", "number 1"}, []string{"line 4: ", "number 7"},
		[]string{"line 6: ", "out.csv"})
	s.wantFailures("%%\nlater()\nfail(8)", []string{"cell [3], line 7: ", "Atoi"}, []string{"line 3: ", "number 8"})
	s.wantFailures("func typedNil() error { var e *os.PathError; return e }\ntypedNil()", []string{"line 2: "})
	s.run([]cellCase{
		{code: "func handle(any) error { return nil }\n" +
			"func safe() { defer func() { if handle(recover()); true {} }(); panic(1) }\nsafe()"},
		{code: "fail(9)\n6 * 7", fails: true, shows: "42"},
		{code: "fail(9)\nos.Exit(0)", fails: true, shows: "number 9"},
		{code: "t.Len()\nt.Select(`abrt`).Len()", fails: true, shows: "line 2: t.Select"},
	}...)
}
