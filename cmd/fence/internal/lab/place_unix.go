//go:build unix

package lab

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// examples are the notebooks without their outputs, which would double the program's size. make notebooks writes them.
//
//go:embed examples
var examples embed.FS

const (
	contents     = "00-contents.ipynb" // opens in a folder without notebooks of the user's own
	firstExample = "00-start.ipynb"    // identifies a folder of examples, including one from an earlier release
)

// numbered matches a name that begins like those of the numbered examples.
var numbered = lazyregexp.New(`^\d\d(-|$)`)

// likeAnExample reports whether a name is meant for an example, and not for a new folder. A numbered name counts even
// if no example has it, so that a misspelling gets a hint.
func likeAnExample(name string) bool {
	return numbered.MatchString(name) || slices.Contains(exampleNames(), name+".ipynb")
}

// place is what Jupyter is to serve. Its paths are absolute.
type place struct {
	root     string // links in notebooks cannot leave it
	examples string // the folder of the example notebooks
	notebook string // the one that opens, or ""
	checkout string // that cells use, or ""
}

// findPlace decides what a folder or a notebook stands for. It changes nothing.
func findPlace(target string) (place, error) {
	abs, err := filepath.Abs(target)
	if err != nil {
		return place{}, err
	}
	info, err := os.Stat(abs)
	exists, p := err == nil, place{root: abs}
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return place{}, err
	case filepath.Ext(abs) == ".ipynb" && !(exists && info.IsDir()):
		p.root, p.notebook = filepath.Dir(abs), abs
	case exists && !info.IsDir():
		return place{}, fmt.Errorf("%s: must be a folder, or a notebook whose name ends in .ipynb", target)
	case !exists && likeAnExample(filepath.Base(abs)):
		p.root, p.notebook = filepath.Dir(abs), abs+".ipynb"
	}
	name := filepath.Base(p.notebook)
	isExample := slices.Contains(exampleNames(), name)
	p.settle(isExample && !isThere(p.notebook))
	switch own, _ := fs.Glob(os.DirFS(p.root), "*.ipynb"); {
	case p.notebook == "" && len(own) == 0:
		p.notebook = filepath.Join(p.examples, contents)
	case p.notebook == "" || isThere(p.notebook):
	case isExample || isThere(p.examples, name):
		p.notebook = filepath.Join(p.examples, name)
	default:
		return place{}, fmt.Errorf("%s: no such notebook;%s to create one, run fence lab without an argument",
			target, usererr.Hint(" did you mean the example %q?", name, exampleNames()))
	}
	return p, nil
}

func isThere(path ...string) bool {
	_, err := os.Stat(filepath.Join(path...))
	return err == nil
}

// settle finds the checkout and the examples, and widens the root to take them in.
func (p *place) settle(wantsExample bool) {
	if p.checkout = checkoutAround(p.root); p.checkout != "" {
		p.root, p.examples = p.checkout, filepath.Join(p.checkout, "notebooks")
		return
	}
	if here, err := os.Getwd(); err == nil {
		p.checkout = checkoutAround(here)
	}
	if filepath.Base(p.root) == "examples" && (wantsExample || isThere(p.root, firstExample)) {
		p.root = filepath.Dir(p.root) // examples get no examples of their own
	}
	p.examples = filepath.Join(p.root, "examples")
}

// checkoutAround returns the checkout of this module that a folder is in, or "".
func checkoutAround(dir string) string {
	for ; ; dir = filepath.Dir(dir) {
		mod, _ := os.ReadFile(filepath.Join(dir, "go.mod")) // most folders have none
		if directive(mod, "module") == ours("module") && isThere(dir, "cmd", "fence-kernel") && isThere(dir, "notebooks") {
			return dir
		}
		if dir == filepath.Dir(dir) {
			return ""
		}
	}
}

func exampleNames() []string {
	entries, _ := examples.ReadDir("examples") // it is embedded
	return sliceutil.Map(entries, fs.DirEntry.Name)
}

// prepare makes the folder, and brings its examples up to date.
func (l *lab) prepare(p place) error {
	if p.root == p.checkout {
		return nil
	}
	if err := os.MkdirAll(p.root, 0o777); err != nil {
		return err
	}
	written, err := addExamples(p.examples)
	switch {
	case err != nil && !isThere(cmp.Or(p.notebook, p.root)):
		return fmt.Errorf("the examples cannot be written: %w", err)
	case err != nil: // the user's own notebooks do not need them
		l.say("the examples cannot be written: %v", err)
	case written > 0:
		l.say("wrote %s of the examples in %s", frame.Counted(written, "file"), p.examples)
	}
	return nil
}

var linkUpwards = lazyregexp.New(`!?\[([^][]*)\]\(((?:\.\./)+)([^)]*)\)`)

// relinked returns a page of the manual for the folder of examples, given its path in a checkout. A link to a file that
// only a checkout has becomes text.
func relinked(pagePath string, page []byte) []byte {
	return linkUpwards.ReplaceAllFunc(page, func(link []byte) []byte {
		m := linkUpwards.FindStringSubmatch(string(link))
		text, up := m[1], m[2]
		target := path.Join(path.Dir(pagePath), up, m[3])
		switch folder, name, _ := strings.Cut(target, "/"); folder {
		case "data", "docs":
			return link
		case "notebooks":
			return fmt.Appendf(nil, "[%s](%s%s)", text, up, name)
		}
		return fmt.Appendf(nil, "%s (`%s` in Fence's repository)", text, target)
	})
}

// writeNew writes a file unless there is something of its name.
func writeNew(name string, content []byte) (isNew bool, err error) {
	if _, err := os.Lstat(name); err == nil {
		return false, nil
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return false, err
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if errors.Is(err, fs.ErrExist) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Close()); err != nil {
		os.Remove(name) // or half of it would stay for ever
	}
	return err == nil, err
}
