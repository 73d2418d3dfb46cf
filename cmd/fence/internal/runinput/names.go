package runinput

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/shell"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/scenario"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
)

// FamilyNamed returns the family of an argument such as mutex/token-ring, unless there is a file of that name, and the
// algorithm.
func FamilyNamed(name string) (*protocol.Family, string) {
	name = WithFamily(name)
	family, algorithm, _ := strings.Cut(name, "/")
	if _, err := os.Stat(name); err == nil {
		return nil, ""
	}
	return families.Named(family), algorithm
}

// FindFamily returns the family of that name, or an error that names the nearest.
func FindFamily(name string) (*protocol.Family, error) {
	if f := families.Named(name); f != nil {
		return f, nil
	}
	names := sliceutil.Map(families.All, func(f *protocol.Family) string { return f.Name })
	if near := frame.Nearest(name, names); near != "" {
		return nil, fmt.Errorf("unknown family %q; did you mean %q?", name, near)
	}
	return nil, fmt.Errorf("unknown family %q; must be one of %s", name, strings.Join(names, ", "))
}

// AlgorithmsNamed returns FAMILY/ALGORITHM for each family that has an algorithm of that name.
func AlgorithmsNamed(name string) (full []string) {
	for _, f := range families.All {
		if a, err := f.Algorithm(name); err == nil {
			full = append(full, f.Name+"/"+a.Name)
		}
	}
	return full
}

// WithFamily completes the bare name of an algorithm that only one family has. A file, a family or a built-in scenario
// of the same name takes precedence.
func WithFamily(name string) string {
	if strings.Contains(name, "/") || families.Named(name) != nil || slices.Contains(scenario.Shipped(), name) {
		return name
	}
	full := AlgorithmsNamed(name)
	if _, missing := os.Stat(name); missing == nil || len(full) != 1 {
		return name
	}
	return full[0]
}

// unknownName returns the error for an argument that names no file, scenario or algorithm.
func (in *Input) unknownName(name string) error {
	if full := AlgorithmsNamed(name); len(full) > 1 {
		return fmt.Errorf("%q is an algorithm of several families; name one of them: %s", name,
			textutil.Join(full, "or"))
	}
	known := scenario.Shipped()
	for _, f := range families.All {
		known = append(known, f.AlgorithmNames()...)
	}
	hint := usererr.Hint(" (did you mean %q?)", name, known)
	others := Suggest(in.cmd.Root(), name)
	switch {
	case in.cmd.Name() == "history" && strings.ContainsAny(name, "(["):
		return cli.WithHint(fmt.Errorf("%q is not a file; to check it as a history, pass it on standard input", name),
			[]string{"  echo " + shell.Quoted(name) + " | fence history -"})
	case in.cmd.Name() == "history" && strings.Contains(name, "="):
		return withNotation(fmt.Errorf("%q is neither a file nor a history", name))
	case in.readsLogs:
		return fmt.Errorf("%s: there is no such file or folder%s", name, hint)
	case others != "":
		return fmt.Errorf("%q is neither a file nor a built-in scenario or algorithm%s", name, others)
	case in.cmd.Name() == "explain":
		return fmt.Errorf("%q is neither a file nor a lesson%s\nevery algorithm has a lesson; "+
			"fence run --list lists the families, and fence run --list mutex lists one family's algorithms", name, hint)
	}
	return fmt.Errorf("%q is neither a file nor a built-in scenario or algorithm%s; fence run --list lists them",
		name, hint)
}

// shipped opens a scenario that comes with the program.
func (in *Input) shipped(name string) (io.ReadCloser, error) {
	if text, err := scenario.Source(name); err == nil {
		return io.NopCloser(bytes.NewReader(text)), nil
	}
	family, algorithm, hasSlash := strings.Cut(name, "/")
	isPath := strings.Contains(name, ".") || in.readsLogs && AlgorithmsNamed(algorithm) == nil
	if hasSlash && !isPath {
		_, err := FindFamily(family)
		return nil, fmt.Errorf("%s: there is no such file, and %w", name, err)
	}
	if !in.readsLogs && strings.ContainsAny(name, `./\`) {
		return nil, fmt.Errorf("%s: there is no such file", name)
	}
	return nil, in.unknownName(name)
}
