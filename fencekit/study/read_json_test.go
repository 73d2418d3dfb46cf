package study

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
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
		`{"site": ["a, \"b\"", "c"], "wait_ms": [410, NaN]}`,
		`[{"site": "a, \"b\"", "wait_ms": "410"}, {"site": "c", "wait_ms": "n/a"}]`,
		`{"site": "a, \"b\"", "wait_ms": 410}` + "\n" + `{"site": "c", "wait_ms": NaN}`,
		`{"columns": ["site", "wait_ms"], "index": [0, 1], "data": [["a, \"b\"", 410], ["c", null]]}`,
		`{"0": {"site": "a, \"b\"", "wait_ms": 410}, "1": {"site": "c", "wait_ms": null}}`,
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
	wantColumn(t, readJSONText(t, `{"5": {"a": 410, "b": 450}, "10": {"a": 385}}`), "10", "385", "")
	wantColumn(t, readJSONText(t, `{"3": {"s": "a", "n": 1}, "7": {"s": "b", "n": 2}}`), "index", "3", "7")
	wantColumn(t, readJSONText(t, `{"system": "NaN x", "n": [1, -Infinity]}`), "system", "NaN x", "NaN x")
	wantColumn(t, readJSONText(t, `{"n": [Infinity, -Infinity]}`), "n", "+Inf", "-Inf")
	const first, second = `{"http": {"status": 200, "tls": {}}, "tags": ["a", 1]}`, `{"http": {"status": 503}}`
	for _, form := range []string{"%s\n%s", "[%s, %s]", `{"results": [%s, %s]}`} {
		m := readJSONText(t, fmt.Sprintf(form, first, second))
		wantColumn(t, m, "http.status", "200", "503")
		wantColumn(t, m, "tags", `["a",1]`, "")
	}
}

func TestAnotherShapeOfJSONNamesTheRightOne(t *testing.T) {
	for _, text := range []string{
		`[[1, 2]]`, `{"a": [1], "b": [1, 2]}`, `{"a": [{"x": 1}], "b": [{"x": 2}]}`,
		`{"columns": ["a"], "index": [0], "data": [[1, 2]]}`,
		`{"a": [1], "b": {"c": 2}}`, `{"a": {"x": 1, "x": 2}, "b": {"x": 1, "x": 2}}`,
	} {
		refuses(t, `orient="records"`, func() { readJSONText(t, text) })
	}
	refuses(t, "line 2", func() { readJSONText(t, "{\"a\": [1,\nNaT]}") })
	refuses(t, "ends too early", func() { readJSONText(t, `{"a": [1, 2`) })
}

func FuzzJSONShapes(f *testing.F) {
	for _, text := range []string{`{"a": [1, "x"], "b": [[], {}]}`, `{"a": {"0": 1, "x": null}}`, `{"r": [{"a": 1}]}`,
		`{"columns": ["a", 2], "index": [3], "data": [[NaN, "1"]]}`, `{"0": {"a": 1}, "1": {"b": "x"}}`,
		`{"a": [], "b": 1}`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		read, err := frame.JSON{Sheet: true}.Read(strings.NewReader(text))
		if _, invalid := frame.New(evidence.Columns(read)...); err == nil && invalid != nil {
			t.Errorf("the table is not valid: %v", invalid)
		}
	})
}
