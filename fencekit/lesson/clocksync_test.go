package lesson_test

import (
	"strings"
	"testing"

	"fence/fencekit/clocksync"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
)

// clocksyncCase is a lesson without its family, and words that its error, or else its steps, outcome and
// what is given, must have.
type clocksyncCase struct{ file, want string }

// clocksyncCheck also serves other families.
func clocksyncCheck(t *testing.T, f *protocol.Family, refused bool, cases []clocksyncCase) {
	t.Helper()
	for _, c := range cases {
		var s *lesson.Solution
		l, err := lesson.Read(strings.NewReader("algorithm: "+f.Name+"/"+c.file), "mine", f)
		if err == nil {
			s, err = l.Run(t.Context())
		}
		var got string
		if err != nil {
			got = err.Error()
		} else {
			for _, step := range s.Diagram.Steps {
				got += strings.Join(step.Words, "; ") + "\n"
			}
			got += s.Diagram.Outcome + "\n" + strings.Join(s.Given, "; ")
		}
		if (err != nil) != refused || !strings.Contains(got, c.want) {
			t.Errorf("%s\ngives\n%s\nwant %q, as an error: %v", c.file, got, c.want, refused)
		}
	}
}

const (
	clocksyncPeers = "processes: {A: {clock: 3:00}, B: {clock: 2:50}, C: {clock: 3:25}}\nsteps: [A asks]\n"
	clocksyncPair  = "processes: {A: {clock: 0ms}}\nservers: {S: {clock: 1s}}\n"
	clocksyncTrips = "cristian-best\nprocesses: 1\nround trips: [10ms, 30ms]\n"
)

func TestClocksyncSolvesOtherInstances(t *testing.T) {
	clocksyncCheck(t, &clocksync.Family, false, []clocksyncCase{
		{"berkeley\n" + clocksyncPeers + "set: {tolerance: 15m}",
			"leaves out C: not within 15min; mean of the other 2: −5min"},
		{"berkeley\n" + clocksyncPeers, "assumed: a message takes 5ms, and every clock counts in the mean"},
		{"cristian\n" + clocksyncPair + "set: {there: 1ms}\nsteps: [A asks]", "assumed: a reply takes 5ms"},
		{"berkeley\n" + clocksyncPeers + "set: {tolerance: 1m}", "no two within 1min: median 0"},
		{"berkeley\nprocesses: {A: {clock: 23:58}, B: {clock: 0:04}}\nsteps: [B asks]", "Reading: A 0:01, B 0:01."},
		{"berkeley\nprocesses: {A: {clock: 3:00}, B: {clock: 3:01}}\nsteps: [A asks]", "A 3:00:30, B 3:00:30"},
		{"berkeley\nprocesses: {A: {clock: 3:00}, B: {clock: 3:10}, C: {clock: 9:00}}\nsteps: [C crashes, A asks]",
			"Correction: A +5min, B −5min."},
		{clocksyncTrips + "server times: [8:00:00, 8:20:00]", "Reading: 8:00:00.005. Bound: ±5ms."},
		{clocksyncTrips + "server times: [8:00:00, 8:20:00]", "shortest trip: 10ms; chooses 8:00:00.005; ±5ms\n"},
		{"berkeley\nprocesses: {M: {clock: +0.2s}, A: {clock: −0.4s}, B: {clock: +0.8s}}\nsteps: [M asks]",
			"Correction: M 0, A +600ms, B −600ms. Reading: M +200ms, A +200ms, B +200ms."},
		{"berkeley\nprocesses: {A: {clock: 0s}, B: {clock: +4s}, C: {clock: 8s}}\nsteps: [A asks]",
			"Reading: A 4.01s, B 4.015s, C 4.015s."},
		{"cristian-best\ntimestamps: [0ms, 505ms, 10ms, 100ms, 615ms, 130ms]",
			"Correction: +500ms. Reading at the chosen reply: 510ms. Bound: ±5ms."},
		{"cristian-best\n" + clocksyncPair +
			"steps: [A asks, A receives reply at 20ms, A asks at 1s, A receives reply at 1050ms]",
			"to 2.045s; ±10ms\nCorrection: +995ms. Reading: 2.045s."},
		{"cristian-average\nround trips: [10ms, 30ms]\nserver times: [8:00:00.000, 8:00:01.000]",
			"forward to now; mean of 8:00:01.015, 8:00:01.015"},
		{"berkeley\nprocesses: {A: {clock: 11:50 am}, B: {clock: 12:10 PM}}\nsteps: [A asks]", "A 12:00, B 12:00"},
		{"ntp\n" + clocksyncPair + "steps: [A asks]", "Correction: +1s."},
		// Coulouris, Dollimore, Kindberg and Blair give 10.013 s ± 0.038 s for this exchange.
		{"ntp\ntimestamps: [16:34:13.430, 16:34:23.480, 16:34:25.7, 16:34:15.725]",
			"Offset: +10.0125s. Delay: 75ms. Correction: +10.0125s. Reading: 16:34:25.738. Bound: ±37.5ms."},
		{"ntp\ntimestamps: [23:59:59.990, 23:59:58.000, 23:59:58.000, 0:00:00.010]", "Offset: −2s. Delay: 20ms."},
		{"ntp\ntimestamps: [10s, 32s, 40s, 26s, 50s, 91s, 92s, 53s, 60s, 70s, 70s, 66s]",
			"Offset: +18s, +40s, +7s. Delay: 8s, 2s, 6s. Correction: +40s."},
		{"ntp\ntimestamps: [10:00, 10:07, 10:08, 10:05]", "Bound: ±2min."},
		{"ntp\ntimestamps: [1s, 5s, 6s, 3s]", "T1 = 1s\nT2 = 5s\nT3 = 6s\nT4 = 3s"},
		{"cristian\ntimestamps: [5:08:15.100, 5:09:25.300, 5:08:15.900]", "Reading: 5:09:25.700. Bound: ±400ms."},
		{"cristian\n" + clocksyncPair + "steps: [A asks, A loses reply, A asks after 1s]", "Correction: +1s."},
		{"cristian\n" + clocksyncPair + "steps: [A asks, A asks, A receives reply]", "another request: skips it"},
		{"ntp\nprocesses: {A: {clock: 0s}}\nservers: {X: {clock: 1s}, Y: {clock: 2s}, Z: {clock: 3s}}\nsteps: [A asks]",
			"no majority of the servers agrees"},
	})
}

func TestExpectComparesTimesByValue(t *testing.T) {
	const file = "algorithm: clocksync/cristian\ntimestamps: [8:00:00, 8:01:30.400, 8:00:00.800]\nexpect: "
	for expect, right := range map[string]bool{
		"{offset: 90s, delay: 0.8s, reading: 08:01:30.8, bound: 0.4 s}": true,
		"{correction: +1min 30s}": true, "{offset: -90s}": false, "{delay: 0.8ms}": false,
		"{reading: 8:01:30.08}": false,
	} {
		l, err := lesson.Read(strings.NewReader(file+expect), "mine", &clocksync.Family)
		if err != nil {
			t.Fatal(err)
		}
		if s, err := l.Run(t.Context()); err != nil || (s.Unexpected == nil) != right {
			t.Errorf("expect: %s gives %v, %v; want it to be right: %v", expect, s, err, right)
		}
	}
}

func TestClocksyncRefuses(t *testing.T) {
	clocksyncCheck(t, &clocksync.Family, true, []clocksyncCase{
		{"berkeley\nprocesses: {A: {clock: 3:70}}", `line 2: A.clock: "3:70" must be a time`},
		{"berkeley\nprocesses: {A: {clock: 3:00}, B: {clock: 5ms}}", "all must have one form"},
		{"berkeley\nprocesses: {A: {clock: 13:05 am}}", "the hour must be at most 12"},
		{"cristian\ntimestamps: [5s, 9s, 3s]",
			"receives 2s before it sends; the order must be: client sends, the server's time, client receives"},
		{"berkeley\nprocesses: [A, B]", "A has no clock"},
		{"berkeley\n" + clocksyncPeers + "minimum: 1ms", "line 4: minimum: is only for Cristian"},
		{"berkeley\n" + clocksyncPeers + "set: {offset: 1s}", "line 4: offset: has no effect"},
		{"ntp\n" + clocksyncPair + "set: {servers: 3}", "or add set: {servers: 1}"},
		{"ntp\n" + clocksyncPair + "steps: [A asks, S receives request at 9:00:06.030]", "timestamps: [T1, T2, T3, T4]"},
		{"ntp\ntimestamps: {T1: 1s}", "for example, timestamps: [9:00:01.000, "},
		{"ntp\ntimestamps: [1s, 2s, 3s]", "ntp takes 4 for each exchange"},
		{"ntp\ntimestamps: [1, 2, 3, 4]", `"1" needs a unit, as in 1ms or 1s`},
		{"ntp\ntimestamps: [1s, 2s, 9s, 4s]", "negative round trip"},
		{"berkeley\ntimestamps: [1s, 2s, 3s, 4s]", "is only for ntp"},
		{"ntp\n" + clocksyncPair + "set: {servers: 0}", "must be from 1 to 15"},
		{"cristian\n" + clocksyncPair + "steps: [S asks]", "only a client"},
		{"cristian\n" + clocksyncPair + "steps: [A sends the time]", "only the server"},
		{clocksyncTrips + "server times: [8:00:00]", "must have the same number"},
		{clocksyncTrips + "server times: [8:00:01, 8:00:00]", "exchange 2 begins before"},
		{clocksyncTrips + "server times: [8:00:00, 8:00:01]\nminimum: 6ms", "twice the minimum"},
	})
}
