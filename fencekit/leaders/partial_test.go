package leaders_test

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit/leaders"
)

// lateFailure returns the logs of a holder that logs one failed request, long after its rival has taken over.
func lateFailure() files {
	return files{
		"a": klog("10:00:00", asks, "10:00:01", acquires, "10:10:41", " 1 l.go:1]"+noAnswer+"\n", "10:10:41", loses),
		"b": klog("10:00:03", asks, "10:10:17", acquires, "10:11:00", noise),
	}
}

// excerptFrom returns the story of all hosts from a time of day on.
func excerptFrom(t *testing.T, logs files, from string) excerpt {
	at, _ := time.ParseDuration(from)
	in := incidentOf(logs)
	part, found := in.excerpt(t, window{in.hosts(), at, 24*time.Hour - 1})
	if !found {
		t.Fatalf("no election from %s on", from)
	}
	return part
}

func TestALogThatBeginsLateBlamesNoRival(t *testing.T) {
	part := excerptFrom(t, recording(t, "patroni-sigstop"), "12h14m23s")
	c := part.Worst(1)[0]
	goldenSentences(t)["patroni"] = explanation(part.Story) + "\n" + strings.Join(c.Remedy, "\n")
	if c.Between != leaders.Overlap || c.Cause != leaders.Unknown || suggestsOffset(c) || !isLowerBound(c) {
		t.Errorf("got %s of %s with the cause %s and the remedy %q", c.Between, c.Spoken(), c.Cause, c.Remedy)
	}
}

func TestALogThatBeginsWithItsExitMayHideALeader(t *testing.T) {
	texts := goldenSentences(t)
	const failure, exit = " 1 l.go:1]" + noAnswer + "\n", " 1 main.go:1] leaderelection lost\n"
	b := klog("10:00:32", failure, "10:00:55", acquires)
	for name, c := range map[string]struct {
		a       string
		isCited bool
	}{
		"only failures": {klog("10:00:35", failure, "10:00:35", exit), true},
		"a standby":     {klog("10:00:30", asks, "10:00:35", failure, "10:00:35", exit), false},
	} {
		s := files{"a": c.a, "b": b}.tell(t, leaders.Reader{})
		texts[name] = s.Answer
		if strings.Contains(s.Answer, "a.log:") != c.isCited {
			t.Errorf("%s: got %s", name, s.Answer)
		}
	}
}
