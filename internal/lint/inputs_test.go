package lint

import (
	"go/ast"
	"path"
	"slices"
	"strconv"
)

// A command refuses to overwrite its inputs only if it opens them with package infile, and writes its outputs through
// its outfile.Tracker. These are the other ways to read and write files, by package.
var (
	unrecordedReads = map[string][]string{
		"os": {"Open", "OpenFile", "ReadFile", "DirFS", "OpenRoot", "OpenInRoot"}, "ioutil": {"ReadFile"},
		"syscall": {"Open"}, "infile": {"Inspect"},
	}
	unguardedWrites = map[string][]string{
		"os": {"Create", "WriteFile", "Rename", "Truncate"}, "ioutil": {"WriteFile"},
		"outfile": {"Create", "CreateRegular", "CreateFolder", "WriteFile"},
	}
)

// readNoInputs are the folders, files and functions that open files which no user has named as a command's input.
var readNoInputs = []string{
	"internal/input/infile", "internal/outfile", // they implement the rule
	// These find out whether Fence wrote a file, and whether a sheet is filled in.
	"fencekit/logfile readEnds", "cmd/fence/internal/cli IsMetaFile",
	"cmd/fence/internal/cli isPage", "cmd/fence/internal/teachcmd textOfFile", "internal/description ReadFile",
	"cmd/fence/internal/logcmd/step.go",                           // the terminal
	"internal/notebook/sweepcache Load", "fencekit/txn/atomicity", // Fence's own cache and stores
	"cmd/shell/internal/memlimit", // the kernel's files
	// Jupyter's and the notebooks' files.
	"cmd/fence/internal/lab", "cmd/fence-kernel/...", "internal/notebook/cellserver", "fencekit/nb",
	"backend", "internal/drill", "internal/servers", "worker", // module live: its own stores, servers and processes
	// These are not part of any command.
	"cmd/fence/internal/clitest", "internal/lint/released", "scripts/...", "test/bench/...", "test/interop/...",
	"internal/golden", "internal/testenv FilesWith",
}

// checkInputs finds files that are read or written past the guard of the inputs.
func checkInputs(p *pkg) []string {
	isCommand := anyMatch([]string{"cmd/fence/...", "cmd/fence-parquet", "cmd/fence-live", "cmd/shell"}, p.dir)
	var findings []string
	for _, s := range p.sources {
		if s.test || anyMatch(readNoInputs, p.dir) || slices.Contains(readNoInputs, s.name) {
			continue
		}
		for _, decl := range s.file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && slices.Contains(readNoInputs, p.dir+" "+f.Name.Name) {
				continue
			}
			ast.Inspect(decl, func(n ast.Node) bool {
				switch from, name := importedName(s.file, n); {
				case slices.Contains(unrecordedReads[from], name):
					findings = append(findings, p.at(n)+": "+from+"."+name+" does not record the input: use infile.Open")
				case isCommand && slices.Contains(unguardedWrites[from], name):
					findings = append(findings,
						p.at(n)+": "+from+"."+name+" may overwrite an input: use the command's outfile.Tracker")
				}
				return true
			})
		}
	}
	return findings
}

// importedName returns the package and the name of an expression such as os.Open, even if the import is renamed.
func importedName(file *ast.File, n ast.Node) (from, name string) {
	selector, ok := n.(*ast.SelectorExpr)
	if !ok {
		return "", ""
	}
	id, ok := selector.X.(*ast.Ident)
	if !ok {
		return "", ""
	}
	for _, spec := range file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		if spec.Name == nil && path.Base(imported) == id.Name || spec.Name != nil && spec.Name.Name == id.Name {
			return path.Base(imported), selector.Sel.Name
		}
	}
	return "", ""
}
