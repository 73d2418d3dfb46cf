package sweepcache

import (
	"bytes"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func has(e *Entry) bool {
	_, ok := e.Load()
	return ok
}

func TestWordsAreKeptApart(t *testing.T) {
	t.Setenv(Env, t.TempDir())
	For("a", "b").Store(nil)
	forgone := For("a", "b")
	forgone.Forgo()
	if !has(For("a", "b")) || has(For("a b")) || has(For("ab")) || has(For("b", "a")) || has(forgone) {
		t.Error("an entry must be found by its own words alone")
	}
}

func TestFilesCountByTheirContents(t *testing.T) {
	t.Setenv(Env, t.TempDir())
	name := filepath.Join(t.TempDir(), "pauses")
	of := func(text string) *Entry { // of the same size and time
		must(t, os.WriteFile(name, []byte(text), 0o666))
		must(t, os.Chtimes(name, time.Time{}, time.Unix(1e9, 0)))
		e := For("sweep")
		file, err := e.Open(name)
		must(t, err)
		file.Close()
		return e
	}
	of("1s").Store(nil)
	if has(of("2s")) || !has(of("1s")) {
		t.Error("an entry must be found by the contents of its file")
	}
	underWay := of("3s")
	of("4s")
	underWay.Store(nil)
	if has(of("3s")) || has(of("4s")) {
		t.Error("a result was kept whose file changed while it was computed")
	}
	device := For("sweep")
	file, err := device.Open(os.DevNull)
	must(t, err)
	file.Close()
	if device.Store(nil); has(device) {
		t.Error("a result was kept of what is no regular file")
	}
}

func TestDamageIsSeen(t *testing.T) {
	t.Setenv(Env, t.TempDir())
	e, other := For("a"), For("b")
	e.Store([]byte("result"))
	whole, err := os.ReadFile(e.path())
	must(t, err)
	for i := range whole {
		flipped := bytes.Clone(whole)
		flipped[i] ^= 1
		for _, damaged := range [][]byte{whole[:i], flipped} {
			if must(t, os.WriteFile(e.path(), damaged, 0o666)); has(e) {
				t.Errorf("damage at byte %d is not seen", i)
			}
		}
	}
	if must(t, os.WriteFile(other.path(), whole, 0o666)); has(other) {
		t.Error("one entry passes for another")
	}
	if e.Store([]byte("result")); !has(e) {
		t.Error("a damaged entry is not replaced")
	}
}

func TestLeastRecentlyUsedGoes(t *testing.T) {
	dir := t.TempDir()
	t.Setenv(Env, dir)
	defer func(was int64) { limit = was }(limit)
	limit = 4 * block
	foreign := filepath.Join(dir, "thesis.kept")
	must(t, os.WriteFile(foreign, make([]byte, limit), 0o666))
	for i, name := range []string{"a", "b", "c", "d"} {
		For(name).Store(nil)
		must(t, os.Chtimes(For(name).path(), time.Time{}, time.Unix(1e9+int64(i), 0)))
	}
	has(For("a"))
	For("e").Store(nil)
	For("huge").Store(make([]byte, limit/2))
	for name, want := range map[string]bool{"a": true, "b": false, "c": true, "d": true, "e": true, "huge": false} {
		if has(For(name)) != want {
			t.Errorf("%s is kept: want %v", name, want)
		}
	}
	_, err := os.Stat(foreign)
	must(t, err)
}

func TestWritersSideBySide(t *testing.T) {
	dir := t.TempDir()
	t.Setenv(Env, dir)
	var all sync.WaitGroup
	for i := range 8 {
		all.Go(func() {
			For("a").Store(bytes.Repeat([]byte{byte(i)}, 100_000))
			if got, ok := For("a").Load(); !ok || bytes.Count(got, got[:1]) != 100_000 {
				t.Error("a reader must find the whole result of one writer")
			}
		})
	}
	all.Wait()
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Errorf("got %d files, want 1", len(left))
	}
}

func TestWhereTheCacheIs(t *testing.T) {
	home := t.TempDir()
	t.Chdir(home)
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, home)
	}
	for _, place := range []string{"off", "OFF", "0", "false", "No", filepath.Join(os.DevNull, "below")} {
		t.Setenv(Env, place)
		For("a").Store(nil)
		if made, _ := os.ReadDir(home); has(For("a")) || len(made) > 0 {
			t.Errorf("%s: something was kept", place)
		}
	}
	for _, on := range []string{"", "on", "1", "TRUE"} {
		t.Setenv(Env, on)
		dir := filepath.Dir(For("a").path())
		if !strings.HasPrefix(dir, home) || !strings.HasSuffix(dir, filepath.Join("fence", "sweeps")) {
			t.Errorf("%q: got %s, want fence/sweeps in the user's cache", on, dir)
		}
	}
}

func TestEnginesAreToldApart(t *testing.T) {
	type build struct {
		debug.BuildInfo
		files fstest.MapFS
	}
	of := func(change func(*build)) string {
		b := build{debug.BuildInfo{GoVersion: "go1.26.0", Settings: []debug.BuildSetting{{Key: "GOARCH", Value: "amd64"}},
			Deps: []*debug.Module{{Path: "raft", Version: "v1.2.3"}, {Path: "fence", Version: "(devel)"}}},
			fstest.MapFS{"go.mod": {Data: []byte("module fence\nrequire (\n\traft v1.2.3\n)\n")}, "a/a.go": {Data: []byte("1")}}}
		change(&b)
		return identify(b.files, &b.BuildInfo)
	}
	plain := of(func(*build) {})
	for what, c := range map[string]struct {
		change func(*build)
		want   string
	}{
		"an edit":          {func(b *build) { b.files["a/a.go"].Data = []byte("2") }, "other"},
		"a new file":       {func(b *build) { b.files["a/b.go"] = &fstest.MapFile{} }, "other"},
		"another Go":       {func(b *build) { b.GoVersion = "go1.26.1" }, "other"},
		"another machine":  {func(b *build) { b.Settings[0].Value = "arm64" }, "other"},
		"a newer module":   {func(b *build) { b.Deps[0].Version = "v1.2.30" }, "other"},
		"a fork":           {func(b *build) { b.Deps[0].Replace = &debug.Module{Path: "fork", Version: "v1.2.3"} }, "other"},
		"a module by path": {func(b *build) { b.Deps[0].Replace = &debug.Module{Path: "../raft", Version: "(devel)"} }, "none"},
		"one in go.work":   {func(b *build) { b.Deps[0].Version = "(devel)" }, "none"},
		"a test":           {func(b *build) { b.files["a/a_test.go"] = &fstest.MapFile{} }, "same"},
		"fewer imports":    {func(b *build) { b.Deps = nil }, "same"},
		"a cell's import":  {func(b *build) { b.Deps = append(b.Deps, &debug.Module{Path: "own", Version: "(devel)"}) }, "same"},
	} {
		if got, ok := map[string]string{plain: "same", "": "none"}[of(c.change)]; ok && got != c.want || !ok && c.want != "other" {
			t.Errorf("%s: got %q, want %s", what, got, c.want)
		}
	}
}
