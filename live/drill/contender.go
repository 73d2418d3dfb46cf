package drill

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"fence/internal/lists"
	"fence/internal/textfile"
	"fence/live/backend"
)

// The words of a program, and two for its end.
const (
	acquired  = "acquired"
	write     = "write"
	lost      = "lost"
	released  = "released"
	exited    = "exit"
	stopsWork = "exits" // its log says so
)

// wordsOfPatterns translates the keys of a file of patterns.
var wordsOfPatterns = map[string]string{"acquires": acquired, "leads": acquired, "loses": lost, "follows": lost,
	"exits": stopsWork, "releases": released}

// A said is a line of a program that means something, with the time at which it was read.
type said struct {
	at          time.Time
	word, token string
}

// A contender is one copy of the command behind its proxy.
type contender struct {
	name string
	*proxy
	*process
	run    *run
	folder string

	mu           sync.Mutex
	said         []said
	began        time.Time
	lines, bytes int
	last         string // line
	flood        error
}

func (c *contender) stopFile() string { return filepath.Join(c.folder, "stop") }

// start starts the command, or starts it again.
func (c *contender) start() (err error) {
	if c.process != nil {
		c.process.close()
	}
	if err := os.MkdirAll(c.folder, 0o700); err != nil {
		return err
	}
	placeholders := strings.NewReplacer("{address}", c.address(), "{name}", c.run.lock)
	c.process, err = startProcess(lists.Map(c.run.Command, placeholders.Replace), c.variables(), c.folder, c.read)
	return err
}

// variables tell a program where its lock is.
func (c *contender) variables() (all []string) {
	u, _ := url.Parse(c.run.url) // it has been checked
	if u.Host = c.address(); strings.HasPrefix(u.Scheme, "postgres") {
		password, _ := u.User.Password()
		all = []string{"PGHOST=" + u.Hostname(), "PGPORT=" + u.Port(), "PGUSER=" + u.User.Username(), "PGPASSWORD=" + password,
			"PGDATABASE=" + strings.TrimPrefix(u.Path, "/")}
	}
	return append(all, "LOCK_ADDRESS="+c.address(), "LOCK_URL="+u.String(), "LOCK_NAME="+c.run.lock,
		"LOCK_LEASE_MS="+strconv.FormatInt(c.run.Lease.Milliseconds(), 10), "LOCK_STOP="+c.stopFile())
}

// read takes the lines of one output, until its end or a flood.
func (c *contender) read(output io.Reader, isStdout bool) {
	lines := bufio.NewReaderSize(output, 64<<10)
	for {
		line, err := lines.ReadSlice('\n')
		if len(line) > 0 && !c.take(time.Now(), string(line), isStdout) || err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return
		}
	}
}

// What a program may print at once, and then in each second.
const (
	firstLines, linesPerSecond = 20_000, 2_000
	firstBytes, bytesPerSecond = 16 << 20, 1 << 20
)

// take reports whether the program may go on printing.
func (c *contender) take(at time.Time, raw string, isStdout bool) bool {
	line := strings.TrimSpace(textfile.Uncoloured(raw))
	s := said{at: at}
	if words := strings.Fields(line); isStdout && len(words) > 0 && len(words) <= 2 &&
		slices.Contains([]string{acquired, write, lost, released}, words[0]) {
		s.word, s.token = words[0], strings.Join(words[1:], "")
	} else {
		s.word = wordsOfPatterns[c.run.Patterns.Shows(line)]
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if s.word != "" {
		c.said = append(c.said, s)
	}
	if line != "" {
		c.last = line
	}
	c.lines, c.bytes = c.lines+1, c.bytes+len(raw)
	if seconds := int(at.Sub(c.began).Seconds()); c.lines > firstLines+seconds*linesPerSecond || c.bytes > firstBytes+seconds*bytesPerSecond {
		c.flood = fmt.Errorf("the program floods its output: %d lines and %.1f MB in %.1f s%s; it must wait between writes, "+
			"50 ms for example, and log less", c.lines, float64(c.bytes)/1e6, at.Sub(c.began).Seconds(), c.quote())
	}
	return c.flood == nil
}

// quote is for the end of a message. The caller has the mutex.
func (c *contender) quote() string {
	if c.last == "" {
		return ""
	}
	return fmt.Sprintf(" (its last line is %.200q)", backend.Redact(c.last))
}

// poll notes the end of the program, which tells it as surely as a line. It returns the error of a flood.
func (c *contender) poll() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if n := len(c.said); c.hasEnded() && (n == 0 || c.said[n-1].word != exited) {
		c.said = append(c.said, said{at: time.Now(), word: exited})
	}
	return c.flood
}

// A hold is a time in which a copy acted as holder.
type hold struct {
	from, to time.Time // to is zero while it goes on
	token    string
	end      string // the word that ended it
	writes   []time.Time
}

// lastWords is how long after it has lost the lock a program's own word of its exit still ends the same hold.
const lastWords = time.Minute

// holds returns what the lines so far come to. A program that writes after it has been told still acts as holder.
func (c *contender) holds() (all []hold) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.said {
		var h *hold
		if len(all) > 0 {
			h = &all[len(all)-1]
		}
		switch open := h != nil && h.to.IsZero(); {
		case s.word == acquired && !open:
			all = append(all, hold{from: s.at, token: s.token})
		case h == nil || s.word == acquired:
		case s.word == write:
			if h.writes = append(h.writes, s.at); !open {
				h.to = s.at
			}
		case open:
			h.to, h.end = s.at, s.word
		case s.word == stopsWork && h.end == lost && s.at.Sub(h.to) < lastWords:
			h.to = s.at
		}
	}
	return all
}

func (c *contender) hasAcquired() bool { return len(c.holds()) > 0 }

// hasStopped reports whether the copy has held the lock, and has been quiet for a moment since it was told.
func (c *contender) hasStopped() bool {
	all := c.holds()
	return len(all) > 0 && !all[0].to.IsZero() && time.Since(all[0].to) > settle
}

// whyNotAcquired explains a first copy that did not get a free lock.
func (c *contender) whyNotAcquired() error {
	requests, patience := c.traffic().requests, c.run.Patience
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.hasEnded():
		return fmt.Errorf("the program ended before it had the lock, with %s%s", c.status, c.quote())
	case requests == 0:
		return fmt.Errorf("the program never connected within %v%s; it must use {address} or LOCK_ADDRESS, or raise --patience",
			patience, c.quote())
	case c.lines == 0:
		return fmt.Errorf("the program connected, and printed nothing within %v; it must print acquired when it has the lock, "+
			"and flush each line", patience)
	}
	return fmt.Errorf("the program did not print acquired within %v%s; for a log in other words, give --patterns", patience, c.quote())
}

func (c *contender) close() {
	if c.process != nil {
		c.process.close()
	}
	c.proxy.close()
}
