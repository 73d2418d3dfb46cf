package study

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
)

func TestReadAcceptsNumbersAsPeopleWriteThem(t *testing.T) {
	for text, want := range map[string]string{
		"zone,x\nna,12.5\neu,n/a\nus,\"1,004.75\"\n":       "na,12.5\neu,\nus,1004.75\n",
		"zone,x\nna,12.5\n,\neu,#N/A\nus,\"1,004.75\"\n":   "na,12.5\neu,\nus,1004.75\n",
		"zone;x\nna;12,5\neu;n.a.\nus;1.004,75\n":          "na,12.5\neu,\nus,1004.75\n",
		"zone,x\nna,na\neu,na\nus,7\n":                     "na,\neu,\nus,7\n",
		"zone,x\nna,\"2,000,500\"\neu,\"1,200\"\nus,980\n": "na,2000500\neu,1200\nus,980\n",
	} {
		table := readText(t, text)
		if got := csvOf(table, "zone", "x"); got != want || table.column("x").Kind() == frame.String {
			t.Errorf("%q: got %q as %v, want the numbers %q", text, got, table.column("x").Kind(), want)
		}
	}
}

func TestReadGuessesNoNumbers(t *testing.T) {
	path := filepath.Join(t.TempDir(), "t.csv")
	for text, remark := range map[string]string{
		"zone,x\neu,\"1,004\"\nus,\"2,500\"\n": "ambiguous",
		"zone,x\neu,1\nus,2\nna,timeout\n":     `"timeout"`,
		"zone,x\neu,1\nus,2\nna,none\n":        `"none"`,
	} {
		nb.Check(os.WriteFile(path, []byte(text), 0o666))
		m, remarks, _ := readFile(path)
		if m.column("x").Kind() != frame.String || !strings.Contains(strings.Join(remarks, "\n"), remark) {
			t.Errorf("%q: got\n%v%q", text, m, remarks)
		}
	}
	From(nb.Must(frame.New(frame.Strings("id", []string{"1", "n/a"}), frame.Ints("n", []int64{1, 2})))).Save(path)
	if f, remarks, _ := readFile(path); csvOf(f, "id", "n") != "1,1\nn/a,2\n" || remarks != nil {
		t.Errorf("a column that was saved as text: got\n%v%q", f, remarks)
	}
}
