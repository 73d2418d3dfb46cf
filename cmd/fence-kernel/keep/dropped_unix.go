//go:build unix

package keep

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
)

// reportedPlaces holds the lines whose dropped errors have been reported.
var reportedPlaces sync.Map

// Dropped follows a call whose error the notebook ignores. If that is not nil, the cell goes on and then counts
// as failed. Each line is reported once.
func Dropped(callee string, err error) {
	if err != nil {
		reportDropped(callee, "an error", err)
	}
}

// Unread is like Dropped, for an error that is assigned to a variable and never read.
func Unread(callee string, err error) {
	if err != nil {
		reportDropped(callee, "an error that is never read", err)
	}
}

func reportDropped(callee, what string, err error) {
	if isExpected(callee, err) || isMuted.Load() {
		return
	}
	place, isChain := chainPlace.Load().(string)
	if !isChain {
		_, file, line, _ := runtime.Caller(2)
		place = file + ":" + strconv.Itoa(line)
	}
	if _, isKnown := reportedPlaces.LoadOrStore(place, true); isKnown {
		return
	}
	// The running cell is the file "cell", and an earlier one has a name such as "cell[3]".
	place = strings.NewReplacer("cell:", "line ", "cell[", "cell [", "]:", "], line ").Replace(filepath.Base(place))
	// Unlike err.Error(), fmt survives a nil pointer in err, or a method that panics.
	failLater(fmt.Sprintf("%s: %s returned %s: %v", place, callee, what, err))
}

// isExpected reports whether an error only says that the work of a call was done already.
func isExpected(callee string, err error) bool {
	if callee != "os.Mkdir" {
		return callee == "os.Remove" && errors.Is(err, fs.ErrNotExist)
	}
	failed, ok := errors.AsType[*fs.PathError](err)
	if !ok {
		return false
	}
	info, err := os.Stat(failed.Path)
	return err == nil && info.IsDir()
}
