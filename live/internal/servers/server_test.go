package servers

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
)

func redisOfTest(t *testing.T) *Server {
	s, err := Redis(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

func TestCloseLeavesNothing(t *testing.T) {
	s := redisOfTest(t)
	process := s.process
	if err := errors.Join(s.Close(), s.Close()); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(s.folder.Path); !os.IsNotExist(err) {
		t.Errorf("the folder is left: %v", err)
	}
	if err := process.Kill(); !errors.Is(err, os.ErrProcessDone) {
		t.Errorf("the process is left: %v", err)
	}
}

func TestTakenPortIsReportedAndAnotherTried(t *testing.T) {
	other, s := redisOfTest(t), redisOfTest(t)
	s.Stop()
	port := slices.Index(s.args, "--port") + 1
	var errs []error
	err := onFreePorts(1, func(ports []string) error {
		if errs == nil {
			ports[0] = other.args[port]
		}
		s.URL, s.args[port] = strings.TrimSuffix(s.URL, s.args[port])+ports[0], ports[0]
		errs = append(errs, s.Start(t.Context()))
		return errs[len(errs)-1]
	})
	if err != nil || !errors.Is(errs[0], ErrPortTaken) {
		t.Errorf("got %v, want a taken port and then success", errs)
	}
}

func TestMissingProgramNamesItsPackage(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	if _, err := Etcd(t.Context()); err == nil || !strings.Contains(err.Error(), "apt-get install etcd-server") {
		t.Errorf("got %v", err)
	}
}
