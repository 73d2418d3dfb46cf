//go:build notebook

package notebooks

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The kernel has the default transport of jupyter_client, as with JupyterHub, nbconvert and VS Code.
func TestAnotherUserCannotReadAKernel(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can run a subscriber as a second user")
	}
	t.Parallel()
	home, err := filepath.Abs(checkoutKernel)
	if err != nil {
		t.Fatal(err)
	}
	command := append(jupyterPython(t), "testdata/users.py")
	cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
	var log strings.Builder
	cmd.Env, cmd.Stderr = append(os.Environ(), "JUPYTER_PATH="+home), &log
	got, err := cmd.Output()
	if want := "root: 2\nowner: 2\nother: 0\n"; string(got) != want || strings.Count(log.String(), "user 60002") != 1 {
		t.Errorf("the users have read these numbers of messages:\n%swant\n%s%v\n%s", got, want, err, &log)
	}
}
