//go:build unix

package lab

import (
	"cmp"
	"errors"
	"fmt"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"fence/cmd/shell"
)

// goTool is the Go that builds cells.
type goTool struct{ goBin, goFlags, goArch string }

// need is a program that Fence does not bring.
type need struct {
	name    string
	find    func() error  // says what is wrong
	command string        // installs it on this system
	offer   *installation // nil if there is no installer
	flag    string        // accepts the offer, or is ""
	agreed  bool          // that flag is given
}

// findTools finds Go and, if it is wanted, the program that starts Jupyter. It tells of all that are missing at once.
func (l *lab) findTools(withJupyter bool) (jupyter string, err error) {
	release, _ := os.ReadFile("/etc/os-release") // without it the advice is general
	goFolder := filepath.Join(l.cache, "go")
	needs := []need{{name: "Go", find: l.findGo, command: goAdvice(runtime.GOOS, runtime.GOARCH, l.cache),
		offer: condaInstallation("Go", goFolder, "go-nocgo>="+ours("go"),
			filepath.Join(goFolder, "bin", "go"), "version")}}
	if withJupyter {
		find := func() (err error) {
			jupyter, err = l.findJupyter()
			return err
		}
		flag := "--install-jupyter"
		if l.Jupyter != "" {
			flag += " --jupyter " + l.Jupyter
		}
		needs = append(needs, need{"Jupyter", find, jupyterAdvice(runtime.GOOS, string(release), l.Jupyter),
			l.jupyterInstallation(), flag, l.InstallJupyter})
	}
	var missing []string
	for _, n := range needs {
		if l.ctx.Err() == nil && !l.meet(n) {
			missing = append(missing, n.name)
		}
	}
	if missing != nil {
		err = fmt.Errorf("install %s, and start again", strings.Join(missing, " and "))
	}
	return jupyter, cmp.Or(l.ctx.Err(), err)
}

// meet finds a program, or installs it if the user wants that, or says how to. A command is alone on its line, so that
// it can be copied.
func (l *lab) meet(n need) bool {
	wrong := n.find()
	if wrong == nil || l.ctx.Err() != nil {
		return wrong == nil
	}
	switch {
	case n.offer == nil && n.agreed:
		l.say("%s needs micromamba, conda or python3, and found none", n.flag)
	case n.offer == nil:
	case n.agreed || l.agrees(n.offer):
		err := l.installProgram(n.offer, n.find)
		if err == nil {
			wrong = n.find()
		} else {
			l.say("%s was not installed: %v", n.offer.name, err)
		}
	case l.Answers == nil && n.flag != "":
		l.say("%s is missing. To install it, run fence lab %s", n.name, n.flag)
		l.say("or, to install it yourself, run:\n\n    %s\n", n.command)
		return false
	}
	if wrong != nil {
		l.say("%v; to install it, run:\n\n    %s\n", wrong, n.command)
	}
	return wrong == nil
}

// findGo takes the first Go that is new enough, or can fetch one that is.
func (l *lab) findGo() error {
	least, wrong := "go"+ours("go"), errors.New("notebooks need Go, which is missing")
	names := []string{"go"}
	if folder := filepath.Join(l.cache, "go"); isComplete(folder) {
		names = append(names, filepath.Join(folder, "bin", "go"))
	}
	for _, name := range names {
		if _, err := exec.LookPath(name); err != nil {
			continue
		}
		env := l.goEnv(name)
		if version.Compare(env[0], least) < 0 && env[3] == "auto" {
			l.say("%s is too old, so the go command will download %s", env[0], least)
			env = l.goEnv(name, "GOTOOLCHAIN="+least)
		}
		if found, _, _ := strings.Cut(env[0], " "); strings.HasPrefix(found, "devel") || version.Compare(found, least) >= 0 {
			l.goTool = goTool{filepath.Join(env[1], "bin"), env[2], env[4]}
			return nil
		}
		wrong = fmt.Errorf("notebooks need Go %s or newer, but found %s", ours("go"),
			cmp.Or(env[0], "a go command that does not start"))
	}
	return wrong
}

// goEnv returns the version, root, flags, GOTOOLCHAIN and architecture of a Go, or five empty texts.
func (l *lab) goEnv(name string, env ...string) []string {
	cmd := command(l.ctx, name, "env", "GOVERSION", "GOROOT", "GOFLAGS", "GOTOOLCHAIN", "GOHOSTARCH")
	cmd.Dir, cmd.Env = "/", append(os.Environ(), env...) // a module of the user's may ask for another Go
	said, _ := cmd.Output()
	return append(strings.Split(string(said), "\n"), "", "", "", "")[:5]
}

// findJupyter returns the program that starts the wanted kind of Jupyter, on PATH or in the user's cache.
func (l *lab) findJupyter() (string, error) {
	folders := []string{l.jupyterFolder("lab"), l.jupyterFolder("notebook")}
	for _, kind := range []string{"lab", "notebook"} {
		if cmp.Or(l.Jupyter, kind) != kind {
			continue
		}
		if path, err := exec.LookPath("jupyter-" + kind); err == nil {
			return path, nil
		}
		for _, folder := range folders {
			path := filepath.Join(folder, "bin", "jupyter-"+kind)
			// An upgrade of the system's Python, for example, breaks a virtual environment.
			if isComplete(folder) && command(l.ctx, path, "--version").Run() == nil {
				return path, nil
			}
		}
	}
	if l.Jupyter != "" {
		return "", fmt.Errorf("jupyter-%s is missing", l.Jupyter)
	}
	return "", errors.New("notebooks need Jupyter, which is missing")
}

// goAdvice returns the command that installs Go. The packages of most Linux systems are too old.
func goAdvice(system, arch, cache string) string {
	if system == "darwin" {
		return "brew install go"
	}
	release := runtime.Version() // it has the newest fixes that this program knows of
	if !version.IsValid(release) {
		release = "go" + ours("go")
	}
	return fmt.Sprintf("mkdir -p %s && curl -fL https://go.dev/dl/%s.%s-%s.tar.gz | tar -xzC %[1]s", shell.Quoted(cache), release, system, arch)
}

// jupyterAdvice returns the command that installs a Jupyter of a kind, or of any kind, on a system with that os-release.
func jupyterAdvice(system, release, kind string) string {
	var names []string
	for line := range strings.Lines(release) {
		if key, value, _ := strings.Cut(line, "="); key == "ID" || key == "ID_LIKE" {
			names = append(names, strings.Fields(strings.Trim(value, "\"'\n"))...)
		}
	}
	switch {
	case slices.Contains(names, "debian") && kind != "lab": // only the newest releases have JupyterLab
		return "sudo apt install jupyter-notebook"
	case kind == "notebook":
		return "pipx install notebook"
	case system == "darwin":
		return "brew install jupyterlab"
	case len(names) > 0 && names[0] == "fedora":
		return "sudo dnf install jupyterlab"
	case slices.Contains(names, "arch"):
		return "sudo pacman -S jupyterlab"
	}
	return "pipx install jupyterlab"
}
