package lint

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/doc"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// maxLines is the maximum length of a function, from its first line to its closing brace.
const maxLines = 70

// The patterns are assembled from parts so that they do not match this file.
var (
	openEnd     = regexp.MustCompile(`\b(` + "TO" + "DO|FIX" + "ME|XX" + "X" + `)\b`)
	machinePath = regexp.MustCompile("(?:^|file://|[^A-Za-z0-9_./~$}-])" +
		"(/(?:wo" + "rk|ro" + "ot|ho" + "me|Us" + `ers)/|/tm` + `p/[A-Za-z0-9])`)
	registryHosts = regexp.MustCompile(`GOPROXY=\s*https?:|"resolved":\s*"https?:|^deb https?:`)
)

func checkFunctionLength(p *pkg) []string {
	return p.inspect(func(n ast.Node) string {
		switch n.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			if lines := p.fset.Position(n.End()).Line - p.fset.Position(n.Pos()).Line + 1; lines > maxLines {
				return fmt.Sprintf("function of %d lines: %d at most", lines, maxLines)
			}
		}
		return ""
	})
}

// checkPackageComment requires a package comment, unless the folder has only tests.
func checkPackageComment(p *pkg) []string {
	code := false
	for _, s := range p.sources {
		if s.file.Doc != nil {
			return nil
		}
		code = code || !s.test
	}
	if !code {
		return nil
	}
	return []string{fmt.Sprintf("%s: no package comment: say what the package is for and where to start", p.dir)}
}

// checkExamples requires an Example in every package that users can import. It also requires an output comment in
// every example, because an example without one is compiled but never run.
func checkExamples(p *pkg) []string {
	var findings []string
	var tests []*ast.File
	library := false
	for _, s := range p.sources {
		if s.test {
			tests = append(tests, s.file)
		} else if s.file.Name.Name != "main" {
			library = true
		}
	}
	examples := doc.Examples(tests...)
	for _, e := range examples {
		if e.Output == "" && !e.EmptyOutput {
			findings = append(findings, fmt.Sprintf("%s: Example%s has no output", p.dir, e.Name))
		}
	}
	if library && len(examples) == 0 && isPublic(p.dir) {
		findings = append(findings, p.dir+": no Example")
	}
	return findings
}

// checkOpenEnds finds comments that mark unfinished work.
func checkOpenEnds(p *pkg) []string {
	var findings []string
	for _, s := range p.sources {
		findings = append(findings, matches(s.name, s.text, openEnd, "an open end")...)
	}
	return findings
}

func TestTextFilesNameNoMachine(t *testing.T) {
	files := 0
	walk(t, func(name string) {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if bytes.IndexByte(text[:min(len(text), 8000)], 0) >= 0 {
			return // not text
		}
		files++
		for _, finding := range checkMachine(name, text) {
			t.Error(finding)
		}
	})
	if files < 5 {
		t.Errorf("text files: got %d, want the whole tree", files)
	}
}

// checkMachine finds text that is specific to one machine: absolute paths and the hosts of package registries.
func checkMachine(name string, text []byte) []string {
	if strings.HasSuffix(name, ".ipynb") { // base64 images may contain a path by chance
		lines := bytes.Split(text, []byte("\n"))
		for i, line := range lines {
			if bytes.HasPrefix(bytes.TrimSpace(line), []byte(`"image/png": "`)) {
				lines[i] = nil
			}
		}
		text = bytes.Join(lines, []byte("\n"))
	}
	return append(matches(name, text, machinePath, "a path of one machine", "/wo", "/ro", "/ho", "/Us", "/tm"),
		matches(name, text, registryHosts, "the host of a registry", "http")...)
}

// matches returns a finding for each line of text that matches pattern. If literals are given, every match contains
// one of them, which is much faster to search for.
func matches(name string, text []byte, pattern *regexp.Regexp, what string, literals ...string) []string {
	var findings []string
	for i, line := range strings.Split(string(text), "\n") {
		if literals != nil && !slices.ContainsFunc(literals, func(s string) bool { return strings.Contains(line, s) }) {
			continue
		}
		if m := pattern.FindString(line); m != "" {
			findings = append(findings, fmt.Sprintf("%s:%d: %s: %q", name, i+1, what, m))
		}
	}
	return findings
}
