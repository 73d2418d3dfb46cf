//go:build unix

package shortcut

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// The tools whose calls are recorded, each in a file of its name.
const compileTool, linkTool = "compile", "link"

// call is a call of the compiler or the linker for package main. Its Flags lack the output, the
// configuration file and the build ID, which differ between programs.
type call struct {
	Tool, Input  string
	Flags, Env   []string
	Packages     map[string]string // the archive of each import path
	Modules      string            // the linker's build information
	HasTemporary bool              // an archive is in the work folder of go build, and not in the build cache
}

// Record is the -toolexec program of go build. Its arguments are [Builder.Folder] and a command, by which it replaces
// this process.
func Record(args []string) error {
	if len(args) < 2 {
		return errors.New("needs a folder and a command")
	}
	folder, command := args[0], args[1:]
	if c, ok := parseCall(command); ok {
		_ = writeJSON(filepath.Join(folder, filepath.Base(c.Tool)), c) // without it there is no shortcut
	}
	path, err := exec.LookPath(command[0])
	if err != nil {
		return err
	}
	return syscall.Exec(path, command, os.Environ())
}

var (
	// valueFlags are the known flags of the tools whose value is the next argument.
	valueFlags = slices.Concat(fileFlags, []string{"-buildid", "-p", "-trimpath", "-goversion", "-installsuffix", "-X"})
	// fileFlags name the temporary files of go build, so they are not repeated. Go 1.28 has the compiler write the
	// linker's object to the file of -linkobj, and then appends it to the output. Without that flag, the compiler
	// writes both parts to the output itself.
	fileFlags = []string{"-o", "-importcfg", "-linkobj"}
	// singleFlag matches the other known flags. None of them makes a tool read or write a further file.
	singleFlag = regexp.MustCompile(`^-(complete|nolocalimports|pack|shared|race|[swlNB]|` +
		`(lang|c|dwarf|buildmode|buildid|extld|X)=.*)$`)
)

// parseCall returns the call that a command makes. ok is false unless it compiles main.go alone or links it, with known
// flags.
func parseCall(command []string) (c call, ok bool) {
	c = call{Tool: command[0], Env: os.Environ()}
	values, args := map[string]string{}, command[1:]
	for len(args) > 1 {
		flag, n := args[0], 1
		if slices.Contains(valueFlags, flag) {
			values[flag], n = args[1], 2
		} else if !singleFlag.MatchString(flag) {
			return c, false
		}
		if !slices.Contains(fileFlags, flag) && !strings.HasPrefix(flag, "-buildid") {
			c.Flags = append(c.Flags, args[:n]...)
		}
		args = args[n:]
	}
	tool := filepath.Base(c.Tool)
	if len(args) == 0 {
		return c, false
	}
	c.Input = args[0]
	isMain := tool == compileTool && values["-p"] == "main" && filepath.Base(c.Input) == "main.go"
	return c, (isMain || tool == linkTool) && c.readConfig(values["-importcfg"]) == nil
}

// readConfig reads the file of the flag -importcfg. It leaves out the tool's input, which is package main.
func (c *call) readConfig(path string) error {
	text, err := os.ReadFile(path)
	work := filepath.Dir(filepath.Dir(path)) + "/"
	c.Packages = map[string]string{}
	for line := range strings.Lines(string(text)) {
		verb, rest, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		switch name, archive, _ := strings.Cut(rest, "="); {
		case verb == "#", verb == "packagefile" && archive == c.Input:
		case verb == "packagefile":
			c.Packages[name] = archive
			c.HasTemporary = c.HasTemporary || strings.HasPrefix(archive, work)
		case verb == "modinfo":
			c.Modules = rest
		default:
			return fmt.Errorf("unknown line %q", line)
		}
	}
	return err
}

// run repeats the call for other files. Each program needs its own build ID: with the recorded one, go build would
// later take it for the recorded program, and without any, macOS would refuse it.
func (c call) run(id, config, input, output string) error {
	var text strings.Builder
	for name, archive := range c.Packages {
		fmt.Fprintf(&text, "packagefile %s=%s\n", name, archive)
	}
	if c.Modules != "" {
		fmt.Fprintln(&text, "modinfo", c.Modules)
	}
	if err := os.WriteFile(config, []byte(text.String()), 0o600); err != nil {
		return err
	}
	own := []string{"-o", output, "-importcfg", config, "-buildid", id, input}
	cmd := exec.Command(c.Tool, slices.Concat(c.Flags, own)...)
	cmd.Env = c.Env
	return cmd.Run()
}

// markerSize is the length of the markers around a program's build information.
const markerSize = 16

// merge adds the packages and the modules of an earlier call of the linker, and reports whether that was possible.
func (c *call) merge(earlier call) bool {
	marked, ours, err := c.buildInfo()
	_, theirs, earlierErr := earlier.buildInfo()
	if cmp.Or(err, earlierErr) != nil || !slices.Equal(c.Flags, earlier.Flags) {
		return false
	}
	packages := maps.Clone(earlier.Packages)
	for name, archive := range c.Packages {
		if cmp.Or(packages[name], archive) != archive {
			return false
		}
		packages[name] = archive
	}
	// The cache of sweeps reads these modules, to notice one that has been replaced.
	ours.Deps = append(ours.Deps, theirs.Deps...)
	slices.SortFunc(ours.Deps, func(a, b *debug.Module) int { return cmp.Compare(a.Path, b.Path) })
	ours.Deps = slices.CompactFunc(ours.Deps, func(a, b *debug.Module) bool { return a.Path == b.Path })
	c.Packages = packages
	c.Modules = strconv.Quote(marked[:markerSize] + ours.String() + marked[len(marked)-markerSize:])
	return true
}

// buildInfo returns the build information with its markers, and parsed.
func (c call) buildInfo() (marked string, info *debug.BuildInfo, err error) {
	marked, err = strconv.Unquote(c.Modules)
	if err != nil || len(marked) < 2*markerSize {
		return "", nil, errors.New("no build information")
	}
	info, err = debug.ParseBuildInfo(marked[markerSize : len(marked)-markerSize])
	return marked, info, err
}
