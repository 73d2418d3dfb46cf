//go:build browser

package notebooks

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"
)

// TestBrowserLab starts both Jupyters by fence lab, in a new folder, and ends them as Ctrl-C does. Since it is started here, the
// kernel is the checkout's; scripts/dist-test.sh tries that of an installed program.
func TestBrowserLab(t *testing.T) {
	fence := filepath.Join(t.TempDir(), "fence")
	if said, err := exec.Command("go", "build", "-o", fence, checkout+"/cmd/fence").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	for _, f := range []front{lab, classic} {
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			dir, port := t.TempDir(), freePort(t)
			log, err := os.Create(filepath.Join(dir, "log"))
			if err != nil {
				t.Fatal(err)
			}
			defer log.Close()
			cmd := exec.Command(fence, "lab", filepath.Join(dir, "my study"), "--port", port, "--jupyter", f.name)
			cmd.Env = append(os.Environ(), "PATH="+os.Getenv("PATH")+":"+filepath.Dir(f.path(t)), "DISPLAY=", "WAYLAND_DISPLAY=", "BROWSER=")
			// Ctrl-C implies a terminal, and Jupyter installs its SIGINT handler only if standard input is one.
			// Otherwise an interrupt during a request can leave a worker thread behind, and Python never exits.
			terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
			if err != nil {
				t.Fatal(err)
			}
			defer terminal.Close()
			cmd.Stdin = terminal
			cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = log, log, &syscall.SysProcAttr{Setsid: true}
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { end(cmd) })
			server := "http://127.0.0.1:" + port
			up := answers(server + "/api")
			said, _ := os.ReadFile(log.Name())
			printed, err := url.Parse(regexp.MustCompile(`http://\S+`).FindString(string(said)))
			if !up || err != nil || !strings.HasSuffix(printed.Path, "/examples/00-contents.ipynb") {
				t.Fatalf("it says:\n%s", said)
			}
			for address, want := range map[string]int{
				printed.String():          http.StatusOK,
				server + "/api/contents/": http.StatusForbidden,
				server + "/api/contents/examples/docs/reference/file-formats.md?" + printed.RawQuery: http.StatusOK,
				server + "/api/kernelspecs/fence?" + printed.RawQuery:                                http.StatusOK,
			} {
				r, err := http.Get(address)
				if err != nil {
					t.Fatal(err)
				}
				r.Body.Close()
				if r.StatusCode != want {
					t.Errorf("%s: got %d, want %d", address, r.StatusCode, want)
				}
			}
			if f.name == lab.name {
				checkExport(t, filepath.Join(dir, "my study"),
					server+"/nbconvert/html/%s?sanitize_html=true&"+printed.RawQuery)
			}
			checkKernelSockets(t, cmd.Process.Pid, server+"/api/kernels?"+printed.RawQuery)
			_ = cmd.Process.Signal(os.Interrupt)
			if left := leftOf(cmd.Process.Pid); len(left) > 0 {
				said, _ = os.ReadFile(log.Name())
				t.Errorf("Ctrl-C has left %v; the output is:\n%s", left, said)
			}
		})
	}
}

var rawTag = regexp.MustCompile(`</?[a-z][a-z0-9]*( [a-z-]+="[^<>]*)?/?>`)

// checkExport reads the text of notebooks as JupyterLab exports them by default. address has a verb for the name.
func checkExport(t *testing.T, folder, address string) {
	browser := newBrowser(t)
	for _, name := range []string{"00-start", "03-margin", "30-mutual-exclusion", "99-published-vs-ours"} {
		n, err := Read(pathOf(name))
		if err := cmp.Or(err, n.Write(filepath.Join(folder, name+".ipynb"))); err != nil {
			t.Fatal(err)
		}
		p := &page{T: t, ctx: browser}
		if err := chromedp.Do(browser, chromedp.Navigate(fmt.Sprintf(address, name+".ipynb"))); err != nil {
			t.Fatal(err)
		}
		title, _, _ := strings.Cut(strings.TrimPrefix(n.Cells[0].Source, "# "), "\n")
		text := ask[string](p, `document.body.innerText`)
		if tags := rawTag.FindAllString(text, 10); tags != nil || !strings.Contains(text, title) {
			t.Errorf("%s shows the tags %q, and begins with %.100q", name, tags, text)
		}
	}
}

// checkKernelSockets starts a kernel, and checks that it listens only on Unix sockets in private folders.
func checkKernelSockets(t *testing.T, server int, kernelsURL string) {
	r, err := http.Post(kernelsURL, "application/json", strings.NewReader(`{"name": "fence"}`))
	if err != nil || r.StatusCode != http.StatusCreated {
		t.Fatalf("no kernel starts: %v, %v", r, err)
	}
	r.Body.Close()
	// The relay and GoNB have five sockets each, and the programs of cells connect to two more.
	var tcp, unix []string
	eventually(func() bool {
		tcp, unix = listenersBelow(server)
		return len(tcp)+len(unix) >= 12
	})
	if len(tcp) > 0 || len(unix) != 12 {
		t.Errorf("the kernel listens on TCP at %q, and on %q", tcp, unix)
	}
	for _, path := range unix {
		if folder, err := os.Stat(filepath.Dir(path)); err != nil || folder.Mode().Perm() != 0o700 {
			t.Errorf("%s is not in a private folder (%v)", path, err)
		}
	}
}

// listenersBelow returns the addresses on which the descendants of a process listen. See proc(5) for the tables.
func listenersBelow(pid int) (tcp, unix []string) {
	owned := map[string]bool{}
	for _, process := range descendantsOf(strconv.Itoa(pid)) {
		files, _ := filepath.Glob("/proc/" + process + "/fd/*")
		for _, file := range files {
			target, _ := os.Readlink(file)
			owned[target] = true
		}
	}
	for _, table := range []string{"tcp", "tcp6", "unix"} {
		text, _ := os.ReadFile("/proc/net/" + table) // there may be no IPv6
		for line := range strings.Lines(string(text)) {
			switch f := strings.Fields(line); {
			case table == "unix" && len(f) > 7 && f[3] == "00010000" && owned["socket:["+f[6]+"]"]:
				unix = append(unix, strings.Join(f[7:], " "))
			case table != "unix" && f[3] == "0A" && owned["socket:["+f[9]+"]"]:
				tcp = append(tcp, f[1])
			}
		}
	}
	return tcp, unix
}

func descendantsOf(pid string) (all []string) {
	statuses, _ := filepath.Glob("/proc/[0-9]*/status")
	for _, path := range statuses {
		if status, _ := os.ReadFile(path); strings.Contains(string(status), "\nPPid:\t"+pid+"\n") {
			child := filepath.Base(filepath.Dir(path))
			all = append(append(all, child), descendantsOf(child)...)
		}
	}
	return all
}
