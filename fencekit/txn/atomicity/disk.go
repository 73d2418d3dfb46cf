package atomicity

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

var errCrash = errors.New("the machine has crashed")

// disk stands between a store and its real files. It holds writes back until they are flushed, counts them, and can crash.
type disk struct {
	steps   []diskStep // writes and flushes so far
	crashAt int        // the step, from 1, that does not complete; 0 is none
	bytes   int
	flushes int
	files   []*cached
}

// diskStep is a write or a flush.
type diskStep struct {
	host, text string
	record     string // the journal record that it writes, if any
}

// cached is a file with the writes that have not reached it.
type cached struct {
	*os.File
	of      *disk
	host    string
	pending []write
}

type write struct {
	bytes []byte
	at    int64
}

// at returns a function that puts the files of a host behind the disk.
func (d *disk) at(host string) func(*os.File) file {
	return func(f *os.File) file {
		d.files = append(d.files, &cached{File: f, of: d, host: host})
		return d.files[len(d.files)-1]
	}
}

func (c *cached) isJournal() bool { return filepath.Base(c.Name()) == journalName }

func (d *disk) crashed() bool { return d.crashAt > 0 && len(d.steps) >= d.crashAt }

func (d *disk) step(s diskStep) error {
	if !d.crashed() {
		d.steps = append(d.steps, s)
	}
	if d.crashed() {
		return errCrash
	}
	return nil
}

// WriteAt writes only the first half if the crash comes now.
func (c *cached) WriteAt(b []byte, at int64) (int, error) {
	if c.of.crashed() {
		return 0, errCrash
	}
	s := diskStep{host: c.host, text: "write in place"}
	if c.isJournal() {
		_, s.record, _ = strings.Cut(strings.TrimSpace(string(b)), " ")
		s.text = "write " + s.record
	}
	err := c.of.step(s)
	if err != nil {
		b = b[:len(b)/2]
	}
	c.pending, c.of.bytes = append(c.pending, write{slices.Clone(b), at}), c.of.bytes+len(b)
	return len(b), err
}

func (c *cached) Sync() error {
	if err := c.of.step(diskStep{host: c.host, text: "flush"}); err != nil {
		return err
	}
	c.of.flushes++
	return c.arrive()
}

func (c *cached) arrive() (err error) {
	for _, w := range c.pending {
		_, failed := c.File.WriteAt(w.bytes, w.at)
		err = errors.Join(err, failed)
	}
	c.pending = nil
	return err
}

// The kinds of file whose unflushed writes can be lucky enough to survive a crash.
const (
	luckyJournal = 1 << iota
	luckyData
)

// powerOff lets the unflushed writes reach the kinds of file whose bits are set in lucky, and loses the others.
func (d *disk) powerOff(lucky int) (err error) {
	for _, c := range d.files {
		err = errors.Join(err, c.powerOff(lucky))
	}
	return err
}

// powerOffHost is powerOff for the files of one host.
func (d *disk) powerOffHost(host string, lucky int) (err error) {
	for _, c := range d.files {
		if c.host == host {
			err = errors.Join(err, c.powerOff(lucky))
		}
	}
	return err
}

func (c *cached) powerOff(lucky int) error {
	kind := luckyData
	if c.isJournal() {
		kind = luckyJournal
	}
	if lucky&kind == 0 {
		c.pending = nil
	}
	return c.arrive()
}
