//go:build unix

package lab

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"fence/cmd/shell"
)

// lab is one start.
type lab struct {
	Options
	ctx    context.Context
	cache  string // the user's, for Go and Jupyter if they are installed on request
	home   string // the kernel, its tools, and Jupyter's settings
	source string // the module that cells import
	goTool
}

// Run does what the options say. If that is to start Jupyter, the process becomes Jupyter, and Run returns only an error.
// Whatever would stop the start is said before the minutes of building.
func Run(ctx context.Context, o Options) error {
	p, err := findPlace(o.Target)
	if err != nil {
		return err
	}
	l := &lab{Options: o, ctx: ctx}
	if err := l.chooseHome(p.checkout); err != nil {
		return err
	}
	serves := !o.SetupOnly && !o.InstallKernel
	if serves {
		if _, err := freePort(o.Port); err != nil {
			return err
		}
	}
	jupyter, err := l.findTools(serves || o.InstallJupyter)
	if err != nil {
		return err
	}
	if !o.InstallKernel {
		if err := l.prepare(p); err != nil {
			return err
		}
	}
	if err := l.setUp(p.checkout != ""); err != nil {
		return err
	}
	switch {
	case o.InstallKernel:
		return l.installKernel()
	case o.SetupOnly:
		l.say("the kernel is ready; to use it in your own Jupyter, set JUPYTER_PATH=%s", shell.Quoted(l.home))
		return nil
	}
	return l.serve(jupyter, p)
}

func (l *lab) say(format string, args ...any) {
	fmt.Fprintf(l.Messages, "fence: "+format+"\n", args...)
}

// chooseHome decides where things go.
func (l *lab) chooseHome(checkout string) error {
	cache, err := os.UserCacheDir()
	if err == nil {
		l.cache = filepath.Join(cache, "fence")
	}
	switch {
	case checkout != "":
		l.home, l.source = filepath.Join(checkout, ".jupyter"), checkout
		if err != nil {
			l.cache = l.home
		}
	case err != nil:
		return fmt.Errorf("cannot find a cache folder for the kernel: %w", err)
	default:
		l.home = filepath.Join(l.cache, "lab")
		l.source = filepath.Join(l.home, "source")
	}
	if strings.ContainsAny(l.home, ",:") { // GoNB splits its list of modules at one, and PATH is split at the other
		return fmt.Errorf("%s: the notebook kernel cannot run in a folder with a comma or a colon in its path", l.home)
	}
	return nil
}

// lock makes a folder, and waits until no other start works in it. Closing the file lets the next one in.
func (l *lab) lock(folder string) (*os.File, error) {
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return nil, err
	}
	f, err := os.Create(filepath.Join(folder, "lock"))
	if err != nil {
		return nil, err
	}
	if errors.Is(syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK) {
		l.say("waiting for another fence lab process to finish its setup")
		_ = syscall.Flock(int(f.Fd()), syscall.LOCK_EX) // some file systems have no locks; the set-up goes on there
	}
	return f, nil
}
