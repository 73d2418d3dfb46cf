package logcmd_test

import (
	"regexp"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// suggested returns the first match of a pattern in the output of a command, or "".
func suggested(pattern, command string) string {
	r := Fence(Words(command)...)
	return regexp.MustCompile(pattern).FindString(r.Out + r.Errors)
}

func TestTheSuggestedAdviseCommandRuns(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "FILE", "# recorded: 24h\npause_ms\n16000\n")
	WriteFile(t, "paused.log", "2026-03-02 10:00:00.000 got the lock\n2026-03-02 10:30:00.000 blocked for 20m\n"+
		"2026-03-02 10:30:00.200 lost the lock\n")
	WriteFile(t, "slow.log", "2026-03-02T10:00:00.000Z got the lock until 2026-03-02T10:00:00.300Z\n"+
		"2026-03-02T10:00:00.400Z freed the lock\n")
	const paused = "acquires: got the lock\nloses: lost the lock\nstalls:\n  holder silent: blocked for {took}\n"
	const slow = "acquires: got the lock until {until}\nreleases: freed the lock\n"
	presets, leases := []string{"", "dynamodb", "shedlock"}, []string{"500ms", "1.9s", "10s", "10.5s"}
	if testenv.Short() {
		presets, leases = []string{""}, []string{"10s"}
	} else if testenv.Long() {
		presets, leases = append(AllPresets(), ""), append(leases, "50ms", "1s", "3s", "20s", "10m")
	}
	check := func(log, patterns string, mayLack bool) {
		WriteFile(t, "p.yaml", patterns)
		command := suggested(`advise --.*`, "audit --patterns p.yaml "+log)
		if command == "" && mayLack {
			return
		}
		if r := Fence(Words(command)...); command == "" || r.Code > cli.ExitFound {
			t.Errorf("%s%q: got exit code %d and %s", patterns, command, r.Code, r.Errors)
		}
	}
	for _, preset := range presets {
		key := ""
		if preset != "" {
			key = "preset: " + preset + "\n"
		}
		check("slow.log", slow+key, false)
		for _, lease := range leases {
			check("paused.log", paused+key+"lease: "+lease+"\n", preset == "consul") // Consul has no lease below 20 s
		}
	}
}

func TestAnAuditEndsWithACommandThatRuns(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(Checkout + "/data")
	for _, args := range []string{
		"elections/k8s-etcd-long", "elections/k8s-etcd-long --lease 12s",
		"elections/k8s-etcd-long --deadline 2s",
		"elections/k8s-etcd-long --deadline 40s", "elections/k8s-etcd-long --lease 137s",
		"elections/k8s-sigstop-verbose", "elections/patroni-sigstop",
		"elections/patroni-etcd-long --lease 60s --deadline 20s", "losses/zookeeper-gc",
	} {
		command := electionOf(t, Words(args)...).Changes[0].Advise
		for _, form := range []string{"", " --all"} {
			if out := Fence(Words("audit " + args + form)...).Out; !strings.HasSuffix(out, "  "+command+"\n") {
				t.Errorf("%s%s: want %q at the end of\n%s", args, form, command, out)
			}
		}
		Mentions(t, Fence(Words("audit --brief "+args)...).Out, command)
		Answered(t, Words(command)[1:]...)
	}
}

// writeLogbackLogs writes the logs of two workers. Worker a overwrites b's update after its lease has ended.
func writeLogbackLogs(t *testing.T) {
	line := func(second, message string) string {
		return "2026-03-02 10:00:" + second + " INFO  [pool-" + second[:2] + "] c.a.Job - " + message + "\n"
	}
	WriteFile(t, "a.log", line("00.000", "Acquired lock key=k owner=52e6 ttl=10000ms")+
		line("15.300", "Updated balance account=1 balance=7"))
	WriteFile(t, "b.log", line("10.100", "Acquired lock key=k owner=9d1d ttl=10000ms")+
		line("11.000", "Updated balance account=1 balance=9")+line("11.100", "Released lock key=k"))
}

func TestTheSuggestedMapAndWordsFindTheIncident(t *testing.T) {
	t.Chdir(t.TempDir())
	writeLogbackLogs(t)
	WriteFile(t, "rows.csv", "ts,worker,action,fence\n10:00:00,a,\"Lock acquired, at last\",1\n"+
		"10:00:05,b,lock not acquired,\n10:00:31,b,\"Lock acquired, at last\",2\n"+
		"10:00:32,b,saved,2\n10:00:40,a,saved,1\n")
	const value = ` ('[^']*'|\S+)`
	for _, files := range []string{"a.log b.log", "rows.csv"} {
		command := "audit " + files + " " + suggested("--map"+value, "audit "+files)
		wordsFlag := suggested("--words"+value, "audit "+files)
		if again := suggested("--words"+value, command); again != wordsFlag {
			t.Errorf("%s: suggests %s, and without the map %s", command, again, wordsFlag)
		}
		r := Fence(Words(command + " " + wordsFlag)...)
		if r.Code != cli.ExitFound || !strings.Contains(r.Out, "work_destroyed=1") ||
			strings.Contains(r.Out, "to --map") {
			t.Errorf("%s %s: got %+v", command, wordsFlag, r)
		}
	}
}
