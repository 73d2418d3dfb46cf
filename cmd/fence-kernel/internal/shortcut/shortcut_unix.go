//go:build unix

package shortcut

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"fence/cmd/fence-kernel/internal/codec"
)

// Builder builds programs that consist of main.go in the current folder.
type Builder struct {
	Command  func(args ...string) *exec.Cmd // returns a call of the go command
	Flags    []string                       // of go build
	Overlay  []string                       // a further flag, which must differ if the files that it names do
	Output   string                         // the path of the program
	Folder   string                         // for the builder's files; it must be private to the user
	Recorder string                         // a program that passes its arguments to [Record]
	Stopped  func() bool                    // reports whether the user has interrupted the build
}

// Way says how a program was built.
type Way string

// The ways, from the slowest to the fastest.
const (
	GoBuild  Way = "go build"
	Replayed Way = "replayed" // by the recorded calls
	Reused   Way = "reused"   // it had been built before
)

// stateFile holds a [state].
const stateFile = "state"

// state is what a builder remembers between programs.
type state struct {
	Shortcut *shortcut
	// Recordings counts the recorded builds. It is added to main.go with the builder's folder, because go build calls
	// no tool for a program that it has cached.
	Recordings int
}

// A shortcut holds the calls with which go build has built earlier programs, and all packages of these programs.
type shortcut struct {
	Compile, Link call
	Inputs        inputs
	Context       string // see [Builder.context]
	Stamp         string // of the inputs, when go build read them
	Spoiled       bool   // an input has changed; Stamp is then that of the last build
	ID            string // stays the same when packages are added
}

func (b Builder) path(name string) string { return filepath.Join(b.Folder, name) }

func writeJSON(path string, v any) error {
	text, err := json.Marshal(v)
	return cmp.Or(err, os.WriteFile(path, text, 0o600))
}

func readJSON(path string, v any) error {
	text, err := os.ReadFile(path)
	return cmp.Or(err, json.Unmarshal(text, v))
}

// Build writes source to main.go, and builds it. A compile error is that of go build.
func (b Builder) Build(source string) (Way, error) {
	if err := cmp.Or(os.MkdirAll(b.Folder, 0o700), os.WriteFile("main.go", []byte(source), 0o600)); err != nil {
		return GoBuild, err
	}
	if !b.isOrdinary(source) {
		return GoBuild, b.goBuild()
	}
	var known state
	if readJSON(b.path(stateFile), &known) != nil {
		known = state{}
	}
	s := known.Shortcut
	if s != nil && s.Context != b.context() {
		s = nil
	}
	if s != nil {
		if stamp, _ := s.Inputs.stamp(); stamp != s.Stamp {
			// go build will probably compile a package, and then a recording would be useless.
			s.Stamp, s.Spoiled = stamp, true
			_ = writeJSON(b.path(stateFile), known) // without it, the old stamp still differs
			return GoBuild, b.goBuild()
		}
	}
	if s != nil && s.Spoiled {
		s = nil
	}
	if s != nil && s.provides(source) {
		if way, err := b.take(s, source); err == nil || b.Stopped() {
			return way, err
		}
		s = nil // go build reports the error, or refills an emptied build cache
	}
	return GoBuild, b.record(source, s, known.Recordings)
}

// context returns a digest of the flags, the environment and the names of the sources beside main.go.
func (b Builder) context() string {
	text := fmt.Appendf(nil, "%q %q %q %q", b.Flags, b.Overlay, os.Environ(), sourcesIn("."))
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

func (b Builder) goBuild(flags ...string) error {
	_, err := b.Command(slices.Concat([]string{"build", "-o", b.Output}, flags, b.Flags, b.Overlay)...).Output()
	return err
}

var (
	// goDirective matches the comments on which go build itself acts.
	goDirective = regexp.MustCompile(`//go:(embed|debug|build)`)
	// ordinaryFlag matches the flags of go build that make it read no further files.
	ordinaryFlag = regexp.MustCompile(`^--?(ldflags|gcflags|tags|trimpath|race|modcacherw|p|v|buildvcs=false)(=|$)`)
)

// isOrdinary reports whether go build would do no more than compile and link main.go.
func (b Builder) isOrdinary(source string) bool {
	// The go command looks into its own settings if GOFLAGS is empty, and cannot parse a recorder with a quote.
	flags := os.Getenv("GOFLAGS")
	if flags == "" || strings.Contains(b.Recorder+b.Folder, "'") || goDirective.MatchString(source) {
		return false
	}
	return !slices.ContainsFunc(slices.Concat(strings.Fields(flags), b.Flags), func(flag string) bool {
		return !ordinaryFlag.MatchString(flag)
	})
}

// provides reports whether the shortcut has all that a program imports. Only go build knows who may import an internal
// package.
func (s *shortcut) provides(source string) bool {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ImportsOnly)
	if err != nil {
		return false
	}
	for _, spec := range file.Imports {
		path := strings.Trim(spec.Path.Value, "`\"")
		if !codec.IsImportable(path) || path != "unsafe" && s.Link.Packages[path] == "" {
			return false
		}
	}
	return true
}

// take builds the program by a shortcut.
func (b Builder) take(s *shortcut, source string) (Way, error) {
	id := s.programID(source)
	os.Remove(b.Output) // it may be a link to a saved program, which must not be overwritten
	if b.restore(id) == nil {
		return Reused, nil
	}
	archive, config := b.path("main.a"), b.path("importcfg")
	compile := s.Compile
	compile.Packages = s.Link.Packages
	if err := compile.run(id, config, compile.Input, archive); err != nil {
		return Replayed, err
	}
	if err := s.Link.run(id, config, archive, b.Output); err != nil {
		return Replayed, err
	}
	b.save(id)
	return Replayed, nil
}

// programID identifies the program that the shortcut builds from a source.
func (s *shortcut) programID(source string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(s.ID+source)))
}

// record builds the program with go build, and stores a shortcut for later ones if that is safe. The new shortcut
// includes earlier, which is nil or still valid.
func (b Builder) record(source string, earlier *shortcut, recordings int) error {
	numbered := fmt.Sprintf("%s\n// %q %d\n", source, b.Folder, recordings)
	if err := os.WriteFile("main.go", []byte(numbered), 0o600); err != nil {
		return err
	}
	os.Remove(b.path(compileTool))
	os.Remove(b.path(linkTool))
	begun := time.Now()
	if err := b.goBuild(fmt.Sprintf("-toolexec='%s' '%s'", b.Recorder, b.Folder)); err != nil {
		return err
	}
	s := new(shortcut)
	if cmp.Or(readJSON(b.path(compileTool), &s.Compile), readJSON(b.path(linkTool), &s.Link)) != nil {
		return nil
	}
	next := state{Shortcut: earlier, Recordings: recordings + 1}
	if b.complete(s, earlier, begun) == nil {
		next.Shortcut = s
		b.save(s.programID(source))
	}
	_ = writeJSON(b.path(stateFile), next) // without it, the next program is built by go build too
	return nil
}

// complete adds the inputs to a shortcut that has been recorded since begun. After an error it must not be used.
func (b Builder) complete(s, earlier *shortcut, begun time.Time) error {
	if s.Link.HasTemporary {
		return errors.New("go build has compiled a package, and removed its archive")
	}
	added := maps.Clone(s.Link.Packages)
	if earlier != nil && s.Link.merge(earlier.Link) {
		s.ID, s.Inputs = earlier.ID, earlier.Inputs
		maps.DeleteFunc(added, func(path, _ string) bool { return earlier.Link.Packages[path] != "" })
	}
	s.Inputs.Files = append(slices.Clip(s.Inputs.Files), s.Compile.Tool, s.Link.Tool, b.Command().Path)
	if err := s.Inputs.add(slices.Collect(maps.Keys(added))); err != nil {
		return err
	}
	var settled time.Time
	s.Stamp, settled = s.Inputs.stamp()
	s.Context = b.context()
	s.ID = cmp.Or(s.ID, rand.Text())
	if !settled.Before(begun) {
		return errors.New("a file may have changed after go build read it")
	}
	return nil
}
