//go:build browser

package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "fence/cmd/fence/internal/clitest"
)

// firefox is a Firefox that is spoken to by its own protocol, Marionette: each message is its length, a colon, and JSON.
type firefox struct {
	conn io.Writer
	in   *bufio.Reader
	n    int
}

// newFirefox starts a Firefox with an empty profile and without a network.
func newFirefox(t *testing.T) *firefox {
	t.Helper()
	profile, err := os.MkdirTemp("", "fence-firefox")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(profile) }) // its helpers may still write there, which would fail t.TempDir
	WriteFile(t, filepath.Join(profile, "user.js"), `user_pref("marionette.port", 0);
user_pref("network.proxy.type", 1);
user_pref("network.proxy.http", "127.0.0.1");
user_pref("network.proxy.http_port", 9);
user_pref("network.proxy.ssl", "127.0.0.1");
user_pref("network.proxy.ssl_port", 9);
`)
	cmd := exec.Command("firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", profile)
	cmd.Env = append(os.Environ(), "HOME="+profile)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(os.Interrupt)
		_ = cmd.Wait()
	})
	var port []byte
	for range 600 {
		if port, _ = os.ReadFile(filepath.Join(profile, "MarionetteActivePort")); len(port) > 0 {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	conn, err := net.Dial("tcp", "127.0.0.1:"+strings.TrimSpace(string(port)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	f := &firefox{conn: conn, in: bufio.NewReader(conn)}
	f.read(t) // it says who it is
	f.call(t, "WebDriver:NewSession", map[string]any{})
	return f
}

// open shows a file.
func (f *firefox) open(t *testing.T, file string) {
	t.Helper()
	path, err := filepath.Abs(file)
	if err != nil {
		t.Fatal(err)
	}
	f.call(t, "WebDriver:Navigate", map[string]any{"url": "file://" + filepath.ToSlash(path)})
}

// inFirefox is the value of an expression, or what its promise comes to.
func inFirefox[T any](t *testing.T, f *firefox, expression string) (v T) {
	t.Helper()
	answer := f.call(t, "WebDriver:ExecuteScript", map[string]any{"script": "return " + expression, "args": []any{}})
	if err := json.Unmarshal(answer, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

// read returns the next message.
func (f *firefox) read(t *testing.T) []byte {
	t.Helper()
	var n int
	if _, err := fmt.Fscanf(f.in, "%d:", &n); err != nil {
		t.Fatal(err)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(f.in, b); err != nil {
		t.Fatal(err)
	}
	return b
}

// call returns the value that a command comes to.
func (f *firefox) call(t *testing.T, command string, args map[string]any) json.RawMessage {
	t.Helper()
	f.n++
	b, err := json.Marshal([]any{0, f.n, command, args})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprintf(f.conn, "%d:%s", len(b), b)
	var answer []json.RawMessage
	if err := json.Unmarshal(f.read(t), &answer); err != nil || len(answer) != 4 || string(answer[2]) != "null" {
		t.Fatalf("%s: %s, %v", command, answer, err)
	}
	var result struct{ Value json.RawMessage }
	_ = json.Unmarshal(answer[3], &result) // some have none
	return result.Value
}
