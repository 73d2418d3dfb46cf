package recordings

import (
	"cmp"
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/fencekit/internal/durationtable"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

const roundTrip, oneWay = "round_trip_ms", "one_way_ms"

// The word for "time" depends on the language, so replies are told by what stands around it. Windows numbers none, and prints no TTL
// for IPv6.
var (
	unixReply     = newPattern("eq=", `(?:icmp_[sr]eq|: seq)=(\d+)\.? .*?([=<])(NUM) ?(?:ms|мс|毫秒|ミリ秒)`)
	windowsReply  = newPattern(" TTL=", `()([=<])(\d+) ?[^\s\d]+ TTL=\d`)
	windowsReply6 = newPattern("ms", `():[[:xdigit:]]*:[[:xdigit:]%]+ ?: (?:time|Zeit|temps|tiempo|tempo|durata)([=<])(\d+) ?ms\s*$`)
	pingSummary   = newPattern("% ", `(?:(\d+) packets transmitted,|Packets: Sent = (\d+),)`)
	pingTitle     = newPattern("PING ", `PING \S+ ?\(.*\):? \d+`)
	// Windows's summary in other languages is too general to be a sign of the format.
	otherSummary = newPattern(" = ", `^\s+[^:=]+: [^=]+ = (\d+), [^=]+ = \d+, [^=]+ = \d+()`)
)

var (
	// summaryTotals matches the replies and the time in the summary of a Unix ping. Only iputils prints the time.
	summaryTotals = lazyregexp.New(`transmitted, (\d+) (?:.*, time (\d+) ?ms)?`)
	// titleOfIputils matches the end of the first line for IPv4 and IPv6. BSD and BusyBox have a colon after the
	// bracket.
	titleOfIputils = lazyregexp.New(`bytes of data|\) (?:from .*: )?\d+ data bytes`)
	// unanswered matches the other lines with a sequence number, such as "no answer yet" and "Request timeout".
	unanswered = newPattern("icmp_seq", `icmp_seq[= ](\d+)`)
)

// ping reads the output of ping from iputils, BSD, macOS, BusyBox and Windows.
type ping struct {
	*reading
	runs              []*pingRun
	unnumbered        int // requests on Windows
	duplicates, below int
}

func (p *ping) line(text string) {
	for _, reply := range []pattern{unixReply, windowsReply, windowsReply6} {
		if m := reply.find(text); m != nil && strings.Contains(text, "DUP!") {
			p.duplicates++
			return
		} else if m != nil {
			p.below += strings.Count(m[2], "<")
			p.addReply(text, m[1], p.duration(m[3], time.Millisecond))
			return
		}
	}
	m := pingSummary.find(text)
	if m == nil {
		m = otherSummary.find(text)
	}
	switch {
	case m != nil:
		p.addSummary(text, m[1]+m[2])
	case strings.Contains(text, "PING") && titleOfIputils.MatchString(text): // iputils counts from 1
		p.beginRun(0)
	case strings.Contains(text, "PING"):
		p.beginRun(math.MaxUint16)
	case strings.Contains(text, "Request timed out"), strings.Contains(text, " unreachable."):
		p.unnumbered++
	case strings.Contains(text, " bytes from ") && unixReply.marks(text):
		p.skip()
	default:
		if m := unanswered.find(text); m != nil {
			p.run().request(pingNumber(m[1]))
		}
	}
}

// pingNumber reads digits. Too many of them give the largest number of 32 bits.
func pingNumber(digits string) int {
	n, _ := strconv.ParseInt(digits, 10, 32)
	return int(n)
}

// beginRun begins a run, given the sequence number before its first one, or -1 if that is unknown.
func (p *ping) beginRun(before int) {
	p.runs = append(p.runs, &pingRun{sequence: before, replies: map[int]pingReply{}})
}

// run returns the run that the current line belongs to.
func (p *ping) run() *pingRun {
	if p.runs == nil || p.runs[len(p.runs)-1].transmitted > 0 {
		p.beginRun(-1)
	}
	return p.runs[len(p.runs)-1]
}

func (p *ping) addReply(text, sequence string, roundTrip time.Duration) {
	p.Durations = append(p.Durations, roundTrip)
	if sequence == "" {
		p.unnumbered++
		return
	}
	index := p.run().request(pingNumber(sequence))
	if !p.wantsOutages() {
		return
	}
	if _, isAnswered := p.run().replies[index]; isAnswered || index < 0 { // ping has started again
		p.beginRun(-1)
		index = p.run().request(pingNumber(sequence))
	}
	reply := pingReply{roundTrip: roundTrip}
	if at := cmp.Or(pingStamp(text, p.lastDate), pingStamp(p.around, p.lastDate)); at > 0 {
		reply.sentAt = at - roundTrip
		p.lastDate = at
	}
	p.run().replies[index] = reply
}

func (p *ping) addSummary(text, transmitted string) {
	run := p.run()
	run.transmitted = pingNumber(transmitted)
	if m := summaryTotals.FindStringSubmatch(text); m != nil {
		run.received = pingNumber(m[1])
		run.length = lengthOf(m[2], time.Millisecond)
	}
}

func (p *ping) wantsOutages() bool { return p.ofService && p.Column == "" }

// sent returns the number of requests.
func (p *ping) sent() int {
	shown := p.unnumbered + sliceutil.SumOf(p.runs, func(r *pingRun) int { return r.sent })
	return max(shown, p.requestsOfRuns())
}

// requestsOfRuns returns the number of requests that the sequence numbers and the summaries show.
func (p *ping) requestsOfRuns() int { return sliceutil.SumOf(p.runs, (*pingRun).requests) }

func (p *ping) finish() error {
	if p.Durations == nil {
		return errors.New("without a reply; want lines with time=, which ping -q and ping -f do not print")
	}
	if p.wantsOutages() {
		if interval := p.interval(); interval > 0 {
			return p.finishOutages(interval)
		}
		if p.role == drawn && p.sent() > len(p.Durations) {
			return errors.New("that does not show for how long requests got no reply; give the outages as a table")
		}
	}
	p.requests = true
	if p.Column == oneWay {
		for i := range p.Durations {
			p.Durations[i] /= 2
		}
		p.remark("each round trip is halved, as if both ways took equally long")
	} else {
		p.remark("each round trip counts in full, although a message goes one way: file(%s,%s) halves them",
			p.Name, oneWay)
	}
	if sent := p.sent(); sent > len(p.Durations) {
		p.remark("requests without a reply are left out: %d of %d", sent-len(p.Durations), sent)
		if p.Column == "" {
			replies := durationtable.FileText(p.path, roundTrip)
			p.omit(Unbounded, "give the outages as a table, or "+replies+" to count only the replies",
				"has requests without a reply")
		}
	}
	if p.duplicates > 0 {
		p.remark("duplicates are left out: %d", p.duplicates)
	}
	if p.below > 0 {
		p.remark("round trips such as <1ms count as their upper limit: %d", p.below)
	}
	return nil
}
