//go:build unix

package main

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"

	"fence/cmd/fence-kernel/internal/cells"
	"fence/cmd/fence-kernel/internal/output"
	"fence/cmd/fence-kernel/internal/store"
	"fence/internal/notebook/cellserver"
)

// enteredEnv is set in a process that has the environment of the notebook, and not that of GoNB.
const enteredEnv = "FENCE_KERNEL_ENTERED"

// enter gives this process the folder and the environment of the notebook.
func enter(p *store.Process) error {
	os.Setenv(enteredEnv, "yes")
	os.Setenv("GONB_DIR", cmp.Or(p.Dir, os.Getenv("GONB_DIR")))
	return p.Enter()
}

// launch calls start with the notebook's process, unless an earlier command of the cell has failed or was interrupted.
// An error fails the cell.
func launch(start func(p *store.Process) error) {
	files := kernelFiles()
	if files.hasFailed() || files.read(interruptFile) != "" {
		return
	}
	p, err := store.ReadProcess(string(files))
	if err == nil {
		err = start(p)
	}
	if err != nil {
		store.Fail(string(files), err.Error())
	}
}

// startProgram replaces this process by the program of the cell; see [builder.addLauncher].
func startProgram(p *store.Process) error {
	if err := cmp.Or(os.Rename(os.Args[0]+"~", os.Args[0]), enter(p)); err != nil {
		return err
	}
	args := os.Args
	if len(args) == 3 && args[1] == cells.EncodedArguments {
		typed, err := hex.DecodeString(args[2])
		if err != nil {
			return err
		}
		args = append([]string{args[0]}, splitWords(string(typed))...)
	}
	return syscall.Exec(args[0], args, os.Environ())
}

// runCommand carries out a command of [cells.Translation.DelegateCommands].
func runCommand(p *store.Process) error {
	typed, err := hex.DecodeString(strings.Join(os.Args[1:], ""))
	if err != nil || len(typed) == 0 {
		return errors.New(cells.CommandProgram + " is only for the kernel")
	}
	command, workspace := string(typed), os.Getenv("GONB_TMP_DIR")
	folderErr := enter(p)
	if script, ok := strings.CutPrefix(command, "!*"); ok {
		return execute(os.Chdir(workspace), "/bin/bash", "-c", script)
	} else if script, ok := strings.CutPrefix(command, "!"); ok {
		return execute(folderErr, "/bin/bash", "-c", script)
	}
	words := splitWords(command)
	switch name, args := words[0], words[1:]; {
	case name == "%cd":
		err = changeFolder(p, args)
	case name == "%env":
		err = setVariable(p, args)
	case folderErr != nil:
		err = folderErr
	case name == "%%writefile", name == "%capture":
		err = writeTo(name, args)
	case name == "%%bash", name == "%%sh":
		err = execute(nil, name[2:], args...)
	case name == "%%script" && len(args) > 0:
		err = execute(nil, args[0], args[1:]...)
	default:
		err = errors.New("the command is incomplete")
	}
	if err != nil {
		return fmt.Errorf("%s: %w", strings.TrimSpace(command), err)
	}
	return nil
}

// execute replaces this process by a program, unless its folder could not be entered.
func execute(folderErr error, program string, args ...string) error {
	path, err := exec.LookPath(program)
	if err := cmp.Or(folderErr, err); err != nil {
		return err
	}
	output.Divert(string(kernelFiles()))
	return syscall.Exec(path, append([]string{program}, args...), os.Environ())
}

// splitWords splits a command at blanks outside double quotes. Inside them, \n, \t, \" and \\ are escapes. Any other
// backslash stays, as in the regular expression "\d+".
func splitWords(command string) []string {
	const inQuotes = `"(?:\\.|[^"\\])*"?`
	unescape := strings.NewReplacer(`\n`, "\n", `\t`, "\t", `\\`, `\`, `\"`, `"`, `"`, "")
	words := regexp.MustCompile(`(?:`+inQuotes+`|[^\s"])+`).FindAllString(command, -1)
	quoted := regexp.MustCompile(inQuotes)
	for i, word := range words {
		words[i] = quoted.ReplaceAllStringFunc(word, unescape.Replace)
	}
	return words
}

// pathArgument returns the absolute path that is the only argument. It may start with ~ or ~user.
func pathArgument(args []string) (path string, err error) {
	if len(args) != 1 || args[0] == "" {
		return "", errors.New("give one path, in double quotes if it has blanks")
	}
	first, rest, _ := strings.Cut(args[0], "/")
	switch {
	case first == "":
		return args[0], nil
	case first == "~":
		first, err = os.UserHomeDir()
	case first[0] == '~':
		owner, err := user.Lookup(first[1:])
		if err != nil {
			return "", fmt.Errorf("%w; for a name that starts with ~, write ./%s", err, args[0])
		}
		first = owner.HomeDir
	default:
		first = filepath.Join(os.Getenv("GONB_DIR"), first)
	}
	return filepath.Join(first, rest), err
}

func changeFolder(p *store.Process, args []string) error {
	if len(args) == 0 {
		fmt.Printf("Current directory: %q\n", os.Getenv("GONB_DIR"))
		return nil
	}
	path, err := pathArgument(args)
	if err := cmp.Or(err, os.Chdir(path)); err != nil {
		return err
	}
	if p.Dir, err = syscall.Getwd(); err != nil {
		return err
	}
	fmt.Printf("Changed directory to %q\n", p.Dir)
	return p.Write(string(kernelFiles()))
}

func setVariable(p *store.Process, args []string) error {
	if len(args) == 1 {
		args = strings.SplitN(args[0], "=", 2)
	}
	if len(args) != 2 || os.Setenv(args[0], args[1]) != nil {
		return errors.New("give a name and a value, in double quotes if it has blanks")
	}
	p.Env[args[0]], p.BuildEnv[args[0]] = "="+args[1], "="+args[1]
	fmt.Printf("Set: %s=%q\n", args[0], args[1])
	return p.Write(string(kernelFiles()))
}

// writeTo carries out %%writefile, whose text is standard input, or makes the link through which GoNB writes for
// %capture. As in GoNB, the path may have $NAME and ${NAME}.
func writeTo(command string, args []string) error {
	mode, verb := os.O_TRUNC, "written"
	if len(args) > 1 && args[0] == "-a" {
		mode, verb, args = os.O_APPEND, "appended", args[1:]
	}
	if len(args) == 1 {
		args[0] = regexp.MustCompile(`\$\{\w+\}|\$[A-Za-z_]\w*`).ReplaceAllStringFunc(args[0], os.ExpandEnv)
	}
	path, err := pathArgument(args)
	if err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|mode, 0o666)
	if err != nil {
		return err
	}
	if command == "%capture" {
		return cmp.Or(f.Close(), os.Symlink(path, os.Getenv(cellserver.KernelEnv)+cells.CaptureSuffix))
	}
	_, err = io.Copy(f, os.Stdin)
	if err = cmp.Or(err, f.Close()); err == nil {
		fmt.Fprintf(os.Stderr, "Cell contents %s to %q.\n", verb, args[0])
	}
	return err
}
