// Package sweepcache caches the results of sweeps in the user's cache folder. [For] returns the [Entry] for a request.
//
// Each notebook cell is a separate program, and would otherwise run every sweep again. The key of an entry covers the
// request, the contents of the input files and the engine's source code.
//
// Caching is best effort. A cache that cannot be read or written is not an error, and a damaged entry is treated as
// missing. The cache holds 256 MB and evicts the least recently used entries. It keeps no result above 64 MB, none
// from a pipe, and none while a module that Fence imports is replaced by a local folder.
//
// The engine's sources are embedded at compile time, which adds several megabytes to a program. A version number would
// miss edits to a checkout, and the files on disk may have been edited since the program was built.
package sweepcache

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"fence/internal/input/infile"
	"fence/internal/lazyregexp"
)

// Env is the environment variable that names another folder for the cache, or turns it off.
const Env = "FENCE_CACHE"

// limit is the size of the cache in bytes. A file counts as a block at least, which bounds their number too.
var limit int64 = 256 << 20

const block = 16 << 10

type digest = infile.Digest

// Entry is the place of one result.
type Entry struct {
	asked  []string
	files  map[string]digest // what they held before they were read
	unsure bool              // something that the result depends on cannot be identified
}

// For returns the entry of what is asked, in words that say all of it but for the contents of files.
func For(asked ...string) *Entry { return &Entry{asked: asked, files: map[string]digest{}} }

// Forgo says that the result depends on something that cannot be identified: it is neither loaded nor stored.
func (e *Entry) Forgo() { e.unsure = true }

// Open opens a file that the result depends on.
func (e *Entry) Open(name string) (io.ReadCloser, error) {
	if _, known := e.files[name]; !known {
		sum, ok := infile.Sum(name)
		e.files[name], e.unsure = sum, e.unsure || !ok
	}
	file, err := infile.Open(name)
	if err != nil {
		return nil, err
	}
	return file, nil
}

// DependOn says that the result depends on some files that another entry has opened, as they were then.
func (e *Entry) DependOn(opener *Entry, names []string) {
	for _, name := range names {
		e.files[name] = opener.files[name]
		e.unsure = e.unsure || e.files[name] == digest{}
	}
}

// A File identifies the contents that an input file had.
type File struct {
	Name   string
	Digest digest // zero if the contents are unknown, as those of a pipe are
}

// Same reports whether two files have the same name and are known to have the same contents.
func (f File) Same(other File) bool { return f == other && f.Digest != digest{} }

// Files returns the files that [Entry.Open] has opened, sorted by name.
func (e *Entry) Files() (files []File) {
	for _, name := range slices.Sorted(maps.Keys(e.files)) {
		files = append(files, File{Name: name, Digest: e.files[name]})
	}
	return files
}

// folder returns the folder of the cache, or "" if there is no cache. The usual words for on and off name no folder.
func folder() string {
	value := os.Getenv(Env)
	switch strings.ToLower(strings.TrimSpace(value)) {
	case "off", "0", "false", "no", "none", "disable", "disabled":
		return ""
	case "", "on", "1", "true", "yes", "enable", "enabled":
		cache, err := os.UserCacheDir()
		if err != nil {
			return ""
		}
		return filepath.Join(cache, "fence", "sweeps")
	}
	return value
}

// path returns the entry's file, or "" if it has none.
func (e *Entry) path() string {
	dir := folder()
	if dir == "" || e.unsure || engine() == "" {
		return ""
	}
	h := sha256.New()
	fmt.Fprintf(h, "%s %q", engine(), e.asked)
	for _, name := range slices.Sorted(maps.Keys(e.files)) {
		fmt.Fprintf(h, " %q %x", name, e.files[name])
	}
	return filepath.Join(dir, fmt.Sprintf("%x.kept", h.Sum(nil)))
}

// seal is what an entry's file begins with. It covers the name too, so that no entry passes for another.
func seal(path string, result []byte) []byte {
	h := sha256.New()
	h.Write([]byte(filepath.Base(path)))
	h.Write(result)
	return h.Sum(nil)
}

// Load returns the result, if it is kept and whole.
func (e *Entry) Load() ([]byte, bool) {
	path := e.path()
	data, err := os.ReadFile(path)
	if err != nil || len(data) < sha256.Size || !bytes.Equal(data[:sha256.Size], seal(path, data[sha256.Size:])) {
		return nil, false
	}
	_ = os.Chtimes(path, time.Time{}, time.Now()) // it was used; a cache that is read only still serves
	return data[sha256.Size:], true
}

// Store keeps the result, unless a file has changed while it was computed or it would push out most others.
func (e *Entry) Store(result []byte) {
	path := e.path()
	if path == "" || int64(len(result)) > limit/4 {
		return
	}
	for name, before := range e.files {
		if now, ok := infile.Sum(name); !ok || now != before {
			return
		}
	}
	dir := filepath.Dir(path)
	if os.MkdirAll(dir, 0o700) != nil {
		return
	}
	file, err := os.CreateTemp(dir, filepath.Base(path)+".*")
	if err != nil {
		return
	}
	_, err = file.Write(append(seal(path, result), result...))
	if file.Close() != nil || err != nil || os.Rename(file.Name(), path) != nil {
		os.Remove(file.Name())
	}
	trim(dir)
}

// ours matches entries, and what a writer that was killed has left. The folder may have other people's files.
var ours = lazyregexp.New(`^[0-9a-f]{64}\.kept(\.[0-9]+)?$`)

// trim removes the files that were used longest ago, as far as they are beyond the limit.
func trim(dir string) {
	entries, _ := os.ReadDir(dir)
	var files []os.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && ours.MatchString(info.Name()) {
			files = append(files, info)
		}
	}
	slices.SortFunc(files, func(a, b os.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	var size int64
	for _, info := range files {
		if size += max(info.Size(), block); size > limit {
			os.Remove(filepath.Join(dir, info.Name()))
		}
	}
}
