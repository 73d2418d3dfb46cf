package backend

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"

	"fence/internal/outfile"
)

// record is a token and a value as one text. The token has a fixed width, so that records sort by it.
func record(w Write) string { return fmt.Sprintf("%019d %s", w.Token, w.Value) }

func readRecord(text []byte) (Write, error) {
	digits, value, _ := strings.Cut(string(text), " ")
	token, err := strconv.ParseInt(digits, 10, 64)
	return Write{Value: value, Token: token}, err
}

// A file is replaced by an atomic rename. Nobody sees half a value, but a rename has no condition: the writer must compare tokens
// beforehand, and a newer write that comes between its comparison and its rename is lost.
type file struct{ path string }

func (f file) version(context.Context) (string, error) { return "", nil }
func (f file) create(context.Context) error            { return f.replace(Write{}) }
func (f file) remove(context.Context) error            { return os.Remove(f.path) }
func (f file) close() error                            { return nil }

func (f file) replace(w Write) error { return outfile.WriteFile(f.path, []byte(record(w))) }

func (f file) read() (Write, error) {
	text, err := os.ReadFile(f.path)
	if err != nil {
		return Write{}, err
	}
	return readRecord(text)
}

func (f file) Send(_ context.Context, w Write) (Arrival, error) {
	limit, err := w.limit()
	if err != nil {
		return nil, err
	}
	stored, err := f.read()
	return func(context.Context) (bool, error) {
		if stored.Token > limit {
			return false, nil
		}
		return true, f.replace(w)
	}, err
}

func (f file) Value(context.Context) (string, error) {
	w, err := f.read()
	return w.Value, err
}
