package durationtable

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/internal/input/duration"
	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
)

// A Header is what the comments above a table state about it.
type Header struct {
	Recorded   time.Duration // "# recorded: 24h", which the caller of [Read] parses
	Hosts      []HostTime    // "# recorded for host a: 24h"
	HostColumn string        // "# host column: worker", or [NoHosts]
	// StartColumn, from "# exact starts: time", says when each duration began. Such rows are taken as they are.
	StartColumn string
}

// A HostTime is the running time of one host.
type HostTime struct {
	Name     string
	Recorded time.Duration
}

// NoHosts is the HostColumn of a table whose rows all come from one process.
const NoHosts = "none"

const (
	hostTimeKey    = "recorded for host "
	hostColumnKey  = "host column"
	startColumnKey = "exact starts"
)

var headerLine = lazyregexp.New(`(?im)^"?# *(?:recorded|` + hostColumnKey + `|` + startColumnKey + `)`)

// HasHeader reports whether the beginning of a file has a comment that may belong to a [Header].
func HasHeader(text string) bool {
	return strings.Contains(text, "#") && headerLine.MatchString(text) // the pattern is slow on a long text
}

// String returns the lines of comments.
func (h Header) String() string {
	var b strings.Builder
	if h.Recorded > 0 {
		fmt.Fprintf(&b, "# recorded: %v\n", h.Recorded)
	}
	for _, host := range h.Hosts {
		fmt.Fprintf(&b, "# %s%s: %v\n", hostTimeKey, host.Name, host.Recorded)
	}
	if h.HostColumn != "" {
		fmt.Fprintf(&b, "# %s: %s\n", hostColumnKey, h.HostColumn)
	}
	if h.StartColumn != "" {
		fmt.Fprintf(&b, "# %s: %s\n", startColumnKey, h.StartColumn)
	}
	return b.String()
}

// comment reads a comment, given without its #.
func (t *sheet) comment(text string) error {
	key, value, _ := strings.Cut(text, ":")
	key, value = strings.ToLower(strings.TrimSpace(key)), strings.TrimSpace(value)
	switch {
	case strings.HasPrefix(key, hostTimeKey):
		return t.header.addHost(text[len(hostTimeKey):])
	case key != hostColumnKey && key != startColumnKey:
		if t.Comment == nil {
			return nil
		}
		return t.Comment(text)
	case t.lines != nil:
		return fmt.Errorf("%s: this line must be above the rows", key)
	case key == hostColumnKey:
		t.header.HostColumn = value
	default:
		t.header.StartColumn = value
	}
	return nil
}

// addHost reads a text such as "a: 24h". The name may have colons.
func (h *Header) addHost(text string) error {
	name, value, _ := strings.CutLast(text, ":")
	d, err := duration.Parse(strings.ReplaceAll(value, " ", ""))
	if err != nil || d <= 0 {
		return fmt.Errorf("%s%s: want a duration above 0, as in \"# %[1]sa: 24h\"", hostTimeKey, textfile.Clip(text))
	}
	h.Hosts = append(h.Hosts, HostTime{strings.TrimSpace(name), d})
	return nil
}

// applyHeader checks that the table has the columns that its comments name. Those hold no durations.
func (t *sheet) applyHeader() error {
	for _, stated := range [][2]string{{hostColumnKey, t.header.HostColumn}, {startColumnKey, t.header.StartColumn}} {
		key, name := stated[0], stated[1]
		if name == "" || key == hostColumnKey && name == NoHosts {
			continue
		}
		c := t.columnNamed(name)
		if c == nil {
			return fmt.Errorf("%s: \"# %s\" names no column: %q. The columns are %s",
				t.name, key, textfile.Clip(name), t.names(", "))
		}
		c.timed = false
	}
	return nil
}

// asHeading returns a name as the table spells it, which may be in another case.
func (t *sheet) asHeading(name string) string {
	i := slices.IndexFunc(t.columns, func(c column) bool { return strings.EqualFold(c.name, name) })
	if i < 0 || t.columnNamed(name) != nil {
		return name
	}
	return t.columns[i].name
}

// columnNamed returns the first column with a name, or nil. A column without a name is never found.
func (t *sheet) columnNamed(name string) *column {
	for i := range t.columns {
		if name != "" && t.columns[i].name == name {
			return &t.columns[i]
		}
	}
	return nil
}
