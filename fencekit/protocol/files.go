package protocol

import (
	"io"
	"maps"
	"slices"
	"strings"
	"sync"

	"fence/fencekit/dist"
	"fence/fencekit/recordings"
	"fence/internal/expr"
	"fence/internal/input/filename"
	"fence/internal/input/infile"
	"fence/internal/sliceutil"
)

// A FileReader reads the recordings that the knobs of settings name, and reads each file once. The settings keep what
// was read, so all their runs see one content, even if a file grows or is a pipe.
//
// [Family.Costs] and [Family.Run] read any setting's files themselves. Use a FileReader to share one reading between
// several calls.
type FileReader struct {
	open  recordings.Opener
	files *fileSet
}

// NewFileReader returns a reader that opens files with open.
func NewFileReader(open recordings.Opener) *FileReader {
	return &FileReader{open: open, files: newFileSet()}
}

// Read reads the recordings of the settings, and stores them in the settings. It returns the names of the files, and
// what was assumed in reading them. An error in a file is reported by the first call that needs its values.
func (r *FileReader) Read(settings []Setting) (names, remarks []string) {
	var keys []sourceKey
	seen := map[knobValue]bool{}
	for i, s := range settings {
		if s.files != nil && s.files != r.files { // another reader has read them
			continue
		}
		settings[i].files = r.files
		for _, name := range slices.Sorted(maps.Keys(s.Knobs)) {
			_, knob := splitKey(name)
			if value := (knobValue{knob, s.Knobs[name]}); !seen[value] {
				seen[value] = true
				keys = append(keys, value.sourceKeys()...)
			}
		}
	}
	keys = sliceutil.Distinct(keys)
	shared := sharedFiles{open: r.open, names: repeatedNames(keys), streams: map[string]*infile.Replay{}}
	defer shared.close()

	r.files.mu.Lock()
	defer r.files.mu.Unlock()
	for _, key := range keys {
		read := r.files.read(key, shared.openFile)
		names = append(names, read.opened...)
		if read.source.Remark != "" {
			remarks = append(remarks, read.source.Remark)
		}
	}
	return sliceutil.Distinct(names), remarks
}

// withFiles returns a copy of the settings in which each has its recordings.
func withFiles(settings []Setting) []Setting {
	settings = slices.Clone(settings)
	NewFileReader(recordings.Open).Read(settings)
	return settings
}

// NamesFile reports whether the value of a knob draws from a recording.
func NamesFile(value string) bool { return expr.Files(value) != nil }

// A knobValue is the text of a knob. The knob has no process, since all processes read a file in the same way.
type knobValue struct{ knob, text string }

// A sourceKey identifies one way to read a file.
type sourceKey struct{ knob, name, column string }

// sourceKeys returns the files that a value names. The value may have expressions.
func (v knobValue) sourceKeys() (keys []sourceKey) {
	collect := dist.Parser{Read: func(name, column string) (dist.Source, error) {
		keys = append(keys, sourceKey{v.knob, name, column})
		return dist.Source{}, nil
	}}
	for _, call := range expr.Files(v.text) {
		_, _ = collect.Parse(call) // it fails, because the source is empty
	}
	return keys
}

// A fileSet holds the recordings of some settings. A notebook stores it with a table, so it must hold no function.
type fileSet struct {
	mu       sync.Mutex
	readings map[sourceKey]reading
	dists    map[knobValue]dist.Dist // only those with a recording, which take long to build
}

// A reading is the result of reading a file, or the files that a pattern matches.
type reading struct {
	source dist.Source
	opened []string
	err    error
}

func newFileSet() *fileSet {
	return &fileSet{readings: map[sourceKey]reading{}, dists: map[knobValue]dist.Dist{}}
}

// read reads a file unless the set has it. The caller must hold s.mu.
func (s *fileSet) read(key sourceKey, open recordings.Opener) reading {
	r, isKnown := s.readings[key]
	if isKnown {
		return r
	}
	parser := recordings.ParserFor(key.knob, func(name string) (io.ReadCloser, error) {
		r.opened = append(r.opened, name)
		return open(name)
	})
	source, err := parser.Read(key.name, key.column)
	r.source = source
	r.err = err
	s.readings[key] = r
	return r
}

// parse returns the distribution of a value. A file that only a preset names is read at its first use.
func (s *fileSet) parse(v knobValue) (dist.Dist, error) {
	parser := recordings.ParserFor(v.knob, recordings.Open)
	if s == nil || !strings.Contains(v.text, "file") {
		return parser.Parse(v.text)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if d, isKnown := s.dists[v]; isKnown {
		return d, nil
	}
	parser.Read = func(name, column string) (dist.Source, error) {
		r := s.read(sourceKey{v.knob, name, column}, recordings.Open)
		return r.source, r.err
	}
	d, err := parser.Parse(v.text)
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
	open    recordings.Opener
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
