package laws

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// This file generates timelines of pauses, and writes them as runtimes do. It uses nothing of Fence. All times are in
// seconds.

type truePause struct {
	at, length float64 // at is in running time
	// isStuck is true if the process did nothing useful since the pause before, as between two full collections.
	isStuck bool
	threads int // how many threads log it, each for a part of its length; 0 if the whole process stops
}

// A hostTimeline has the pauses of one host, in order.
type hostTimeline struct {
	running float64
	pauses  []truePause
}

// A cause generates the pauses that one cause gives within some running time.
type cause func(r *rand.Rand, running float64) []truePause

// every returns a cause whose episodes come independently, with a mean interval.
func every(interval float64, episode func(r *rand.Rand, at float64) []truePause) cause {
	return func(r *rand.Rand, running float64) (all []truePause) {
		const clear = 60 // no episode reaches beyond the recording
		for at := interval * r.ExpFloat64(); at < running-clear; at += interval * r.ExpFloat64() {
			all = append(all, episode(r, at)...)
		}
		return all
	}
}

func between(r *rand.Rand, low, high float64) float64 { return low + (high-low)*r.Float64() }

func singles(interval, median, sigma float64) cause {
	return every(interval, func(r *rand.Rand, at float64) []truePause {
		return []truePause{{at: at, length: median * math.Exp(sigma*r.NormFloat64())}}
	})
}

// series returns a cause that gives count pauses in a row, about every 20 minutes.
func series(count int, length float64, gaps [2]float64, isStuck bool) cause {
	return every(1200, func(r *rand.Rand, at float64) (all []truePause) {
		for i := range count {
			all = append(all, truePause{at: at, length: between(r, 0.9, 1.1) * length, isStuck: isStuck && i > 0})
			at += between(r, gaps[0], gaps[1])
		}
		return all
	})
}

var (
	youngCollections = singles(30, 0.03, 0.5)
	calmPauses       = singles(20, 1, 1.1)
	storms           = series(20, 2, [2]float64{0.25, 0.35}, false)
	fullHeaps        = series(10, 2, [2]float64{0.003, 0.015}, true)
	swapping         = series(5, 20, [2]float64{0.5, 2}, false)
	tinyPauses       = singles(0.02, 50e-6, 0.3)
	stalledThreads   = every(600, func(r *rand.Rand, at float64) []truePause {
		return []truePause{{at: at, length: between(r, 6, 14), threads: 200}}
	})
)

// A pauseProcess generates timelines. Each of its hosts has some causes of pauses.
type pauseProcess struct {
	name    string
	running float64 // of each host in one recording
	hosts   [][]cause
}

const hour = 3600

var pauseProcesses = []pauseProcess{
	{"calm", 8 * hour, [][]cause{{calmPauses}}},
	{"storms", 8 * hour, [][]cause{{youngCollections, storms}}},
	{"full-heaps", 8 * hour, [][]cause{{youngCollections, fullHeaps}}},
	{"spells", 8 * hour, [][]cause{{youngCollections, swapping}}},
	{"hosts", 6 * hour, [][]cause{{youngCollections}, {youngCollections, storms}, {calmPauses}}},
	{"tiny", 300, [][]cause{{tinyPauses}}},
	{"stalls", 4 * hour, [][]cause{{stalledThreads}}},
}

// generate returns the timelines of a seed, for a multiple of the usual time.
func (p pauseProcess) generate(seed uint64, times float64) (hosts []hostTimeline) {
	r := rand.New(rand.NewPCG(seed, uint64(len(p.name))))
	for _, causes := range p.hosts {
		host := hostTimeline{running: times * p.running}
		for _, each := range causes {
			host.pauses = append(host.pauses, each(r, host.running)...)
		}
		slices.SortFunc(host.pauses, func(a, b truePause) int { return cmp.Compare(a.at, b.at) })
		host.pauses = host.pauses[:len(host.pauses)/2*2] // each of Go's collections has two pauses
		hosts = append(hosts, host)
	}
	return hosts
}

func hasThreads(hosts []hostTimeline) bool { return hosts[0].pauses[0].threads > 0 }

// A loggedPause is a pause of a process or of one thread, in true time.
type loggedPause struct {
	start, length float64
	thread        int // from 1; 0 for the whole process
}

// logged returns the pauses as a runtime sees them, in the order of their ends.
func (h hostTimeline) logged() (all []loggedPause) {
	paused := 0.0
	for _, p := range h.pauses {
		if p.threads == 0 {
			all = append(all, loggedPause{p.at + paused, p.length, 0})
		}
		for i := range p.threads { // the threads stall and continue one after another
			delay := 0.2 * p.length * float64(i) / float64(p.threads-1)
			all = append(all, loggedPause{p.at + paused + delay, 0.8 * p.length, i + 1})
		}
		paused += p.length
	}
	return all
}

// A pauseFormat writes the lines of one host.
type pauseFormat struct {
	name, header string
	lines        func(host string, pauses []loggedPause) []string
}

var pauseFormats = []pauseFormat{
	{"csv", "start,host,pause_ms\n", csvLines},
	{"jvm", "", jvmLines},
	{"go", "", gctraceLines},
}

// write returns the text of a recording.
func (f pauseFormat) write(hosts []hostTimeline) []byte {
	text := fmt.Appendf(nil, "# recorded: %.0fs\n%s", hosts[0].running, f.header)
	for i, host := range hosts {
		text = append(text, strings.Join(f.lines(fmt.Sprint("node", i+1), host.logged()), "")...)
	}
	return text
}

func dateOf(uptime float64) string {
	boot := time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC)
	return boot.Add(time.Duration(uptime * 1e9)).Format("2006-01-02T15:04:05.000000Z")
}

// journalLine returns a line as journalctl -o short-iso-precise prints it.
func journalLine(host string, uptime float64, format string, a ...any) string {
	return fmt.Sprintf("%s %s worker[412]: %s\n", dateOf(uptime), host, fmt.Sprintf(format, a...))
}

func csvLines(host string, pauses []loggedPause) (lines []string) {
	for _, p := range pauses {
		lines = append(lines, fmt.Sprintf("%s,%s,%.3f\n", dateOf(p.start), host, 1000*p.length))
	}
	return lines
}

func jvmLines(host string, pauses []loggedPause) (lines []string) {
	for i, p := range pauses {
		what := fmt.Sprintf("GC(%d) Pause Young (Normal) (G1 Evacuation Pause) 90M->30M(200M)", i)
		if p.thread > 0 {
			what = fmt.Sprintf("Allocation Stall (worker-%d)", p.thread)
		}
		end := p.start + p.length
		lines = append(lines, journalLine(host, end, "[%.3fs][info][gc] %s %.3fms", end, what, 1000*p.length))
	}
	return lines
}

func gctraceLines(host string, pauses []loggedPause) (lines []string) {
	const format = "gc %d @%.3fs 1%%: %.3f+%.3f+%.3f ms clock, 0.1+1/2/0+0.1 ms cpu, 4->4->1 MB, 4 MB goal, 2 P"
	for i := 0; i < len(pauses); i += 2 {
		first, second := pauses[i], pauses[i+1]
		marking := second.start - first.start - first.length
		lines = append(lines, journalLine(host, second.start+second.length, format, i/2+1, first.start,
			1000*first.length, 1000*marking, 1000*second.length))
	}
	return lines
}
