//go:build notebook

package notebooks

import (
	"fmt"
	"strings"
	"testing"
)

func TestACaveatAppearsOnce(t *testing.T) {
	t.Parallel()
	const (
		sweep  = `study.Sweep("lease=2s,5s", "margin=0s,1s", "postures=check", "trials=20")`
		figure = sweep + `.Plot("margin", "abort_pct").By("lease")`
	)
	s := startSession(t)
	for _, c := range []struct {
		code           string
		stderr, output int
	}{
		{"t := " + sweep, 1, 0},
		{`t.Plot("margin", "abort_pct").By("lease")`, 0, 1},
		{`t.Where("lease", "5s").Plot("margin", "abort_pct")`, 0, 0},
		{figure + `.Save("f.png")`, 0, 1},
		{"nb.Tweak(func(nb.Values) []any { return []any{" + figure + "} }, nb.CheckBox(\"x\", false))", 0, 1},
		{"nb.Tweak(func(nb.Values) []any { return []any{" + sweep + ".Frame().Rows()} })", 0, 1},
		{"u := " + sweep + "\nnb.Tweak(func(nb.Values) []any { return []any{1} })", 1, 0},
	} {
		stderr, output := 0, 0
		for _, m := range s.ask(false, "execute_request", map[string]any{"code": c.code, "silent": false}).Published {
			data, _ := m.Content["data"].(map[string]any)
			stderr += strings.Count(fmt.Sprint(m.Content["text"]), "can overrun")
			output += strings.Count(fmt.Sprint(data["text/html"]), "can overrun")
		}
		if stderr != c.stderr || output != c.output {
			t.Errorf("%s\nhas the caveat %d times on standard error and %d times in HTML", c.code, stderr, output)
		}
	}
}
