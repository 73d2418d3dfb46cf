// Package wording lets an audit word its sentences for people, while the sentences in its JSON stay as released.
//
// A log's header carries the choice in a [Mark], and a story carries its [Digest] in an [Attachment]. Both types are
// embedded under unexported names and have no exported methods, so they add nothing to the public API.
package wording

// A Style is one of the two wordings.
type Style int

// The styles.
const (
	Released Style = iota // of JSON and of the library's fields; frozen, since scripts may match it
	Plain                 // of the command's text, pages and pictures
)

// Pick returns the text of the style. Both texts must state the same facts and doubts.
func (s Style) Pick(released, plain string) string {
	if s == Plain {
		return plain
	}
	return released
}

// A Mark stores a style in the struct that embeds it. The zero value stores [Released].
type Mark struct {
	style   Style
	remarks *annotation // a list, so that a Mark is comparable and its copies are independent
}

func (m *Mark) mark() *Mark { return m }

type marked interface{ mark() *Mark }

// Of returns the style of a log's header.
func Of(header marked) Style { return header.mark().style }

// Set sets the style of a log's header. Call it before the log is audited.
func Set(header marked, style Style) { header.mark().style = style }

// A Remark has the other forms of a reader's remark.
type Remark struct {
	Plain string
	Size  string // if the remark only says how much was read: a clause for the foot of a screen
}

type annotation struct {
	released string
	forms    Remark
	next     *annotation
}

// Annotate records the other forms of one of a header's remarks.
func Annotate(header marked, released string, forms Remark) {
	m := header.mark()
	m.remarks = &annotation{released, forms, m.remarks}
}

// RemarkOf returns the forms of one of a header's remarks.
func RemarkOf(header marked, released string) Remark {
	for a := header.mark().remarks; a != nil; a = a.next {
		if a.released == released {
			return a.forms
		}
	}
	return Remark{Plain: released}
}

// A Digest is the part of a story that fits on one screen. It describes the worst incident.
type Digest struct {
	Answer  string         // one sentence; "" if the audit of a log found no incident
	Detail  string         // the cause or the main doubt
	Steps   map[int]string // the events that explain the damage, each with a shorter sentence or ""
	Advice  []string       // the most important first
	Request string         // asks for the logs without which the verdict stays Unknown
	Doubts  []string       // sentences
	Assumed []string       // clauses
	Notes   []string       // clauses on other ways to read the logs
	// Opening replaces the first paragraph of the full text. It gives the answer first, and only once.
	Opening []string
	// Coverage is a sentence on the period for which an election's verdict OK holds, or "".
	Coverage string
	// NamesLock reports whether the Answer about an election names the lock.
	NamesLock bool
	// HasIncident reports whether the digest of an election describes its worst change of leader.
	HasIncident bool
}

// An Attachment stores a digest in the struct that embeds it.
type Attachment struct{ digest Digest }

func (a *Attachment) attached() *Digest { return &a.digest }

// DigestOf returns the digest of a story.
func DigestOf(story interface{ attached() *Digest }) *Digest { return story.attached() }
