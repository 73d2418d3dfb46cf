package logcmd_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "fence/cmd/fence/internal/clitest"
)

// BenchmarkAuditOfNoise runs the program on 1 GB with 1,000 lines that matter, beside grep -E for the phrases of those
// lines and the others that the built-in patterns need.
//
// Of the lines that resemble evidence, such as GC pauses, only the longest and the latest are stored. Every line with
// an error's level is parsed. CSV and JSON exports are slower, because they must be parsed whole. The time is linear in
// the number of hosts.
func BenchmarkAuditOfNoise(b *testing.B) {
	const phrases = "attempting to acquire leader lease|successfully (acquired|renewed) lease|failed to renew lease|" +
		"[Ll]eader ?election lost|error retrieving resource lock|Failed to update (lock|lease)|Requested to terminate|" +
		"session lock|leader with the lock|[Dd]emoting self|Lock owner|lock will be held at most until|Task finished, lock"
	program, log := BuiltProgram(b), filepath.Join(b.TempDir(), "pod-a.log")
	noisyLog(b, log, 1000)
	ForgetOwnPeak(b)
	timed := func(want string, command ...string) (took time.Duration, megabytes float64) {
		cmd, start := exec.Command(command[0], command[1:]...), time.Now()
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), want) {
			b.Fatalf("%v: %s", err, out)
		}
		return time.Since(start), PeakMegabytes(cmd)
	}
	var ours, theirs time.Duration
	var most float64
	for b.Loop() {
		took, _ := timed("1000", "grep", "-cE", phrases, log)
		theirs += took
		took, megabytes := timed("1,000 of ", program, "audit", log)
		ours, most = ours+took, max(most, megabytes)
	}
	b.ReportMetric(float64(ours)/float64(b.N), "ns/op")
	b.ReportMetric(float64(ours)/float64(theirs), "×grep")
	b.ReportMetric(most, "MB")
}

// noisyLog writes a file of so many megabytes, in which a host asks for a lease, gets it and loses it 333 times.
func noisyLog(t testing.TB, name string, megabytes int) {
	file, err := os.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	said := []string{"attempting to acquire leader lease n/l...", "successfully acquired lease n/l",
		"failed to renew lease n/l: timeout"}
	for i := range 1000 {
		var chunk []byte
		stamp := fmt.Sprintf("I0302 %02d:%02d:00", i/60, i%60)
		for j := 0; len(chunk) < megabytes*1000; j++ {
			chunk = fmt.Appendf(chunk, "%s.%06d       1 controller.go:%d] \"Reconciled the request\" kind=\"Order\" "+
				"name=\"shop/o-%d\" took=\"%dms\"\n",
				stamp, j, 100+j%700, i*j, j%90)
		}
		if _, err := fmt.Fprintf(file, "%s%s.999999       1 leaderelection.go:271] %s\n", chunk, stamp,
			said[i%3]); err != nil {
			t.Fatal(err)
		}
	}
}
