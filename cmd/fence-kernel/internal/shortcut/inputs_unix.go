//go:build unix

package shortcut

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/modfile"
	"golang.org/x/sys/unix"
)

// inputs are what go build reads for some packages, without Go's own sources and the module cache. Asking go list for
// them would make each recorded build a tenth slower.
type inputs struct {
	Settings []string // go.mod and the like, which are compared by their content
	Folders  []string // of packages; their sources are compared like Files
	Files    []string // and the folders in which one may appear; they are compared by size, times and inode
}

// localModule is a module in a folder that the user can edit.
type localModule struct{ path, folder string }

// add adds the inputs of packages, and the settings of the go command.
func (in *inputs) add(paths []string) error {
	modules, err := localModules()
	if err != nil {
		return err
	}
	config, _ := os.UserConfigDir() // without it, the go command has no settings either
	in.Settings = []string{cmp.Or(os.Getenv("GOENV"), filepath.Join(config, "go", "env")), "go.work", "go.work.sum",
		vendorList}
	for _, m := range modules {
		// A module may raise the version of another, even if none of its packages is imported.
		in.Settings = append(in.Settings, filepath.Join(m.folder, "go.mod"), filepath.Join(m.folder, "go.sum"))
		for _, path := range paths {
			if below, ok := strings.CutPrefix(path+"/", m.path+"/"); ok {
				in.addPackage(filepath.Join(m.folder, below))
			}
		}
	}
	slices.Sort(in.Files)
	in.Files = slices.Compact(in.Files)
	return nil
}

// vendorList exists if the workspace has copies of its modules.
const vendorList = "vendor/modules.txt"

// localModules returns the modules of the workspace in the current folder, and those that it replaces by folders.
func localModules() ([]localModule, error) {
	if _, err := os.Stat(vendorList); err == nil || os.Getenv("GOWORK") != "" {
		return nil, errors.New("the modules are not those of go.work")
	}
	text, readErr := os.ReadFile("go.work")
	work, err := modfile.ParseWork("go.work", text, nil)
	if err := cmp.Or(readErr, err); err != nil {
		return nil, err
	}
	modules := replacements(".", work.Replace)
	for _, use := range work.Use {
		text, readErr := os.ReadFile(filepath.Join(use.Path, "go.mod"))
		module, err := modfile.Parse("go.mod", text, nil)
		if err := cmp.Or(readErr, err); err != nil {
			return nil, err
		}
		modules = append(modules, localModule{modfile.ModulePath(text), use.Path})
		modules = append(modules, replacements(use.Path, module.Replace)...)
	}
	return modules, nil
}

// replacements returns the modules that are replaced by folders. A relative path starts at base.
func replacements(base string, all []*modfile.Replace) (modules []localModule) {
	for _, r := range all {
		switch {
		case r.New.Version != "":
		case filepath.IsAbs(r.New.Path):
			modules = append(modules, localModule{r.Old.Path, r.New.Path})
		default:
			modules = append(modules, localModule{r.Old.Path, filepath.Join(base, r.New.Path)})
		}
	}
	return modules
}

// addPackage adds the package in a folder, with the files that it may embed under any build tags.
func (in *inputs) addPackage(folder string) {
	in.Folders = append(in.Folders, folder)
	embedding := slices.DeleteFunc(sourcesIn(folder), func(path string) bool {
		text, _ := os.ReadFile(path) // go build has read it, if it matters
		return !bytes.Contains(text, []byte("//go:embed"))
	})
	for _, path := range embedding {
		context := build.Default
		context.UseAllFiles, context.CgoEnabled = true, true
		context.ReadDir = func(string) ([]fs.FileInfo, error) { // another file may be of another package
			info, err := os.Stat(path)
			return []fs.FileInfo{info}, err
		}
		pkg, _ := context.ImportDir(folder, 0) // go build has ignored a file with an error
		for _, pattern := range pkg.EmbedPatterns {
			in.addEmbedded(folder, strings.Split(strings.TrimPrefix(pattern, "all:"), "/"))
		}
	}
}

// addEmbedded adds what the elements of a go:embed pattern match below a path, and the folders in which a further
// match may appear. Without elements, everything matches.
func (in *inputs) addEmbedded(path string, elements []string) {
	pattern, rest := "*", elements
	if len(elements) > 0 {
		pattern, rest = elements[0], elements[1:]
	}
	if !strings.ContainsAny(pattern, `*?[\`) {
		in.addEmbedded(filepath.Join(path, pattern), rest)
		return
	}
	in.Files = append(in.Files, path)
	entries, _ := os.ReadDir(path) // it may be a file
	for _, entry := range entries {
		below := filepath.Join(path, entry.Name())
		switch matches, _ := filepath.Match(pattern, entry.Name()); {
		case !matches:
		case entry.IsDir(), len(rest) > 0 && !entry.Type().IsRegular():
			in.addEmbedded(below, rest)
		case len(rest) == 0:
			in.Files = append(in.Files, below)
		}
	}
}

// sourceExtensions are those of the files that go build reads in the folder of a package.
var sourceExtensions = strings.Fields(`.go .mod .pgo .c .cc .cpp .cxx .m .h .hh .hpp .hxx .f .F .for .f90 .s .S .sx
	.swig .swigcxx .syso`)

// sourcesIn returns the source files of a folder, or none if it is missing.
func sourcesIn(folder string) (paths []string) {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		name := entry.Name()
		if slices.Contains(sourceExtensions, filepath.Ext(name)) && !strings.HasSuffix(name, "_test.go") {
			paths = append(paths, folder+"/"+name)
		}
	}
	return paths
}

// timeStep is the coarsest resolution of a file system's times. A file that has changed within it may change again
// without getting another time. Only tests change it.
var timeStep = 2 * time.Second

// stamp returns a digest of the inputs. It describes what go build has read only if that started after settled.
func (in inputs) stamp() (digest string, settled time.Time) {
	var record []byte
	stat := func(path string, margin time.Duration) (s unix.Stat_t) {
		_ = unix.Stat(path, &s) // that of a missing file stays zero
		if at := time.Unix(s.Ctim.Unix()).Add(margin); at.After(settled) {
			settled = at
		}
		return s
	}
	for _, path := range in.Settings {
		stat(path, 0)
		text, err := os.ReadFile(path)
		record = append(fmt.Appendln(record, len(text), err), text...)
	}
	paths := slices.Clip(in.Files)
	for _, folder := range in.Folders {
		for _, path := range sourcesIn(folder) {
			if _, isListed := slices.BinarySearch(in.Files, path); !isListed {
				paths = append(paths, path)
			}
			record = append(record, path...)
		}
	}
	for _, path := range paths {
		s := stat(path, timeStep)
		for _, n := range []int64{int64(s.Ino), s.Size, s.Mtim.Nano(), s.Ctim.Nano()} {
			record = binary.AppendVarint(record, n)
		}
	}
	return fmt.Sprintf("%x", sha256.Sum256(record)), settled
}
