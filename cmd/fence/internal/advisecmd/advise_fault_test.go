package advisecmd_test

import (
	"encoding/json"
	"os"
	"slices"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestAdviseOnOneFault(t *testing.T) {
	testenv.Slow(t)
	type row struct {
		Option   string
		Survives bool
		Lease    float64 `json:"lease_s"`
	}
	for args, want := range map[string][]row{
		"--outages 45s --outages 3s":                             {{"as it is", false, 15}, {"proposed", true, 99}},
		"--outages 7s..45s --replicas 1":                         {{"as it is", false, 15}, {"proposed", true, 99}},
		"--preset shedlock --lease 1m --outages 5s --section 9s": {{"as it is", true, 60}},
		"--outages 45s --lease 60s":                              {{"as it is", false, 60}, {"proposed", true, 99}},
		"--outages 45s --lease 8s":                               {{"as it is", false, 8}, {"proposed", true, 99}},
		"--outages 45s --deadline 30s":                           {{"as it is", false, 35}, {"proposed", true, 99}},
		"--outages 9s --outage-kind hold":                        {{"as it is", true, 15}},
		"--outages 9s --outage-kind hold --client-option no-release-on-cancel,no-old-client-go": {
			{"as it is", true, 15}, {"shortest", true, 14}},
		"--preset openshift --pauses 5s --deadline 240s":       {{"as it is", true, 270}, {"proposed", true, 507}},
		"--outages 10s --lease 60s --deadline 30s --retry 20s": {{"as it is", true, 60}},
		"--preset redisson --outages 45s --section 10s":        {{"as it is", true, 30}},
	} {
		var got []row
		err := json.Unmarshal([]byte(Answered(t, Words("advise -f json "+args)...)), &got)
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: got %v and error %v, want %v", args, got, err, want)
		}
	}
}

func TestAdviseOnOneFaultInEveryFormat(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, format := range Words("table csv json md html tex") {
		Mentions(t, MustRun(t, "advise", "--outages", "45s", "-f", format), "renew-deadline=48s")
	}
	MustRun(t, Words("advise --outages 45s -o a.svg")...)
	Mentions(t, Files(t)["a.svg.txt"], "proposed")
}

func TestAdvisePrefersAFileToADuration(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "45s", "# recorded: 24h\nduration_s\n1\n")
	Mentions(t, MustRun(t, Words("advise --outages 45s -f csv")...), "lost_per_year")
	Mentions(t, Fence(Words("advise --outages 45s -f csv")...).Errors, "reads the file")
	if err := os.Mkdir("20s", 0o700); err != nil {
		t.Fatal(err)
	}
	Mentions(t, MustRun(t, Words("advise --outages 20s -f csv")...), "pause_limit_s")
}

func TestAdviseRefusesAnInvalidFault(t *testing.T) {
	for args, want := range map[string]string{
		"--outages 45":                               "unit",
		"--pauses 0s":                                "above 0",
		"--pauses 4s --outages a.csv":                "all durations or all files",
		"--pauses 4s --lease 9s --deadline 20s":      "deadline = 20s",
		"--preset shedlock --lease 1m --pauses 5s":   "--section",
		"--preset consul --lease 14d --pauses 1h":    "24 hours",
		"--outages 45s,60s":                          "one duration",
		"--pauses 4s --preset sqs --section exp(1m)": "one duration",
	} {
		r := Fence(Words("advise " + args)...)
		if r.Code != cli.ExitBadInput {
			t.Errorf("%s: exit code %d", args, r.Code)
		}
		Mentions(t, r.Errors, want)
	}
}

func TestBriefAdviceIsNotCut(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "stops.csv", "# recorded: 24h\nduration_s\n1\n45\n")
	for args, want := range map[string]string{
		"--lease 60s --retry 40s --deadline 10s":                 "FILE. maxSessionTimeout=60000.",
		"--pauses stops.csv --outages stops.csv --target 1/year": "ttl: loop_wait: retry_timeout:",
	} {
		Mentions(t, MustRun(t, Words("advise --preset patroni --brief "+args)...), Words(want)...)
	}
}

func TestAdviseNamesItsClientAndConditions(t *testing.T) {
	testenv.Slow(t)
	for args, want := range map[string]string{
		"kubernetes --outages 45s --brief":            "0.34 kube-scheduler headroom",
		"zookeeper --lease 1d --outages 501s --brief": "5.4 #1249 500.654 maxSessionTimeout",
		"kafka --section 2h":                          "Java KafkaJS max.poll.interval.ms=14400000 max.poll.records",
		"kafka --pauses 2h --brief":                   "group.max.session.timeout.ms",
		"patroni":                                     "4.0.6 serfHealth consul.checks 1.6.4 4.1.3",
		"openshift --lease 60s --outages 10s":         "--deadline --retry",
		"redisson --lease 100ms --section 500ms":      "only timer",
		"sqs --section 1h":                            "ChangeMessageVisibility acks_late",
		"dynamodb --lease 15m --section 15m --brief":  "renewed default",
		"consul --outages 10s":                        "1.32.1 serfHealth RenewPeriodic",
		"shedlock --lease 1m --section 10m":           "1200s KeepAliveLockProvider",
		"shedlock --lease 1m --pauses 90s --brief":    "any --section",
		"shedlock --lease 1m --section 10s -f csv":    "settings,what",
		"openshift --outages 45s -f csv":              "two_leaders",
	} {
		Mentions(t, Answered(t, Words("advise --preset "+args)...), Words(want)...)
	}
}
