package sweepcache

import (
	"io/fs"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"fence"
	"fence/internal/testenv"
)

// engineFiles returns the files that the go command compiles or embeds for a sweep, relative to the module root.
func engineFiles(t *testing.T) []string {
	const format = `{{if and .Module .Module.Main}}{{$dir := slice .ImportPath (len .Module.Path)}}` +
		`{{range .GoFiles}}{{$dir}}/{{.}} {{end}}{{range .EmbedFiles}}{{$dir}}/{{.}} {{end}}{{end}}`
	list := testenv.Go("list", "-deps", "-f", format, "./fencekit/sweepspec", "./fencekit/families")
	list.Dir = "../../.."
	listed, err := list.Output()
	must(t, err)
	files := []string{"fencekit/study/sweep.go", "internal/notebook/sweepcache/sweepcache.go"}
	for _, name := range strings.Fields(string(listed)) {
		files = append(files, strings.TrimPrefix(name, "/"))
	}
	if !slices.Contains(files, "internal/input/duration/duration.go") {
		t.Fatalf("go list omits the deeper folders: %v", files)
	}
	return files
}

// editedEngine is the embedded engine with one file changed.
type editedEngine struct{ edited fstest.MapFS }

func (e editedEngine) Open(name string) (fs.File, error) {
	if e.edited[name] != nil {
		return e.edited.Open(name)
	}
	return fence.Engine.Open(name)
}

func TestAnyEditOfTheEngineInvalidatesTheCache(t *testing.T) {
	testenv.Slow(t)
	t.Setenv(Env, t.TempDir())
	original := engine
	defer func() { engine = original }()
	rebuildWith := func(edited fstest.MapFS) {
		id := identify(editedEngine{edited}, &debug.BuildInfo{})
		if id == "" {
			t.Fatal("the engine cannot be identified")
		}
		engine = func() string { return id }
	}

	rebuildWith(nil)
	For("sweep").Store([]byte("result"))
	for _, name := range engineFiles(t) {
		text, err := fence.Engine.ReadFile(name)
		if err != nil {
			t.Errorf("%s is not embedded: add it to the patterns in engine.go", name)
			continue
		}
		text[len(text)/2]++ // keep the size, so that only the contents differ
		rebuildWith(fstest.MapFS{name: {Data: text}})
		if has(For("sweep")) {
			t.Errorf("%s was edited, and the cache still returns the old result", name)
		}
	}
	rebuildWith(nil)
	if result, _ := For("sweep").Load(); string(result) != "result" {
		t.Errorf("unchanged engine: got %q, want the cached result", result)
	}
}
