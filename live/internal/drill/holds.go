package drill

import "time"

// The words of a program, and those for its end.
const (
	acquired = "acquired"
	write    = "write"
	lost     = "lost"
	released = "released"

	stopsWork   = "exits"       // its log says so
	commandEnds = "command-end" // what it has started may go on
	exited      = "exit"        // nothing of it is left that could print
)

// wordsOfPatterns translates the keys of a pattern file.
var wordsOfPatterns = map[string]string{"acquires": acquired, "leads": acquired, "loses": lost, "follows": lost,
	"exits": stopsWork, "releases": released, "holds": acquired, "demoted": lost, "shuts down": released}

// A hold is a time in which a copy acted as holder.
type hold struct {
	from, to time.Time // to is zero while it goes on
	told     time.Time // is before to if the copy worked on
	token    string
	end      string // the word that told it
	writes   []time.Time
}

func (h hold) isOpen() bool { return h.to.IsZero() }

// A history is the holds of one copy, in order.
type history []hold

// with returns the history after one more word. A program that writes acts as holder, whatever else it has said.
func (all history) with(at time.Time, word, token string) history {
	if len(all) == 0 {
		if word != acquired && word != write {
			return nil
		}
		all = history{{from: at, token: token}}
	}
	switch h := &all[len(all)-1]; {
	case word == acquired && h.isOpen() && (token == h.token || token == ""):
	case word == acquired:
		if h.isOpen() {
			h.to, h.told, h.end = at, at, word
		}
		return append(all, hold{from: at, token: token})
	case word == write:
		if h.writes = append(h.writes, at); !h.isOpen() {
			h.to = at
		}
	case word == commandEnds && h.writes == nil: // nothing would show that its children work on
	case h.isOpen():
		h.to, h.told, h.end = at, at, word
	case word == stopsWork && h.end == lost:
		h.to, h.end = at, word
	}
	return all
}

// hasStopped reports whether the copy has held the lock, has been told, and has not written for a while since.
func (all history) hasStopped() bool {
	if len(all) == 0 || all[len(all)-1].isOpen() {
		return false
	}
	h, quiet := all[len(all)-1], settleTime
	if n := len(h.writes); n > 1 {
		quiet = max(quiet, 2*h.writes[n-1].Sub(h.writes[0])/time.Duration(n-1))
	}
	return time.Since(h.to) > quiet
}
