package recordings

import (
	"errors"
	"regexp"
	"strings"
	"time"

	"fence/internal/duration"
)

const (
	goDuration   = `((?:\d+[hm])*[\d.]+[mµ]?s)`
	etcdPackages = `(?:etcdserver|etcdmain|embed|wal|mvcc|rafthttp|membership|v3rpc)`
)

var (
	// From etcd 3.4 on, as JSON or for the console, and before. Each is written for an fsync of more than 1 s.
	slowSync    = newPattern("slow fdatasync", `slow fdatasync`)
	oldSlowSync = newPattern("sync duration of ", `sync duration of `+goDuration+`, expected less than`)
	took        = regexp.MustCompile(`took\W+` + goDuration)
	oldTook     = regexp.MustCompile(`took too long (?:\(|\[)` + goDuration)

	etcdCaller    = newPattern(".go:", `(?:"caller\\?": ?\\?"|\t)`+etcdPackages+`/\w+\.go:\d+`)
	oldEtcdCaller = newPattern(" | ", ` [CEWNID] \| `+etcdPackages+`[/\w]*: `)
)

// etcd reads the stalls of etcd's write-ahead log.
type etcd struct{ serviceLog }

func (e *etcd) line(text string) {
	m := oldSlowSync.find(text)
	if slowSync.marks(text) {
		m = took.FindStringSubmatch(text)
	}
	if d := goDurationIn(m); d > 0 {
		e.add(e.date(text, d), d)
		return
	}
	if e.date(text, 0); slowSync.marks(text) || oldSlowSync.marks(text) {
		e.skip()
	} else if strings.Contains(text, "took too long") {
		e.slowRequest = max(e.slowRequest, goDurationIn(oldTook.FindStringSubmatch(text)), goDurationIn(took.FindStringSubmatch(text)))
	}
}

// goDurationIn returns the duration that a pattern has matched, or 0.
func goDurationIn(match []string) (d time.Duration) {
	if match != nil {
		d, _ = duration.Parse(match[1])
	}
	return d
}

func (e *etcd) finish() error {
	if e.role != outages {
		return errors.New(`has stalls of the lock service, not pauses of the holder; give it to "fence advise --outages"`)
	}
	e.remark("each slow fdatasync is an outage, of which it has %d; that overstates the stalls of a follower, and misses elections, the "+
		"network and a frozen etcd", len(e.Durations))
	if e.slowRequest > time.Second {
		e.remark("requests that took too long are left out, since they may have been slow alone: up to %v", e.slowRequest)
	}
	e.complete()
	return nil
}
