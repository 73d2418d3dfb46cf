package description

import (
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"
)

// folder holds files by name.
type folder map[string]string

func (f folder) read(name string) ([]byte, error) {
	content, ok := f[name]
	if !ok {
		return nil, fs.ErrNotExist
	}
	return []byte(content), nil
}

// save saves a.png, and reports whether there was a remark.
func (f folder) save(t *testing.T, picture, text string) bool {
	t.Helper()
	update, err := Plan(f.read, File{"a.png", []byte(picture)}, "a.png.txt", text)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range update.Files {
		f[file.Name] = string(file.Content)
	}
	f["a.png"] = picture
	return update.Remark != ""
}

func TestAnUneditedTextIsReplaced(t *testing.T) {
	for name, change := range map[string]func(folder){
		"untouched":       func(folder) {},
		"CRLF":            func(f folder) { f["a.png.txt"] = strings.ReplaceAll(f["a.png.txt"], "\n", "\r\n") },
		"emptied":         func(f folder) { f["a.png.txt"] = "\n" },
		"picture deleted": func(f folder) { delete(f, "a.png") },
	} {
		f := folder{}
		f.save(t, "1", "one\n\n\\caption{one}\n")
		change(f)
		if f.save(t, "2", "two\n") || len(f) != 2 || !strings.HasPrefix(f["a.png.txt"], "two\n") {
			t.Errorf("%s: got %q", name, f)
		}
	}
}

func TestAnEditedTextIsNeverLost(t *testing.T) {
	f := folder{}
	f.save(t, "1", "one\n")
	first := f["a.png.txt"] + "Mine.\n"
	f["a.png.txt"] = first
	if f.save(t, "1", "one\n") || len(f) != 2 || f["a.png.txt"] != first {
		t.Fatalf("with the same picture: got %q", f)
	}
	if !f.save(t, "2", "two\n") || f["a.png.old.txt"] != first || !strings.HasPrefix(f["a.png.txt"], "two\n") {
		t.Fatalf("with another picture: got %q", f)
	}
	f["a.png.txt"] = "All mine."
	f.save(t, "3", "three\n")
	f["a.png.txt"] = first // it needs no second copy
	f.save(t, "4", "four\n")
	names := slices.Sorted(maps.Keys(f))
	if len(names) != 4 || f["a.png.old.txt"] != first || f["a.png.old-2.txt"] != "All mine." {
		t.Errorf("after more edits: got %q", f)
	}
}

func TestTheLaTeXCaptionStaysLast(t *testing.T) {
	got := withChecksum("one\n\n\\caption{one}\n")
	if want := "one\n\nChecksum: " + checksum("one \\caption{one}") + "\n\n\\caption{one}\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if !IsEdited([]byte(strings.Replace(got, "{one}", "{One}", 1))) {
		t.Error("an edit of the caption is not noticed")
	}
}
