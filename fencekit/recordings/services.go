package recordings

import (
	"errors"
	"regexp"
	"strings"
	"time"

	"fence/fencekit/internal/sheet"
)

// A serviceLog is one whose lines have dates, and show that the service was running. A stop is logged when it is over.
type serviceLog struct {
	*reading
	stamps
	ends []stamp
}

// date notes the date of a line that ends something of the given length.
func (s *serviceLog) date(text string, length time.Duration) stamp {
	if at, resolution := leadingDate(text, s.clocks.to); resolution > 0 {
		return s.clock(at, length, resolution)
	}
	return stamp{}
}

func (s *serviceLog) add(end stamp, length time.Duration) {
	s.Durations, s.ends = append(s.Durations, length), append(s.ends, end)
}

func (s *serviceLog) complete() {
	s.setTimes(s.reading, s.ends, sheet.End)
	if s.stated {
		return
	}
	if running := s.without(s.clocks.length()); running > 0 || len(s.Durations) > 1 && s.clocks.known {
		s.Recorded, s.reading.elapsed = running, s.clocks.length()
		s.remark("it counts from its first line to its last, %v: if it was filtered, %s", s.clocks.length().Round(time.Second), advice)
	}
}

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
type etcd struct {
	serviceLog
	slowest time.Duration // of the requests
}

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
		e.slowest = max(e.slowest, goDurationIn(oldTook.FindStringSubmatch(text)), goDurationIn(took.FindStringSubmatch(text)))
	}
}

// goDurationIn returns the duration that a pattern has matched, or 0.
func goDurationIn(match []string) (d time.Duration) {
	if match != nil {
		d, _ = time.ParseDuration(match[1])
	}
	return d
}

func (e *etcd) finish() error {
	if e.role != outages {
		return errors.New(`has stalls of the lock service, not pauses of the holder; give it to "fence advise --outages"`)
	}
	e.remark("each slow fdatasync is an outage, of which it has %d; that overstates the stalls of a follower, and misses elections, the "+
		"network and a frozen etcd", len(e.Durations))
	if e.slowest > time.Second {
		e.remark("requests that took too long are left out, since they may have been slow alone: up to %v", e.slowest)
	}
	e.complete()
	return nil
}

var (
	// Hadoop and HBase write "52300ms", ZooKeeper "52300 ms, total pause".
	monitorPause = newPattern("pause of approximately", `Detected pause in JVM or host machine.*pause of approximately (\d+) ?ms`)
	monitorStart = newPattern("Starting JVM ", `Starting JVM [Pp]ause [Mm]onitor`)
	notHeard     = newPattern("have not heard from server", `have not heard from server in \d+ms`)
)

// monitorSleep is how long a pause monitor sleeps by default. It logs by how much it woke up late.
const monitorSleep = 500 * time.Millisecond

// monitor reads what JvmPauseMonitor logs in ZooKeeper, Hadoop and HBase.
type monitor struct {
	serviceLog
	started                    bool
	silences, doubled, stormed int
}

func (m *monitor) line(text string) {
	found := monitorPause.find(text)
	if found == nil {
		m.date(text, 0)
		m.started = m.started || monitorStart.find(text) != nil
		if notHeard.marks(text) {
			m.silences++
		} else if monitorPause.marks(text) {
			m.skip()
		}
		return
	}
	d := m.duration(found[1], time.Millisecond)
	end := m.date(text, d)
	if n := len(m.ends) - 1; n >= 0 && end.kind == byClock && m.ends[n].kind == byClock {
		switch since := end.at - m.ends[n].at; {
		case since.Abs() < min(d, m.Durations[n])/2: // a process may run several monitors
			m.Durations[n], m.doubled = max(d, m.Durations[n]), m.doubled+1
			return
		case since > 0 && since-d < monitorSleep+m.resolution[byClock]+tight: // its very next sleep, in which it saw nothing run
			d, m.stormed = d+monitorSleep, m.stormed+1
		}
	}
	m.add(end, d)
}

func (m *monitor) finish() error {
	if m.Durations == nil && (!m.started || m.role == drawn) {
		return errors.New(`without a pause; want lines with "pause of approximately", since "have not heard from server" may be the ` +
			"network or the server")
	}
	m.ofProcess = true
	m.remark("it logs pauses of more than 1 s by default, each up to %v too short", monitorSleep)
	if m.stormed > 0 {
		m.remark("%d came in the monitor's next sleep after another, and are taken to include that sleep", m.stormed)
	}
	if m.doubled > 0 {
		m.remark("%d repeat the pause before and are left out", m.doubled)
	}
	if m.silences > 0 {
		m.remark(`lines with "have not heard from server" are not counted, since they show the same pause or the network: %d`, m.silences)
	}
	m.complete()
	return nil
}
