//go:build unix

package lab

import (
	"cmp"
	"crypto/rand"
	_ "embed" // Jupyter's configuration
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

const (
	loopback  = "127.0.0.1"
	usualPort = 8888
)

// freePort returns the port that is asked for, or with 0 the first free one from the usual one on.
func freePort(asked int) (int, error) {
	for port := cmp.Or(asked, usualPort); ; port++ {
		l, err := net.Listen("tcp", net.JoinHostPort(loopback, strconv.Itoa(port)))
		if err == nil {
			return port, l.Close()
		}
		if asked != 0 || port == usualPort+100 {
			return 0, fmt.Errorf("port %d is in use or not allowed; choose another with --port", port)
		}
	}
}

// labSettings are what JupyterLab begins with, by their files. The user may change them there.
var labSettings = map[string]string{
	"docmanager-extension/plugin":     `{"defaultViewers": {"markdown": "Markdown Preview"}}`, // notebooks link to the manual
	"apputils-extension/notification": `{"fetchNews": "false", "checkForUpdates": false}`,
}

//go:embed jupyter_config.py
var jupyterConfig []byte

// serve replaces this process by Jupyter, which so gets the signals and gives the exit code.
func (l *lab) serve(jupyter string, p place) error {
	port, err := freePort(l.Port)
	if err != nil {
		return err
	}
	for name, content := range labSettings {
		file := filepath.Join(l.home, "config", "lab", "user-settings", "@jupyterlab", name+".jupyterlab-settings")
		if _, err := writeNew(file, []byte(content)); err != nil {
			return err
		}
	}
	if err := replace(filepath.Join(l.home, "config", "jupyter_config.py"), jupyterConfig); err != nil {
		return err
	}
	runtimeDir, err := runtimeFolder(l.home)
	if err != nil {
		return err
	}
	token := cmp.Or(os.Getenv("JUPYTER_TOKEN"), rand.Text())
	paths := slices.DeleteFunc([]string{l.home, os.Getenv("JUPYTER_PATH")}, func(p string) bool { return p == "" })
	for name, value := range map[string]string{"JUPYTER_TOKEN": token, "JUPYTER_PATH": strings.Join(paths, ":"),
		"JUPYTER_CONFIG_DIR": filepath.Join(l.home, "config"), "JUPYTER_DATA_DIR": filepath.Join(l.home, "data"),
		"JUPYTER_RUNTIME_DIR": runtimeDir, "IPYTHONDIR": filepath.Join(l.home, "ipython")} {
		os.Setenv(name, value)
	}
	if p.checkout != "" {
		l.say("cells use the checkout in %s", p.checkout)
	}
	l.say("starting Jupyter; Ctrl-C ends it. Open\n\n    %s\n", address(jupyter, p, port, token))
	if err := l.ctx.Err(); err != nil {
		return err
	}
	return fmt.Errorf("%s: %w", jupyter, syscall.Exec(jupyter, arguments(jupyter, p, port), os.Environ()))
}

// arguments returns Jupyter's command line. With -y the first Ctrl-C ends it and its kernels.
func arguments(jupyter string, p place, port int) []string {
	args := []string{jupyter, "--ip=" + loopback, "--port=" + strconv.Itoa(port), "--port-retries=0", "-y", "--notebook-dir=" + p.root}
	// Any user of the machine could read a kernel's TCP ports, which the token does not protect.
	args = append(args, "--KernelManager.transport=ipc")
	if os.Getuid() == 0 {
		args = append(args, "--allow-root")
	}
	if os.Getenv("DISPLAY")+os.Getenv("WAYLAND_DISPLAY")+os.Getenv("BROWSER") == "" && runtime.GOOS != "darwin" {
		args = append(args, "--no-browser")
	}
	if p.notebook != "" {
		args = append(args, p.notebook)
	}
	return args
}

// address returns that of the notebook. Jupyter prints only that of its list of files, and leaves out a token that it was given.
func address(jupyter string, p place, port int, token string) string {
	below, _ := filepath.Rel(p.root, cmp.Or(p.notebook, p.root)) // both are absolute
	page := "lab/tree"
	switch isLab := filepath.Base(jupyter) == "jupyter-lab"; {
	case !isLab && p.notebook != "":
		page = "notebooks"
	case !isLab:
		page = "tree"
	case p.notebook == "":
		page = "lab"
	}
	u := url.URL{Scheme: "http", Host: net.JoinHostPort(loopback, strconv.Itoa(port)), Path: filepath.Join("/", page, below),
		RawQuery: url.Values{"token": {token}}.Encode()}
	return u.String()
}
