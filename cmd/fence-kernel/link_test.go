//go:build unix

package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence-kernel/internal/chain"
	"fence/internal/testenv"
)

type listedPackage struct {
	ImportPath, Dir string
	GoFiles, Deps   []string
	Standard        bool
}

func listPackages(t *testing.T, args ...string) (all []listedPackage) {
	args = append([]string{"list", "-json=ImportPath,Dir,GoFiles,Deps,Standard"}, args...)
	output, err := testenv.Go(args...).Output()
	if err != nil {
		t.Fatal(err)
	}
	for in := json.NewDecoder(bytes.NewReader(output)); in.More(); {
		var p listedPackage
		if err := in.Decode(&p); err != nil {
			t.Fatal(err)
		}
		all = append(all, p)
	}
	return all
}

func (p listedPackage) declarations(t *testing.T) (all []ast.Decl) {
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, file.Decls...)
	}
	return all
}

// runnerPackages returns the packages of the runner and all that they import, without the standard library.
func runnerPackages(t *testing.T) []listedPackage {
	testenv.DependOnModule()
	var importable []string
	for _, p := range listPackages(t, "-find", module+"/fencekit/...", module+"/plots", module+"/player",
		module+"/report", module+"/data") {
		if !strings.Contains(p.ImportPath, "/internal/") && !strings.HasSuffix(p.ImportPath, "/sqlitestore") {
			importable = append(importable, p.ImportPath)
		}
	}
	all := listPackages(t, append([]string{"-deps"}, runner{Linked: linkedPackages(importable)}.paths()...)...)
	return slices.DeleteFunc(all, func(p listedPackage) bool { return p.Standard })
}

// startupCode returns the code that a package runs only for its effects, when a program starts.
func (p listedPackage) startupCode(t *testing.T) (code []ast.Node) {
	for _, decl := range p.declarations(t) {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Name.Name == "init" && f.Recv == nil {
			code = append(code, f.Body)
		} else if group, ok := decl.(*ast.GenDecl); ok && group.Tok == token.VAR {
			for _, spec := range group.Specs {
				v := spec.(*ast.ValueSpec)
				if v.Names[0].Name == "_" && v.Type == nil && v.Values != nil {
					code = append(code, v.Values[0])
				}
			}
		}
	}
	return code
}

// effectsOf returns the functions that some code calls, and the targets of its assignments.
func effectsOf(code ast.Node) (effects []string) {
	ast.Inspect(code, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.CallExpr:
			effects = append(effects, types.ExprString(n.Fun))
		case *ast.AssignStmt:
			if n.Tok != token.DEFINE {
				effects = append(effects, types.ExprString(n.Lhs[0])+" =")
			}
		}
		_, isLater := node.(*ast.FuncLit)
		return !isLater
	})
	return effects
}

// invisibleEffects are those that a chain cannot tell from their absence, by package. The key "" is for any package.
var invisibleEffects = map[string][]string{
	// The runner lacks the names of package audit; see also TestCallersOfAuditImportAllFamilies. A family is only
	// compared with its own note.
	"":               {"Family.Register", "unmodified.Note"},
	"fencekit/audit": {"enter"},
	"fencekit/locks": {"Family.Bind ="},
	// Every chain imports it.
	"cmd/fence-kernel/stay": {"cellserver.Detach"},
	// These serve only its own output. A chain has no names of package log, and only importers of nb print with it.
	"fencekit/nb": {"gob.Register", "log.SetFlags", "endWith", "os.Getppid"},
	// These apply only to values of the package that sets them.
	"fencekit/frame":        {"cellhooks.PrivateValues =", "append"},
	"fencekit/trace":        {"display.Lanes ="},
	"plots":                 {"slider.ForPaper ="},
	"plots/internal/canvas": {"draw.RegisterFormat"},
}

// The runner initializes all its packages, but a compiled cell only those that it imports. So no package may do
// anything at startup that a cell without it could notice.
func TestNoPackageOfTheRunnerHasAVisibleInit(t *testing.T) {
	testenv.Slow(t)
	for _, p := range runnerPackages(t) {
		name, isOurs := strings.CutPrefix(p.ImportPath, module+"/")
		for _, code := range p.startupCode(t) {
			if !isOurs && slices.Contains(quietLibraries, name) {
				continue
			}
			for _, effect := range effectsOf(code) {
				if !slices.Contains(invisibleEffects[""], effect) && !slices.Contains(invisibleEffects[name], effect) {
					t.Errorf("%s has %q at startup; remove it, or list it with the reason why no cell can notice",
						name, effect)
				}
			}
		}
	}
}

// quietLibraries have init functions that fill their own tables, or register formats and fonts for their importers.
var quietLibraries = strings.Fields(`
	codeberg.org/go-latex/latex/font/ttf codeberg.org/go-pdf/fpdf github.com/janpfeifer/gonb/gonbui
	github.com/janpfeifer/gonb/gonbui/comms github.com/janpfeifer/gonb/gonbui/protocol go.etcd.io/raft/v3/raftpb
	go.yaml.in/yaml/v3 golang.org/x/image/tiff golang.org/x/sys/cpu gonum.org/v1/gonum/mat gonum.org/v1/plot
	gonum.org/v1/plot/vg/vgeps gonum.org/v1/plot/vg/vgimg gonum.org/v1/plot/vg/vgpdf gonum.org/v1/plot/vg/vgsvg
	gonum.org/v1/plot/vg/vgtex google.golang.org/protobuf/internal/filedesc google.golang.org/protobuf/proto
	k8s.io/klog/v2 k8s.io/klog/v2/internal/clock github.com/klauspost/compress/flate
	github.com/klauspost/compress/internal/cpuinfo`)

// audit.Of judges only the families that a program has, and the runner has all.
func TestCallersOfAuditImportAllFamilies(t *testing.T) {
	testenv.Slow(t)
	for _, p := range runnerPackages(t) {
		for _, decl := range p.declarations(t) {
			for node := range ast.Preorder(decl) {
				e, ok := node.(*ast.SelectorExpr)
				if ok && types.ExprString(e) == "audit.Of" && !slices.Contains(p.Deps, module+"/fencekit/families") {
					t.Errorf("%s calls audit.Of, so it must import package families", p.ImportPath)
				}
			}
		}
	}
}

// genericDigests identify the generic code for which package runner and keep.AnyVar have stand-ins.
var genericDigests = map[string]string{"cmd/fence-kernel/keep.Declare": "a1234c93", "fencekit/nb.Must": "b7a9dea5",
	"fencekit/picker.Vary": "064bd4a1"}

func TestStandInsFollowTheirGenericFunctions(t *testing.T) {
	testenv.Slow(t)
	testenv.DependOnModule()
	for _, symbol := range chain.Generic {
		folder, name, _ := strings.Cut(symbol, ".")
		isOwn := regexp.MustCompile(`^func (` + name + `\[|\(\w+ Var\[)`) // Declare returns a keep.Var
		var texts []string
		for _, decl := range listPackages(t, "-find", module+"/"+folder)[0].declarations(t) {
			var text strings.Builder
			if printer.Fprint(&text, token.NewFileSet(), decl) == nil && isOwn.MatchString(text.String()) {
				texts = append(texts, strings.Join(strings.Fields(text.String()), ""))
			}
		}
		digest := fmt.Sprintf("%.4x", sha256.Sum256([]byte(strings.Join(texts, "\n"))))
		if texts == nil || digest != genericDigests[symbol] {
			t.Errorf("%s has changed; change its stand-in likewise, and then its digest to %q", symbol, digest)
		}
	}
}
