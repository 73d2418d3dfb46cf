package logcmd_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
)

// BenchmarkAudit runs the program on one core, on a million events of several shapes. A shape is a few lines that are
// repeated; their arguments are the time, a later time, a number that rises, that number below 100,000, and two random
// ones below it.
//
// Logs of grants have higher limits. An audit keeps every event and every hold in memory, because its report may cite
// any of them. In a log of grants each line starts a hold, while a healthy hold has three to five lines. For a workers'
// CSV file, Fence also adds begins, ends and expiries, so 10⁶ grants become 3.9 million events. An event takes about
// 100 bytes before its fields, and its type is part of the released API.
func BenchmarkAudit(b *testing.B) {
	const turn = "%[1]d|svc|grant|lock=L to=WHO token=%[3]d until=%[2]d\n%[1]d|WHO|begin|lock=L\n"
	const writes = "%[1]d|S|applied|id=w%[3]d by=WHO obj=x token=%[3]d\n"
	const healthy = turn + writes + "%[1]d|WHO|end|lock=L\n%[1]d|svc|release|lock=L of=WHO\n"
	const workers = "%[1]d,WHO,grant,L,%[3]d\n%[1]d,WHO,applied,L,%[3]d\n%[1]d,WHO,release,L,%[3]d\n"
	program := BuiltProgram(b)
	b.Chdir(b.TempDir())
	for _, shape := range []struct{ name, lines string }{
		{"one-lock", strings.ReplaceAll(healthy, "WHO", "A")},
		{"clients", healthy},
		{"locks", strings.ReplaceAll(healthy, "=L", "=L%[4]d")},
		{"unhealthy", turn + writes + "%[1]d|S|applied|id=z%[3]d by=A obj=x token=0\n"},
		{"endless", turn},
		{"renewals", "%[1]d|svc|renew|lock=L by=A until=%[2]d\n"},
		{"writes", writes},
		{"grants", "%[1]d|svc|grant|lock=L%[5]d to=C%[6]d token=%[3]d until=%[2]d\n"},
		{"failovers", strings.ReplaceAll(turn, "=L", "=L%[4]d") + "%[1]d|svc|failover|counter=%[3]d\n"},
		{"workers-csv", workers},
		{"grants-csv", "%[1]d,C%[6]d,grant,L%[5]d,%[3]d\n"},
	} {
		b.Run(shape.name, func(b *testing.B) {
			random := rand.New(rand.NewPCG(1, 0))
			log := []byte("0|svc|grant|lock=L to=A token=0 until=10\n")
			if strings.HasSuffix(shape.name, "-csv") {
				log = []byte("time,actor,event,lock,token\n")
			}
			for i := 1; i <= 1_000_000/strings.Count(shape.lines, "\n"); i++ {
				log = fmt.Appendf(log, strings.ReplaceAll(shape.lines, "WHO", "C%[4]d"), 10*i, 10*i+15, i, i%100_000,
					random.IntN(100_000), random.IntN(100_000))
			}
			if err := os.WriteFile("big.log", log, 0o600); err != nil {
				b.Fatal(err)
			}
			for _, flags := range []string{"--format=table", "--format=md --all", "--format=json --all"} {
				b.Run(flags, func(b *testing.B) {
					ForgetOwnPeak(b)
					var most float64
					for b.Loop() {
						cmd := exec.Command(program, Words("audit big.log "+flags)...)
						cmd.Env = append(os.Environ(), "GOMAXPROCS=1")
						var said strings.Builder
						cmd.Stderr = &said
						if err := cmd.Run(); err != nil && cmd.ProcessState.ExitCode() != cli.ExitFound {
							b.Fatalf("%v: %s", err, &said)
						}
						most = max(most, PeakMegabytes(cmd))
					}
					b.ReportMetric(most, "MB")
				})
			}
		})
	}
}
