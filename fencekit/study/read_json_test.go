package study

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/nb"
)

func readJSONText(t *testing.T, text string) Table {
	path := filepath.Join(t.TempDir(), "own.json")
	nb.Check(os.WriteFile(path, []byte(text), 0o666))
	return Read(path)
}

func TestEachShapeOfJSONGivesTheSameTable(t *testing.T) {
	const rows = `[{"site": "a, \"b\"", "wait_ms": 410}, {"site": "c", "wait_ms": null}]`
	for _, text := range []string{
		rows,
		`{"site": ["a, \"b\"", "c"], "wait_ms": [410, null]}`,
		`{"site":{"0":"a, \"b\"","1":"c"},"wait_ms":{"0":410.0,"1":null}}`,
		"\ufeff{\r\n \"results\" : " + rows + "\r\n}\r\n",
		`{"version": 2, "context": {"cpus": [1, 2]}, "tags": ["x"], "benchmarks": ` + rows + `}`,
	} {
		m := readJSONText(t, text)
		wantColumn(t, m, "site", `a, "b"`, "c")
		wantColumn(t, m, "wait", "410ms", "")
		if len(m.Columns()) != 2 {
			t.Errorf("%s gives the columns %q", text, m.Columns())
		}
	}
	wantColumn(t, readJSONText(t, `{"wait": {"raft": 1, "zab": 2}, "n": {"zab": 3}}`), "index", "raft", "zab")
	wantColumn(t, readJSONText(t, `{"wait": {"3": 1, "5": 2}}`).Where("index", ">4"), "wait", "2")
}

func TestAnotherShapeOfJSONNamesTheRightOne(t *testing.T) {
	for _, text := range []string{
		`[{"a": {"b": 1}}]`, `[[1, 2]]`, `{"a": [1], "b": [1, 2]}`, `{"a": [{"x": 1}], "b": [{"x": 2}]}`,
		`{"results": [{"times": [1, 2]}]}`, `{"columns": ["a"], "index": [0], "data": [[1]]}`, `{"a": [1], "b": 2}`,
		`{"0": {"a": 1}, "1": {"a": 2}}`, `{"a": {"x": 1, "x": 2}}`, `{"a": [1, 2`, `{"a": [1]} {"a": [2]}`,
		`{"` + strings.Repeat("a", maxJSONName+1) + `": [1]}`,
	} {
		refuses(t, `orient="records"`, func() { readJSONText(t, text) })
	}
	refuses(t, "line 2", func() { readJSONText(t, "{\"a\": [1,\nNaN]}") })
}

func FuzzJSONShapes(f *testing.F) {
	for _, text := range []string{`{"a": [1, "x"], "b": [[], {}]}`, `{"a": {"0": 1, "x": null}}`, `{"r": [{"a": 1}]}`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var rows string
		got := mistake(func() { rows, _ = asRows(strings.TrimSpace(text)) })
		if strings.Contains(got, "runtime error") {
			t.Fatal(got)
		}
		if rows != "" && !json.Valid([]byte(rows)) {
			t.Errorf("got the rows %s", rows)
		}
	})
}
