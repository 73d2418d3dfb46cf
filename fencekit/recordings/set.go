package recordings

import (
	"io"
	"slices"
	"sync"

	"fence/fencekit/dist"
	"fence/internal/expr"
	"fence/internal/input/filename"
	"fence/internal/input/infile"
	"fence/internal/sliceutil"
)

// A Set keeps the recordings that one sweep has read, so that it reads each file once. It is safe for concurrent use.
type Set struct {
	// A notebook stores a set with its table, so no field may be a function.
	mu      sync.Mutex
	sources map[sourceKey]keptSource
	dists   map[Value]dist.Dist // only those with a recording, which take long to build
}

// A Value is the text of a parameter. The parameter decides how files are read; see [ParserFor].
type Value struct{ Parameter, Text string }

// NewSet returns an empty set.
func NewSet() *Set {
	return &Set{sources: map[sourceKey]keptSource{}, dists: map[Value]dist.Dist{}}
}

// Read reads the files that some values name, unless the set has them. It returns the names of all those files, and
// what was assumed in reading them. An error in a file is left to [Set.Parse].
func (s *Set) Read(values []Value, open Opener) (names, remarks []string) {
	var keys []sourceKey
	for _, v := range values {
		keys = append(keys, v.sourceKeys()...)
	}
	keys = sliceutil.Distinct(keys)
	shared := sharedFiles{open: open, names: repeatedNames(keys), streams: map[string]*infile.Replay{}}
	defer shared.close()

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, key := range keys {
		kept := s.read(key, shared.openFile)
		names = append(names, kept.opened...)
		if kept.source.Remark != "" {
			remarks = append(remarks, kept.source.Remark)
		}
	}
	return sliceutil.Distinct(names), remarks
}

// A sourceKey identifies one way to read a file.
type sourceKey struct{ parameter, name, column string }

// sourceKeys returns the files that a value names. The value may have expressions.
func (v Value) sourceKeys() (keys []sourceKey) {
	collect := dist.Parser{Read: func(name, column string) (dist.Source, error) {
		keys = append(keys, sourceKey{v.Parameter, name, column})
		return dist.Source{}, nil
	}}
	for _, call := range expr.Files(v.Text) {
		_, _ = collect.Parse(call) // it fails, because the source is empty
	}
	return keys
}

// A keptSource is the result of reading a file, or the files that a pattern matches.
type keptSource struct {
	source dist.Source
	opened []string
	err    error
}

// read reads a file unless the set has it. The caller must hold s.mu.
func (s *Set) read(key sourceKey, open Opener) keptSource {
	r, isKnown := s.sources[key]
	if isKnown {
		return r
	}
	parser := ParserFor(key.parameter, func(name string) (io.ReadCloser, error) {
		r.opened = append(r.opened, name)
		return open(name)
	})
	source, err := parser.Read(key.name, key.column)
	r.source = source
	r.err = err
	s.sources[key] = r
	return r
}

// Parse returns the distribution of a value. It reads any file that the set lacks, and keeps it. A nil set keeps
// nothing.
func (s *Set) Parse(v Value) (dist.Dist, error) {
	parser := ParserFor(v.Parameter, Open)
	if s == nil || expr.Files(v.Text) == nil {
		return parser.Parse(v.Text)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if d, isKnown := s.dists[v]; isKnown {
		return d, nil
	}
	parser.Read = func(name, column string) (dist.Source, error) {
		r := s.read(sourceKey{v.Parameter, name, column}, Open)
		return r.source, r.err
	}
	d, err := parser.Parse(v.Text)
	if err == nil {
		s.dists[v] = d
	}
	return d, err
}

// repeatedNames returns the files that several keys read, as for two columns or two knobs.
func repeatedNames(keys []sourceKey) (repeated []string) {
	counts := map[string]int{}
	for _, key := range keys {
		for _, name := range filename.Expand(key.name) {
			counts[name]++
			if counts[name] == 2 {
				repeated = append(repeated, name)
			}
		}
	}
	return repeated
}

// sharedFiles opens each of some files once, and keeps its bytes for the next reader. Other files are not kept, since
// a log can be far larger than its durations.
type sharedFiles struct {
	open    Opener
	names   []string
	streams map[string]*infile.Replay
	opened  []io.Closer
}

func (s *sharedFiles) openFile(name string) (io.ReadCloser, error) {
	if !slices.Contains(s.names, name) {
		return s.open(name)
	}
	if s.streams[name] == nil {
		file, err := s.open(name)
		if err != nil {
			return nil, err
		}
		s.opened = append(s.opened, file)
		s.streams[name] = infile.NewReplay(file)
	}
	return io.NopCloser(s.streams[name].Reader()), nil
}

func (s *sharedFiles) close() {
	for _, file := range s.opened {
		file.Close()
	}
}
