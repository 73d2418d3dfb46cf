//go:build browser

package notebooks

import (
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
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
				server + "/api/kernelspecs/gonb?" + printed.RawQuery:                                 http.StatusOK,
			} {
				r, err := http.Get(address)
				if err != nil {
					t.Fatal(err)
				}
				if r.Body.Close(); r.StatusCode != want {
					t.Errorf("%s: got %d, want %d", address, r.StatusCode, want)
				}
			}
			_ = cmd.Process.Signal(os.Interrupt)
			if left := leftOf(cmd.Process.Pid); len(left) > 0 {
				said, _ = os.ReadFile(log.Name())
				t.Errorf("Ctrl-C has left %v; the output is:\n%s", left, said)
			}
		})
	}
}
