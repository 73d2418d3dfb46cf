package cells

import (
	"strings"
	"testing"
)

func TestCommandsBelowTheCodeRunLater(t *testing.T) {
	for code, want := range map[string]string{
		"!a\nf()\n!b\n// c\n!d \\\n e":                  "!b\n!d \\\n e\n",
		"f()\r\n//gonb:!b\r\n":                          "//gonb:!b\r\n",
		"f()\n!*go get x\n! *ls\n%args -v":              "",
		"f()\n%cd out\n% env A 1\n%who\n%rm x\n!ls":     "%cd out\n% env A 1\n%who\n%rm x\n!ls\n",
		"%with_inputs\nf()\n!read x":                    "%with_inputs\n!read x\n",
		"f()\n%with_inputs\n!*read x\n!b":               "!b\n",
		"f()\n!*go get x\ng()":                          "",
		"import \"os\"\n!a\nf()\n!b\nfunc f() {}":       "!b\n",
		"func f() {}\n!a\nfunc g() {}\n!b":              "!b\n",
		"%%\n!a\nf()\n!b":                               "!b\n",
		"func main() {\n\tf()\n}\n!b":                   "!b\n",
		"%test\n!a\nfunc TestF(t *testing.T) {}\n!b":    "!b\n",
		"!a\n%exec f\n!b":                               "!b\n",
		"%time f()\n!b":                                 "!b\n",
		"s := `\n!a\n`\n!b":                             "!b\n",
		"// a comment\n!a\n!b":                          "",
		"%%bash\nf()\n!a":                               "",
		"var a = b\nvar b = []int{\n\t1,\n}\n!b\n\n\n ": "!b\n",
	} {
		got := new(History).Translate(code, 1)
		if got.Later != want || got.Syntax != "" {
			t.Errorf("%q: runs %q later, want %q\n%s", code, got.Later, want, got.Syntax)
		}
		if want != "" && strings.Contains(got.Code, strings.TrimSpace(want)) {
			t.Errorf("%q: also runs it first, in %q", code, got.Code)
		}
	}
}

func TestACommandBetweenStatementsIsRefused(t *testing.T) {
	for _, code := range []string{
		"!a\nf()\n!b\ng()",
		"for range 2 {\n!b\n}",
		"var a = b\n%cd x\nvar b = 1",
		"%%\nf()\n%env A 1\ng()",
	} {
		got := new(History).Translate(code, 1)
		if got.Syntax == "" || strings.TrimSpace(got.Code+got.Later) != "" {
			t.Errorf("%q: runs %q and %q, with the error %q", code, got.Code, got.Later, got.Syntax)
		}
	}
}

func TestNoCommandBelowASyntaxErrorRunsFirst(t *testing.T) {
	got := new(History).Translate("f()\n!b\ng(", 1)
	if got.Syntax == "" || strings.Contains(got.Code, "!b") {
		t.Errorf("runs %q, with the error %q", got.Code, got.Syntax)
	}
}
