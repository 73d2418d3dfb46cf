package logfile

import (
	"bytes"
	"strings"

	"fence/fencekit/leaders"
	"fence/internal/input/infile"
	"fence/internal/input/textfile"
)

// An unmatched file is one of several in which no pattern has found an election. A starter pattern file needs all its
// lines, since a loss is often logged only once, near the end.
type unmatched struct {
	name      string // of a file that can be opened again, or ""
	head      []byte // what is left of a pipe
	isPartial bool
}

func unmatchedOf(f *File) unmatched {
	if f.start != nil && f.name != "-" {
		return unmatched{name: f.name}
	}
	return unmatched{head: bytes.Clone(f.text.Bytes()), isPartial: f.more}
}

func (u unmatched) addTo(survey *leaders.Survey) error {
	if u.name == "" {
		survey.IsPartial = survey.IsPartial || u.isPartial
		return survey.Add(bytes.NewReader(u.head))
	}
	file, err := infile.Open(u.name)
	if err != nil {
		return err
	}
	defer file.Close()
	text, err := textfile.Stream(file)
	if err != nil {
		return err
	}
	return survey.Add(text)
}

// unknownText words the error for files that are all logs of some program.
func (g *gathering) unknownText(other error) error {
	name := strings.Join(g.named, ", ")
	var survey leaders.Survey
	for _, u := range g.unmatched {
		if err := u.addTo(&survey); err != nil {
			return g.unknownTextError(name, "", err, other)
		}
	}
	return g.unknownTextError(name, survey.Starter(), nil, other)
}
