package cells

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"fence/cmd/fence-kernel/internal/store"
	"fence/internal/textutil"
)

// Shell commands run in GoNB's folder and environment, which only %cd and %env change. Go cells start from those too,
// and then apply the changes that earlier Go cells have made.

var (
	// commandWord matches an argument as GoNB splits them.
	commandWord  = regexp.MustCompile(`(?:"(?:\\.|[^"\\])*"|[^\s"])+`)
	variableWord = regexp.MustCompile(`\w+`)
)

// obeyProcessCommands forgets the changes that a cell's %cd and %env override. It returns a note if the cell has shell
// commands that would not see the other changes.
func (h *History) obeyProcessCommands(code string, isScript bool) (note string) {
	if isScript {
		return noteOn(h.unseenBy(code, true))
	}
	var unseen []string
	for _, c := range commandsOf(code) {
		command := strings.TrimPrefix(code[c.from:c.to], "//gonb:")
		words := commandWord.FindAllString(command, -1)
		for i, word := range words {
			words[i] = strings.ReplaceAll(word, `"`, "")
		}
		switch {
		case words[0] == "%env" && len(words) == 3:
			delete(h.process, words[1])
		case words[0] == "%env" && len(words) == 2 && strings.Index(words[1], "=") > 1: // GoNB refuses X=1
			name, _, _ := strings.Cut(words[1], "=")
			delete(h.process, name)
		case words[0] == "%cd" && len(words) == 2 && h.isFolder(words[1]):
			delete(h.process, store.DirKey)
		case words[0] == "%cd":
			unseen = append(unseen, h.unseenBy("", true)...)
		case strings.HasPrefix(command, "!"):
			unseen = append(unseen, h.unseenBy(command, !strings.HasPrefix(command, "!*"))...)
		}
	}
	return noteOn(unseen)
}

// isFolder reports whether %cd will find a folder, given that Go cells are in another one.
func (h *History) isFolder(path string) bool {
	if rest, ok := strings.CutPrefix(path, "~"); ok {
		home, _ := os.UserHomeDir() // without it, the folder is not found
		path = home + rest
	} else if !filepath.IsAbs(path) {
		path = filepath.Join(h.process[store.DirKey].From, path)
	}
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// unseenBy describes the changes of Go cells that matter to a shell command.
func (h *History) unseenBy(command string, usesFolder bool) (unseen []string) {
	words := variableWord.FindAllString(command, -1)
	for _, key := range slices.Sorted(maps.Keys(h.process)) {
		switch change := h.process[key]; {
		case change.From == change.To:
		case key == store.DirKey && usesFolder:
			unseen = append(unseen, "the folder to "+change.To)
		case slices.Contains(words, key):
			unseen = append(unseen, "$"+key)
		}
	}
	return unseen
}

func noteOn(unseen []string) string {
	if unseen == nil {
		return ""
	}
	return fmt.Sprintf("Shell commands do not see that a Go cell changed %s. "+
		"Use %%cd or %%env to change it for both.\n", textutil.Join(distinct(unseen), "and"))
}
