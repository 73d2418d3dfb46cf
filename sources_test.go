package fence_test

import (
	"io/fs"
	"strings"
	"testing"

	"fence/internal/testenv"

	"fence"
)

// An installed program has every file that the go command needs for the kernel and for what a cell may import.
func TestSourcesAreWhole(t *testing.T) {
	const format = `{{if and .Module .Module.Main}}{{$p := slice .ImportPath (len .Module.Path)}}` +
		`{{range .GoFiles}}{{$p}}/{{.}} {{end}}{{range .EmbedFiles}}{{$p}}/{{.}} {{end}}` +
		`{{range .SFiles}}{{$p}}/{{.}} {{end}}{{end}}`
	listed, err := testenv.Go("list", "-deps", "-f", format,
		"./fencekit/...", "./plots/...", "./player/...", "./report", "./data", "./cmd/fence-kernel/...").Output()
	files := strings.Fields(string(listed))
	if err != nil || len(files) < 500 {
		t.Fatalf("go list: %d files, %v", len(files), err)
	}
	for _, file := range files {
		if file == "/sources.go" { // see the comment on Sources
			continue
		}
		if _, err := fs.Stat(fence.Sources, strings.TrimPrefix(file, "/")); err != nil {
			t.Errorf("%v: add it to the patterns of sources.go", err)
		}
	}
}
