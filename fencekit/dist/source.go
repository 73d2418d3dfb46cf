package dist

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"
)

// A Source is what file(…) draws from.
type Source struct {
	Recording
	Remark  string          // what was assumed in reading it
	Steps   []time.Duration // the durations with their signs, if they are clock steps that have directions
	Omitted []Omission      // what the file may say about durations that are not among these

	// Starts says when each duration began, as a time since 1970 or since the start of its process. It is nil unless all
	// are known. Only the starts of one host can be compared, and a factor does not change them.
	Starts []time.Duration
	// Hosts names the host or process of each duration. It is nil unless the file has several.
	Hosts []string
	// ByHost divides the durations and the recorded time among the hosts. It is nil unless the file has several.
	ByHost []HostPart
	// Merged is the same recording with adjacent pauses counted as one. It is nil unless some pauses are adjacent.
	// Independent draws take its lengths, since they would break up a storm of pauses otherwise.
	Merged *Source

	unscaled *Source // nil unless the durations were multiplied by factor
	factor   float64
	tail     *fittedTail // nil unless it is fitted
	timed    *timeline   // nil unless the recording can be replayed
	summary  *summary    // nil until the source is part of a Dist
}

// A HostPart is the part of a recording that belongs to one host or process.
type HostPart struct {
	Count    int           // of its durations
	Recorded time.Duration // its running time; 0 if that is unknown
}

// merged returns the recording whose lengths independent draws take.
func (s *Source) merged() *Source { return cmp.Or(s.Merged, s) }

// A Parser reads the text form with other files than tables, or for clock steps. Package recordings has the usual ones.
type Parser struct {
	// Read reads a file that the text names. If it is nil, naming one is an error.
	Read func(name, column string) (Source, error)
	// Steps allows directions. Clock steps go back, except those within forward(…) and those of a Source with signs.
	Steps bool
}

// Parse is the function [Parse] with the settings of p.
func (p Parser) Parse(text string) (Dist, error) { return (&parser{Parser: p, text: text}).all() }

// tableParser returns a parser for which every file is a table.
func tableParser(open func(name string) (io.ReadCloser, error)) Parser {
	if open == nil {
		return Parser{}
	}
	return Parser{Read: func(name, column string) (Source, error) {
		f, err := open(name)
		if err != nil {
			return Source{}, err
		}
		s, err := ReadTable(f, name, column)
		return s, errors.Join(err, f.Close())
	}}
}

func (p *parser) recording(name, column string) (Source, error) {
	if p.Read == nil {
		return Source{}, fmt.Errorf("cannot read file %s: reading files is not enabled here", name)
	}
	s, err := p.Read(name, column)
	switch {
	case s.Steps != nil && !p.Steps:
		err = fmt.Errorf("%s holds clock corrections, which are already signed; use it only for the parameter step, "+
			"and without forward(...)", name)
	case p.Steps && s.Column == "jump_ms": // in the tables of "fence clock" a positive jump goes forward
		s.Remark = name + ": the values of jump_ms count as steps back; if they went forward, write forward(file(...))"
	}
	return s, err
}

// equal reports whether two sources are the same recording.
func (s *Source) equal(other *Source) bool {
	if s == other {
		return true
	}
	if (s.timed == nil) != (other.timed == nil) || s.IsFitted() != other.IsFitted() {
		return false
	}
	isSameFile := s.Name == other.Name && s.Column == other.Column && s.Recorded == other.Recorded
	hasSameValues := slices.Equal(s.Durations, other.Durations) && slices.Equal(s.Steps, other.Steps)
	return isSameFile && hasSameValues && slices.Equal(s.Starts, other.Starts) && slices.Equal(s.ByHost, other.ByHost)
}
