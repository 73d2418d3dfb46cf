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

	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
	"fence/live/backend"
)

// A contender is one copy of the command behind its proxy.
type contender struct {
	name string
	*proxy
	*process
	run    *run
	folder string
	starts int

	mu           sync.Mutex
	history      history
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
		c.process = nil
	}
	c.starts++
	if err := os.MkdirAll(c.folder, 0o700); err != nil {
		return err
	}
	placeholders := strings.NewReplacer("{address}", c.address(), "{name}", c.run.lock)
	c.process, err = startProcess(c, sliceutil.Map(c.run.Command, placeholders.Replace))
	return err
}

// variables returns the environment variables that tell a program where its lock is.
func (c *contender) variables() (all []string) {
	u, _ := url.Parse(c.run.url) // it has been checked
	if u.Host = c.address(); strings.HasPrefix(u.Scheme, "postgres") {
		password, _ := u.User.Password()
		all = []string{"PGHOST=" + u.Hostname(), "PGPORT=" + u.Port(), "PGUSER=" + u.User.Username(),
			"PGPASSWORD=" + password, "PGDATABASE=" + strings.TrimPrefix(u.Path, "/"),
			"PGSSLMODE=" + u.Query().Get("sslmode")}
		all = slices.DeleteFunc(all, func(v string) bool { return strings.Index(v, "=") == len(v)-1 }) // the user's stay
	}
	return append(all, "LOCK_ADDRESS="+c.address(), "LOCK_URL="+u.String(), "LOCK_NAME="+c.run.lock,
		"LOCK_LEASE_MS="+strconv.FormatInt(c.run.Lease.Milliseconds(), 10), badge+c.stopFile())
}

// read handles the lines of one output, until it ends or floods.
func (c *contender) read(output io.Reader, isStdout bool) {
	lines := bufio.NewReaderSize(output, 64<<10)
	for {
		line, err := lines.ReadSlice('\n')
		if len(line) > 0 && !c.handleLine(string(line), isStdout) || err != nil &&
			!errors.Is(err, bufio.ErrBufferFull) {
			return
		}
	}
}

// The limits on the output of a program: at its start, and then in each second.
const (
	firstLines, linesPerSecond = 20_000, 2_000
	firstBytes, bytesPerSecond = 16 << 20, 1 << 20
)

// handleLine records a line of output, and reports whether the program may go on printing.
func (c *contender) handleLine(raw string, isStdout bool) bool {
	line := strings.TrimSpace(textfile.Uncoloured(raw))
	if words := strings.Fields(line); isStdout && isWord(words) {
		c.note(words[0], strings.Join(words[1:], ""))
	} else if word := wordsOfPatterns[c.run.Patterns.Shows(line)]; word != "" {
		c.note(word, "")
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if line != "" {
		c.last = line
	}
	c.lines, c.bytes = c.lines+1, c.bytes+len(raw)
	age := time.Since(c.began).Seconds()
	if c.lines > firstLines+int(age)*linesPerSecond || c.bytes > firstBytes+int(age)*bytesPerSecond {
		c.flood = fmt.Errorf("the program floods its output: %d lines and %.1f MB in %.1f s%s; it must wait between "+
			"writes, 50 ms for example, and log less", c.lines, float64(c.bytes)/1e6, age, quoteLastLine(c.last))
	}
	return c.flood == nil
}

// isWord reports whether a line is one of the four words of the protocol. "write 7" is, and "lost connection" is not.
func isWord(words []string) bool {
	return len(words) > 0 && len(words) <= 2 && slices.Contains([]string{acquired, write, lost, released}, words[0]) &&
		(len(words) == 1 || words[0] == acquired || strings.Trim(words[1], "0123456789") == "")
}

// note records a word with the current time. It holds the mutex, so that the words of two outputs are in order.
func (c *contender) note(word, token string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.history = c.history.with(time.Now(), word, token)
}

// quote returns the copy's last line, for the end of a message. It is empty if the copy has printed nothing.
func (c *contender) quote() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return quoteLastLine(c.last)
}

func quoteLastLine(line string) string {
	if line == "" {
		return ""
	}
	return fmt.Sprintf(" (its last line is %.200q)", backend.Redact(line))
}

func (c *contender) floodError() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.flood
}

func (c *contender) holds() history {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.history)
}

func (c *contender) hasAcquired() bool { return len(c.holds()) > 0 }

func (c *contender) hasStopped() bool { return c.holds().hasStopped() }

// whyNotAcquired returns the error for a first copy that did not get a free lock.
func (c *contender) whyNotAcquired() error {
	switch patience := c.run.Patience; {
	case c.hasEnded():
		return fmt.Errorf("the program exited before it acquired the lock, with %s%s", c.status, c.quote())
	case c.traffic().requests == 0:
		return fmt.Errorf("the program never connected within %v%s; it must use {address} or LOCK_ADDRESS, "+
			"or raise --patience", patience, c.quote())
	case c.quote() == "":
		return fmt.Errorf("the program connected but printed nothing within %v; "+
			"it must print \"acquired\" when it has the lock, and flush each line", patience)
	}
	return fmt.Errorf("the program did not print \"acquired\" on standard output within %v%s; "+
		"if its log uses other words, describe them with --patterns",
		c.run.Patience, c.quote())
}

func (c *contender) close() {
	if c.process != nil {
		c.process.close()
	}
	c.proxy.close()
}
