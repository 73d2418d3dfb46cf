package outfile

import (
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
)

// host is part of each temporary name, since a process number says nothing on another machine that shares the folder,
// or in a container with its own processes.
var host = sync.OnceValue(func() string {
	name, _ := os.Hostname()                         // machines without one share the empty name
	processes, _ := os.Readlink("/proc/self/ns/pid") // only Linux has several
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(name+processes)))
})

// cleaned holds the folders from which this process has removed leftovers.
var cleaned sync.Map

// removeLeftovers removes the unfinished files of this machine's dead processes from a folder, once.
func removeLeftovers(folder string) {
	if _, isDone := cleaned.LoadOrStore(folder, true); isDone {
		return
	}
	entries, _ := os.ReadDir(folder) // the caller reports a folder that it cannot use
	for _, entry := range entries {
		var pid, n int
		_, rest, _ := strings.Cut(entry.Name(), "."+host()+"-")
		if _, err := fmt.Sscanf(rest, "%d-%d"+unfinished+"\n", &pid, &n); err != nil || entry.Name()[0] != '.' {
			continue
		}
		if p, err := os.FindProcess(pid); err == nil {
			if errors.Is(p.Signal(syscall.Signal(0)), os.ErrProcessDone) {
				os.RemoveAll(filepath.Join(folder, entry.Name()))
			}
			_ = p.Release() // it fails only if it is repeated
		}
	}
}
