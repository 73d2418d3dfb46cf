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

// warnedPlaces holds the lines whose dropped errors have been reported.
var warnedPlaces sync.Map

// Dropped follows a call whose error the notebook ignores. It warns once for each line, if the error is not nil.
func Dropped(callee string, err error) {
	if err != nil {
		warnOfDropped(callee, err)
	}
}

func warnOfDropped(callee string, err error) {
	if isExpected(callee, err) || isMuted.Load() {
		return
	}
	place, isChain := chainPlace.Load().(string)
	if !isChain {
		_, file, line, _ := runtime.Caller(2)
		place = file + ":" + strconv.Itoa(line)
	}
	if _, isKnown := warnedPlaces.LoadOrStore(place, true); isKnown {
		return
	}
	// The running cell is the file "cell", and an earlier one has a name such as "cell[3]".
	place = strings.NewReplacer("cell:", "line ", "cell[", "cell [", "]:", "], line ").Replace(filepath.Base(place))
	// Unlike err.Error(), fmt survives a nil pointer in err, or a method that panics.
	Warn(fmt.Sprintf("%s: %s returned an error, which is ignored: %v", place, callee, err))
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
