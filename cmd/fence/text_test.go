package main

import (
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// oddName is markup in every format, and acts on a terminal.
const oddName = "=api.<init>|*x*__init__`x`[a](b)$x$&amp;\x1b[31m\n#\u202e注文"

// writeOddFiles writes inputs that have a name wherever they can, and in the names of their files.
func writeOddFiles(t *testing.T, name string) {
	for file, text := range map[string]string{
		"messages.log": "0 | NAME | send | msg=NAME to=B\n3 | B | recv | msg=NAME\n4 | B | send | msg=m to=NAME\n" +
			"6 | NAME | recv | msg=m\n7 | B | local | text=NAME\n",
		"lease.log": "0 | L | grant | to=NAME token=1 until=5\n1 | NAME | begin | token=1\n6 | L | grant | to=B token=2 until=20\n" +
			"7 | B | begin | token=2\n8 | NAME | end | token=1\n9 | B | end | token=2\n",
		"txn.log": "0 | S | read | txn=NAME obj=NAME\n1 | S | write | txn=T obj=NAME\n2 | S | commit | txn=T\n" +
			"3 | S | write | txn=NAME obj=NAME\n4 | S | commit | txn=NAME\n",
		"scenario.yaml": "title: LINE\nnodes: [__init__]\nprocesses: {__init__: [{local: a, text: LINE}]}\n",
		"exercise.yaml": "title: LINE\nnodes: [A, B]\ninitiator: A\nsaved: {A: 2}\nrunning: {B: 8}\nchannels: {A->B: [T], B->A: [1]}\n",
		"pauses.csv":    "# recorded: 60s\npause_ms\n12\n",
	} {
		line := strings.NewReplacer("\x1b", "", "\n", "", "\u202e", "").Replace(name) + " 👨\u200d🔬"
		WriteFile(t, name+file, strings.NewReplacer("NAME", fmt.Sprintf("%q", name), "LINE",
			fmt.Sprintf("%q", line)).Replace(text))
	}
}

func TestTextStaysText(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	writeOddFiles(t, oddName)
	const tables = "table md html tex csv"
	for command, formats := range map[string]string{
		"causality @messages.log":                     tables + " mermaid shiviz svg",
		"causality @messages.log --from #0 --to #3":   tables,
		"causality @messages.log --why #3":            tables,
		"snapshot cut @messages.log --at 1ms":         tables + " svg",
		"snapshot lattice @messages.log":              tables + " svg",
		"graph @txn.log":                              tables + " svg",
		"clock @messages.log":                         tables + " svg",
		"history @txn.log":                            tables + " svg",
		"audit @lease.log":                            "table md",
		"player @messages.log":                        "html",
		"step @messages.log":                          "",
		"run @scenario.yaml":                          tables + " mermaid svg",
		"run @scenario.yaml --explore":                "table md",
		"snapshot solve @exercise.yaml":               "table md csv svg",
		"compare --trials 2 --pause file(QUOTED)":     tables,
		"lanes --pause file(QUOTED)":                  "table md",
		"explain --attempt C1.0 --pause file(QUOTED)": "table md",
		"advise --preset etcd --pauses file(QUOTED)":  tables,
	} {
		args := strings.Fields(command)
		for i := range args {
			args[i] = strings.NewReplacer("@", oddName, "QUOTED", fmt.Sprintf("%q", oddName+"pauses.csv")).Replace(args[i])
		}
		for format := range strings.SplitSeq(formats, " ") {
			args := args
			if format != "" {
				args = append(slices.Clone(args), "-f", format)
			}
			r := Fence(args...)
			if found := notText(format, r.Out) + notText("", r.Errors); found != "" || r.Out == "" {
				t.Errorf("%s -f %s: exit code %d, and not as text: %q\n%s", command, format, r.Code, found, r.Errors)
			}
		}
	}
}

var (
	acts = regexp.MustCompile(`.*(\x1b|\x{202e}|\?\?\?|\n#\\u202e).*`)
	// verbatim are the parts of a format in which nothing is markup, and markup is what oddName has of it.
	verbatim = map[string]*regexp.Regexp{
		"md":  regexp.MustCompile("(?s:```.*?\n```)|`` fence .* ``"),
		"tex": regexp.MustCompile(`(?m)^%.*|(?s:\\begin\{verbatim\}.*)`),
	}
	markup = map[string]*regexp.Regexp{
		"md":      regexp.MustCompile(`(?m).*(<init|^\|.*>\||\*x\*|__init__|\x60x\x60|\]\(b|\$x\$|&amp;\\).*`),
		"tex":     regexp.MustCompile(`.*(<init|__init__|\$x\$|[^\\]&amp).*`),
		"mermaid": regexp.MustCompile(`.*(<init|\$x\$|&amp).*`),
		"html":    regexp.MustCompile(`.*<init.*`),
		"svg":     regexp.MustCompile(`.*<init.*`),
	}
)

// notText returns a line of an output in which oddName would not be shown as it is, or "".
func notText(format, out string) string {
	if format == "csv" {
		rows, err := csv.NewReader(strings.NewReader(out)).ReadAll()
		if err != nil || slices.ContainsFunc(slices.Concat(rows...), func(cell string) bool { return strings.HasPrefix(cell, "=") }) {
			return out
		}
		return ""
	}
	if line := acts.FindString(out); line != "" || markup[format] == nil {
		return line
	}
	if verbatim[format] != nil {
		out = verbatim[format].ReplaceAllString(out, "")
	}
	return markup[format].FindString(out)
}

func TestNoMessageFloods(t *testing.T) {
	testenv.Slow(t)
	for _, huge := range []string{"x", "x ", "\x1b\n", "\u0301"} {
		huge = strings.Repeat(huge, 20_000)
		for _, args := range [][]string{{huge}, {"audit", huge}, {"compare", "--lease", huge}, {"compare", "--" + huge}} {
			if r := Fence(args...); r.Code != cli.ExitBadInput || len(r.Errors) > 2000 || notText("", r.Errors) != "" {
				t.Errorf("%.10q: exit code %d and %d bytes: %.200q", args, r.Code, len(r.Errors), r.Errors)
			}
		}
	}
}

func TestLaTeXHasNoTextDrawings(t *testing.T) {
	const grid = "grid --vary lease=3s,4s --vary margin=0s,1s --trials 2"
	for _, line := range []string{grid, grid + " --heat refused", "causality checkout"} {
		out := MustRun(t, Words(line+" -f tex")...)
		if !strings.Contains(out, `\begin{tabular`) || strings.Contains(out, `\begin{verbatim}`) {
			t.Errorf("%s: want only a table, got\n%s", line, out)
		}
	}
}
