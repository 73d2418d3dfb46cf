package export

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/input/duration"
	"fence/internal/input/jsonobject"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// chromeFile is what is read of a file that [Chrome] wrote.
type chromeFile struct {
	OtherData struct {
		Version                           int         `json:"log_version"`
		Seed                              uint64      `json:"seed,string"`
		Start                             json.Number `json:"origin_ms"`
		Program, Family, Posture, Command string
		Origin                            string `json:"time_origin"`
		Actors                            []string
		Params, Extra                     json.RawMessage
	}
	TraceEvents []*chromeRecord
}

type chromeRecord struct {
	Name, Cat, Ph string
	Ts            json.Number
	Pid, Tid      int
	Args          struct {
		Name, Kind string
		Seq        int
		Clock      json.Number `json:"clock_ms"`
		Fields     json.RawMessage
	}
}

// readChrome turns the records of events into NDJSON, whose reader checks all that a log must keep.
func readChrome(text []byte) (*trace.Log, error) {
	if !bytes.Contains(text, []byte(`"log_version"`)) {
		return nil, errors.New("this Chrome trace (Trace Event Format) was written by another program; open it in " +
			"Perfetto. Fence reads only those it wrote with -f chrome, and OpenTelemetry, Jaeger or Zipkin spans")
	}
	var file chromeFile
	if err := jsonio.Unmarshal(text, &file); err != nil {
		err = jsonio.WithLine(text, err)
		return nil, fmt.Errorf("%.200s; expected an unmodified Chrome trace written by fence", err)
	}
	h := file.OtherData
	records, actors := file.events()
	var lines bytes.Buffer
	lines.WriteString(`{"format":"fence-log","version":1`)
	if h.Origin != "" {
		lines.WriteString(`,"time_origin":` + quote(h.Origin))
	}
	lines.WriteString("}\n")
	for i, r := range records {
		start, err1 := duration.Parse(string(cmp.Or(h.Start, "0")) + "ms")
		at, err2 := duration.Parse(string(r.Ts) + "us")
		clock, err3 := start+at, error(nil)
		if r.Args.Clock != "" {
			clock, err3 = duration.Parse(string(r.Args.Clock) + "ms")
		}
		if r.Args.Seq != i || r.Pid < 1 || r.Pid > len(actors) || errors.Join(err1, err2, err3) != nil {
			return nil, fmt.Errorf("event #%d is missing, repeated or without its time or process; "+
				"expected an unmodified Chrome trace written by fence", i)
		}
		fields := cmp.Or(string(jsonobject.Compact(r.Args.Fields)), "{}")
		fmt.Fprintf(&lines, `{"at_ns":%d,"clock_ns":%d,"actor":%s,"kind":%s,"fields":%s}`+"\n",
			start+at, clock, quote(actors[r.Pid-1]), quote(r.kind()), fields)
	}
	fmt.Fprintf(&lines, "{\"end\":%d}\n", len(records))
	l, err := trace.Read(&lines)
	if err != nil {
		return nil, fmt.Errorf("converting the Chrome trace to a log: %w", err)
	}
	for i := range l.Events {
		l.Events[i].Line = 0
	}
	l.Header = trace.Header{Version: h.Version, Origin: l.Header.Origin, Program: h.Program, Family: h.Family, Seed: h.Seed,
		Posture: h.Posture, Command: h.Command, Actors: h.Actors,
		Params: jsonobject.Compact(h.Params), Extra: jsonobject.Compact(h.Extra)}
	if !slices.Equal(actors, sliceutil.Map(l.Actors(), func(a trace.Actor) string { return a.Name })) {
		l.Header.Actors = actors // older exports have them only as the order of their processes
	}
	return l, nil
}

// events returns the records that are events, in the order of the log, and the names of the processes. Bars and arrows follow
// from them.
func (f *chromeFile) events() (records []*chromeRecord, actors []string) {
	steps := map[int]bool{} // threads: a slice without fields is a bar on any other
	for _, r := range f.TraceEvents {
		switch {
		case r == nil:
		case r.Ph == "M" && r.Name == "process_name" && r.Pid == len(actors)+1:
			actors = append(actors, r.Args.Name)
		case r.Ph == "M" && r.Name == "thread_name":
			steps[r.Tid] = r.Args.Name == "steps"
		case r.Ph == "i", r.Ph == "X" && (r.Args.Fields != nil || steps[r.Tid]):
			records = append(records, r)
		}
	}
	slices.SortFunc(records, func(a, b *chromeRecord) int { return cmp.Compare(a.Args.Seq, b.Args.Seq) })
	return records, actors
}

// kind is the kind of an event. A slice of a known kind has it only as the first word of its name.
func (r *chromeRecord) kind() string {
	word, _, _ := strings.Cut(r.Name, " ")
	return cmp.Or(r.Cat, r.Args.Kind, word)
}
