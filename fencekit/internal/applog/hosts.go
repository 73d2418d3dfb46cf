package applog

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/input/textfile"
)

// hosts holds what is known about the hosts that wrote the files.
type hosts struct {
	offsets          map[string]time.Duration
	stamped          map[string]bool // those with a row, if there are offsets
	anyHost, anyTime bool            // a file or an envelope supplies one
	firstHost        string
	severalHosts     bool
}

// defaulting decides whether rows without a known event that lack an actor or a time get those of their envelope or
// file. They do if the file's events need them too. Beside rows that have both, they are only the output of libraries.
type defaulting struct {
	decided, usesDefaults bool
	waiting               []draft // until it is decided
}

// complete adds an event, with the host and time of its envelope or file where it has none.
func (r *reader) complete(d *draft) error {
	r.anyHost, r.anyTime = r.anyHost || d.host != "", r.anyTime || d.time != ""
	whole := d.Actor != "" && d.times.time.text != ""
	matters := !whole && r.isRelevant(&d.Event)
	if !r.file.decided {
		if !whole && !matters && d.host+d.time+r.file.Host != "" {
			r.file.waiting = append(r.file.waiting, *d)
			return nil
		}
		if whole || matters {
			if err := r.decideDefaults(matters); err != nil {
				return err
			}
		}
	}
	if r.file.usesDefaults = r.file.usesDefaults || matters; r.file.usesDefaults && !whole {
		r.applyDefaults(d)
	}
	return r.add(d)
}

// decideDefaults decides whether the file's rows get a default actor and time, and adds the rows that have waited for
// that.
func (r *reader) decideDefaults(usesDefaults bool) error {
	waiting := r.file.waiting
	r.file.defaulting = defaulting{decided: true, usesDefaults: usesDefaults}
	for i := range waiting {
		if usesDefaults {
			r.applyDefaults(&waiting[i])
		}
		if err := r.add(&waiting[i]); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) applyDefaults(d *draft) {
	if host := cmp.Or(d.host, r.file.Host); d.Actor == "" && host != "" {
		d.Actor = strings.Clone(host)
		r.assume(d.Line, "the row names no actor: its host is used as the actor")
	}
	if d.times.time.text == "" && d.time != "" {
		d.times.time = cell{&column{name: "time"}, d.time}
		r.assume(d.Line, "the row has no time: the timestamp of its prefix or enclosing record is used")
	}
}

// correct adds the offset of the host that has stamped an event.
func (r *reader) correct(e *trace.Event, envelopeHost string) {
	if len(r.offsets) == 0 {
		return
	}
	corrected := false
	for _, host := range [...]string{envelopeHost, r.file.Host, e.Actor} {
		offset, has := r.offsets[host]
		if host == "" || has && corrected {
			continue
		}
		if r.stamped[host] = true; has {
			e.At, e.Clock, corrected = e.At+offset, e.Clock+offset, true
		}
	}
}

// noteHost records the host of a row.
func (h *hosts) noteHost(host string) {
	h.firstHost = cmp.Or(h.firstHost, host)
	h.severalHosts = h.severalHosts || host != "" && host != h.firstHost
}

// identifiesHolds reports whether a column seems to identify a hold and not a worker, as the random owner of a Redis
// lock does. Some rows lack such an id, and few rows share one. It never says so if all rows would then be taken for
// those of one host, which would hide any overlap.
func (r *reader) identifiesHolds(c *column) bool {
	const manyValues = 10
	rarelyRepeats := c.rows <= 2*len(c.values) || len(c.values) == maxValues
	return c.rows < r.rows && rarelyRepeats && (r.severalHosts || !r.anyHost && len(c.values) >= manyValues)
}

// checkActors returns an error if one host would be the actor of all rows although a column may name several workers.
// That would hide every overlap.
func (r *reader) checkActors() error {
	events := r.log.Events
	other := func(e trace.Event) bool { return e.Actor != events[0].Actor }
	if r.has("actor") || r.maps("actor") || slices.ContainsFunc(events, other) {
		return nil
	}
	for _, entry := range r.suggestMap() {
		if strings.HasPrefix(entry, "actor=") {
			return fmt.Errorf("cannot tell which column holds the actor; the columns are %s; "+
				"name it, as in --map %s, or use --map actor= to take the host as the actor", quoteColumns(r.columns),
				display.ShellList(r.suggestMap()...))
		}
	}
	return nil
}

func (r *reader) checkOffsets() error {
	for _, host := range slices.Sorted(maps.Keys(r.offsets)) {
		if !r.stamped[host] {
			known := slices.Sorted(maps.Keys(r.stamped))
			return fmt.Errorf("offset: no row comes from the host %q; the hosts are %s", textfile.Clip(host),
				quoteNames(known))
		}
		r.remark("%v is added to the times of %q", r.offsets[host], textfile.Clip(host))
	}
	return nil
}
