package notebooks

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestEssayChecksFindEachFault(t *testing.T) {
	of := func(cells ...Cell) *Notebook { return &Notebook{Cells: cells} }
	text := func(source string) *Notebook { return of(Cell{Type: "markdown", Source: source}) }
	code := func(source string, outputs ...Output) Cell {
		return Cell{Type: "code", Source: source, Outputs: outputs}
	}
	table := func(head string) Output {
		return Output{Data: map[string]string{htmlText: "<thead>" + head + "</thead><td>a_b</td>"}}
	}
	long := func(source string, exceptions ...string) []string {
		return checkLongCells(of(code(source)), "n", exceptions)
	}
	model := Cell{Type: "code", Source: "func f() {}", Metadata: map[string]any{"tags": []any{"model"}}}
	sources := fstest.MapFS{"a.go": {Data: []byte("\tx :=  1\n\ty := 2\n\treturn x\n")}}
	quote := func(path, lines string) []string {
		return checkExcerpts(text("<!--source "+path+"-->\n```go\n"+lines+"\n```"), sources)
	}
	order := readingOrder(text("Start with [b](b.ipynb).\n\n| [a](a.ipynb) | A? |\n| [b](b.ipynb) | B? |"))
	const home, next = "[Contents](00-contents.ipynb)", "[Next](b.ipynb)"
	for name, c := range map[string]struct {
		found []string
		want  string // a part of the only finding; "" for none
	}{
		"question":       {checkTitle(text("# It fails. Why?\n\nText.")), ""},
		"statement":      {checkTitle(text("# Clocks\n\nWhy?")), "question"},
		"three lines":    {long("a\nb\nc\n"), ""},
		"four lines":     {long("a\nb\nc\nd"), "\nn: a"},
		"%%":             {long("%%\na"), "\nn: %%"},
		"function":       {long("func f() {}"), "\nn: func f"},
		"closure":        {long("f := func() {}"), "\nn: f :="},
		"callback":       {long("g(func() {})"), ""},
		"listed":         {long("a\nb\nc\nd", "a"), ""},
		"model":          {checkLongCells(of(model), "n", nil), ""},
		"stale":          {long("a", "a"), "remove"},
		"listed twice":   {long("a\nb\nc\nd", "a", "a"), "remove"},
		"no code":        {checkCells(text("a")), "no cell"},
		"no result":      {checkCells(of(code("a := 1"), code("a", table("")))), ""},
		"two results":    {checkCells(of(code("a", table(""), table("")))), "2 results"},
		"controls":       {checkCells(of(code("picker.Vary(r)", table(""), table("")))), ""},
		"unexplained":    {checkCells(of(code("a", table("")), code("b"))), "explains"},
		"two Musts":      {checkCells(of(code(`f(nb.Must(g("(")), nb.Must(h()))`))), ""},
		"nested Must":    {checkCells(of(code("nb.Must(f(g(),\nnb.Must(h())))"))), "nests"},
		"tooltip":        {checkCells(of(code("a", table(`<th title="wait_ms">wait</th>`)))), ""},
		"raw heading":    {checkCells(of(code("a", table("<th>wait_ms</th>")))), "[wait_ms]"},
		"excerpt":        {quote("a.go", "x := 1\n// ...\nreturn x"), ""},
		"changed line":   {quote("a.go", "x := 2"), `"x := 2"`},
		"wrong order":    {quote("a.go", "y := 2\nx := 1"), `"x := 1"`},
		"no file":        {quote("b.go", "x := 1"), "b.go"},
		"no block":       {checkExcerpts(text("<!--source a.go--> Text."), sources), "must follow"},
		"both links":     {checkEnding(text(home+next), "a", order), ""},
		"last notebook":  {checkEnding(text(home), "b", order), ""},
		"no contents":    {checkEnding(text(next), "a", order), contents},
		"link too early": {checkEnding(text(next+"\n\n"+home), "a", order), "b.ipynb"},
	} {
		if len(c.found) != min(len(c.want), 1) || !strings.Contains(strings.Join(c.found, ""), c.want) {
			t.Errorf("%s: got %q, want %q", name, c.found, c.want)
		}
	}
}
