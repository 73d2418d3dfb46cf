package house_test

import (
	"fmt"
	"io/fs"
	"os/exec"
	"strings"
	"testing"

	house "fence"
)

func Example() {
	_, err := fs.Stat(house.Sources, "fencekit/nb/tweak.js")
	fmt.Println(err)
	// Output: <nil>
}

// An installed program has every file that the go command needs for the kernel and for what a cell may import.
func TestSourcesAreWhole(t *testing.T) {
	const format = `{{if and .Module .Module.Main}}{{$p := .ImportPath}}` +
		`{{range .GoFiles}}{{$p}}/{{.}} {{end}}{{range .EmbedFiles}}{{$p}}/{{.}} {{end}}{{range .SFiles}}{{$p}}/{{.}} {{end}}{{end}}`
	listed, err := exec.Command("go", "list", "-deps", "-f", format,
		"./fencekit/...", "./plots/...", "./player/...", "./report", "./data", "./cmd/fence-kernel/...").Output()
	files := strings.Fields(string(listed))
	if err != nil || len(files) < 500 {
		t.Fatalf("go list: %d files, %v", len(files), err)
	}
	module := moduleOf(t)
	for _, file := range files {
		if file == module+"/sources.go" { // what is unpacked does not unpack itself again
			continue
		}
		if _, err := fs.Stat(house.Sources, strings.TrimPrefix(file, module+"/")); err != nil {
			t.Errorf("%v: add it to the patterns of sources.go", err)
		}
	}
}
