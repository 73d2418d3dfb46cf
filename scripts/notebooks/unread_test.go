//go:build notebook

package notebooks

import (
	"strings"
	"testing"
)

// Package cells tests which errors count as unread.
func TestAnUnreadErrorFailsItsCellAtTheEnd(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	for range 2 { // the second time, the variables exist
		s.wantFailures("lease, err := time.ParseDuration(`3 s`)\nkept := 7",
			[]string{"line 1: ", "time.ParseDuration", `"3 s"`})
	}
	s.run([]cellCase{
		{code: "fmt.Println(lease, kept, err)", shows: "0s 7 time: unknown unit", not: "line 1"},
		{code: "strconv.Atoi(`w`)", fails: true, shows: `parsing "w"`, not: "returned an error"},
		{code: "lease, err = time.ParseDuration(`3s`)\nlease", shows: "3s"},
		{code: "var ErrStale = errors.New(`stale`)\nn, _ := strconv.Atoi(`x`)\nn, err = strconv.Atoi(`y`)\nerr",
			shows: `parsing "y"`},
		{code: "var last error\nreport := func() { fmt.Println(last) }"},
		{code: "n, last = strconv.Atoi(`z`)\nreport()", shows: `parsing "z"`},
	}...)
	s.wantFailures(`for _, text := range []string{"1", "a", "b"} { n, err = strconv.Atoi(text) }
		if n, err = strconv.Atoi("c"); n > 0 {}
		var m, other = strconv.Atoi("d")
		n, err = strconv.Atoi("2")
		nb.Check(err)`,
		[]string{"line 1: ", `"a"`}, []string{"line 2: ", `"c"`}, []string{"line 3: ", `"d"`})
	s.wantFailures("%%\nlocal, err := strconv.Atoi(`e`)", []string{"line 2: ", `"e"`})
	once := s.ask(false, "execute_request", map[string]any{"code": "n, err = strconv.Atoi(`f`)\nstrconv.Atoi(`g`)\nn"})
	if strings.Count(once.Text, `"f"`) != 1 || strings.Count(once.Text, `"g"`) != 1 {
		t.Errorf("each error must be shown once, but the cell shows %q", once.Text)
	}
	s.run([]cellCase{ // these need no build
		{code: "\nf, err := frame.ReadFile(`missing.csv`)", fails: true, shows: "line 2: frame.ReadFile"},
		{code: "f, err = frame.ReadFile(`other.csv`)", fails: true, shows: "line 1: frame.ReadFile"},
		{code: "f, err = frame.ReadFile(`third.csv`)\nnb.Show(err)", shows: "third.csv"},
	}...)
}
