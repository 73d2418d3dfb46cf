package infile

import (
	"io"
	"io/fs"
	"os"
	"sync"
)

// A Replay lets a stream be read several times. It keeps the bytes that have been read in memory, and reads no further
// than its readers ask, so that their limits still end an endless stream.
type Replay struct {
	mu     sync.Mutex
	source io.Reader
	data   []byte
	err    error // from source, after data

	reading sync.Mutex // held while a reader waits for source, so that the others can still read data
}

// NewReplay returns a replay of source.
func NewReplay(source io.Reader) *Replay { return &Replay{source: source} }

// Reader returns a reader that starts at the beginning of the stream.
func (r *Replay) Reader() io.Reader { return &replayReader{replay: r} }

type replayReader struct {
	replay *Replay
	offset int
}

func (r *replayReader) Read(p []byte) (int, error) {
	n, err := r.replay.stored(p, r.offset)
	if n == 0 && err == nil {
		n, err = r.replay.fetch(p, r.offset)
	}
	r.offset += n
	return n, err
}

// stored copies bytes that have already been read from the source.
func (r *Replay) stored(p []byte, offset int) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if offset < len(r.data) {
		return copy(p, r.data[offset:]), nil
	}
	return 0, r.err
}

// fetch reads from the source, unless another reader has just done so.
func (r *Replay) fetch(p []byte, offset int) (int, error) {
	r.reading.Lock()
	defer r.reading.Unlock()
	if n, err := r.stored(p, offset); n > 0 || err != nil {
		return n, err
	}
	n, err := r.source.Read(p)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.data = append(r.data, p[:n]...)
	r.err = err
	return n, err
}

// ReplayPipes makes [Open] return the same contents each time that it opens a pipe, such as /dev/stdin or the shell's
// <(command), until the guard is closed.
func (g *Guard) ReplayPipes() {
	mu.Lock()
	defer mu.Unlock()
	g.pipes = map[string]*pipe{}
	g.open = g.openReplayed
}

// A pipe is an input that a guard keeps open and replays.
type pipe struct {
	file   *os.File
	replay *Replay
}

// openReplayed is like os.Open, but returns a copy of a pipe.
func (g *Guard) openReplayed(name string) (*os.File, error) {
	mu.Lock()
	p := g.pipes[name]
	mu.Unlock()
	if p == nil {
		file, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		if info, err := file.Stat(); err != nil || info.Mode()&fs.ModeNamedPipe == 0 {
			return file, nil
		}
		p = &pipe{file, NewReplay(file)}
		mu.Lock()
		g.pipes[name] = p
		mu.Unlock()
	}
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	go func() {
		defer w.Close()
		_, _ = io.Copy(w, p.replay.Reader()) // it fails when the caller closes r early
	}()
	return r, nil
}

// opener returns the function that opens inputs. It is a value, so that a program that never calls ReplayPipes, such as
// a notebook cell, does not link the replay.
func opener() func(name string) (*os.File, error) {
	mu.Lock()
	defer mu.Unlock()
	for _, g := range guards {
		if g.open != nil {
			return g.open
		}
	}
	return os.Open
}
