package lint

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// mayReadPhrases lists the files and folders that read text which Fence has not written, or whose wording is frozen.
var mayReadPhrases = []string{
	// The logs, files and errors of other programs.
	"cmd/fence-kernel/", "cmd/fence/internal/lab/", "fencekit/internal/applog/", "fencekit/clocksync/ntplog/",
	"fencekit/export/shiviz_read.go", "fencekit/recordings/", "internal/input/", "scripts/",
	"fencekit/leaders/guesses.go", "fencekit/leaders/surroundings.go",
	"internal/servers/", // in the module live
	// The keys, steps, answers and cells that users write.
	"fencekit/election/teaching.go", "fencekit/leaders/programs.go", "fencekit/lesson/expect.go",
	"fencekit/nb/save.go", "fencekit/lesson/expect_parts.go",
	// The files of earlier releases.
	"fencekit/frame/role_old.go", "fencekit/logfile/reports_released.go", "cmd/fence/internal/causalview/notes.go",
	"fencekit/captions/released.go",
}

// releasedValues are values of exported fields, Parameter.Kind and ntplog's Format, and so are never reworded.
var releasedValues = []string{"whole number", "list of ", "chronyc tracking", "ntpd loopstats"}

var (
	twoWords = regexp.MustCompile(`(?:^|[^\\\w])[A-Za-z]{2,}[,;:]? [A-Za-z]{2,}`)
	// searchFunction matches the functions of strings, bytes and slices whose second argument is searched for.
	searchFunction = regexp.MustCompile(`^(Contains|HasPrefix|HasSuffix|Cut|CutPrefix|CutSuffix|Index|LastIndex|` +
		`TrimPrefix|TrimSuffix|Replace|ReplaceAll|Split(After)?(N|Seq)?|EqualFold)$`)
)

// checkPhrases finds comparisons with a literal of several words, which break silently when the sentence that they
// look for is reworded. A constant that writer and reader share passes.
func checkPhrases(p *pkg) (findings []string) {
	for _, s := range p.sources {
		mayRead := func(path string) bool { return strings.HasPrefix(s.name, path) }
		if s.test || slices.ContainsFunc(mayReadPhrases, mayRead) {
			continue
		}
		for node := range ast.Preorder(s.file) {
			for _, operand := range comparedIn(node) {
				if phrase := phraseIn(operand); phrase != "" && !slices.Contains(releasedValues, phrase) {
					findings = append(findings, fmt.Sprintf("%s:%d: compares with the phrase %q: put the fact into "+
						"a value beside the text; if another program writes it, add the file to mayReadPhrases",
						s.name, p.fset.Position(operand.Pos()).Line, phrase))
				}
			}
		}
	}
	return findings
}

// maySplitSentences lists the files that split text which users write: captions, and explanations of patterns.
var maySplitSentences = []string{"plots/panels.go", "fencekit/leaders/evidence.go", "fencekit/leaders/stalls.go"}

// checkSentenceSplits finds searches for the end of a sentence. They lose a part of a text when it gains a sentence or
// an abbreviation.
func checkSentenceSplits(p *pkg) (findings []string) {
	for _, s := range p.sources {
		if s.test || slices.Contains(maySplitSentences, s.name) {
			continue
		}
		for node := range ast.Preorder(s.file) {
			if call, ok := node.(*ast.CallExpr); ok && slices.ContainsFunc(comparedIn(call), p.isSentenceEnd) {
				findings = append(findings, fmt.Sprintf(`%s:%d: uses ". " as a separator: pass the sentences as values`,
					s.name, p.fset.Position(call.Pos()).Line))
			}
		}
	}
	return findings
}

// isSentenceEnd reports whether an expression is ". ", a regular expression for it, or a name that the package
// declares with such a value.
func (p *pkg) isSentenceEnd(e ast.Expr) bool {
	for node := range ast.Preorder(e) {
		if name, ok := node.(*ast.Ident); ok {
			node = p.declaredValue(name.Name)
		}
		if literal, ok := node.(*ast.BasicLit); ok {
			if text, _ := strconv.Unquote(literal.Value); slices.Contains(sentenceEnds, text) {
				return true
			}
		}
	}
	return false
}

var sentenceEnds = []string{". ", `\. `, `\. +`, `\.\s`, `\.\s+`}

// declaredValue returns the literal of a constant or variable of the package, or nil.
func (p *pkg) declaredValue(name string) ast.Node {
	for _, s := range p.sources {
		for node := range ast.Preorder(s.file) {
			spec, ok := node.(*ast.ValueSpec)
			if ok && len(spec.Values) == 1 && spec.Names[0].Name == name {
				return spec.Values[0]
			}
		}
	}
	return nil
}

// comparedIn returns the expressions that a node compares with, or searches for.
func comparedIn(node ast.Node) []ast.Expr {
	switch n := node.(type) {
	case *ast.BinaryExpr:
		if n.Op == token.EQL || n.Op == token.NEQ {
			return []ast.Expr{n.X, n.Y}
		}
	case *ast.CaseClause:
		return n.List
	case *ast.CallExpr:
		selector, ok := n.Fun.(*ast.SelectorExpr)
		if !ok {
			return nil
		}
		if id, ok := selector.X.(*ast.Ident); ok && (id.Name == "regexp" || id.Name == "lazyregexp") {
			return n.Args
		}
		if len(n.Args) >= 2 && searchFunction.MatchString(selector.Sel.Name) {
			return n.Args[1:2]
		}
	}
	return nil
}

// phraseIn returns the first literal of several words in a string expression, or "".
func phraseIn(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		if text, _ := strconv.Unquote(e.Value); twoWords.MatchString(text) {
			return text
		}
	case *ast.BinaryExpr:
		if e.Op == token.ADD {
			return cmp.Or(phraseIn(e.X), phraseIn(e.Y))
		}
	case *ast.CallExpr:
		if _, toBytes := e.Fun.(*ast.ArrayType); toBytes {
			return phraseIn(e.Args[0])
		}
	}
	return ""
}
