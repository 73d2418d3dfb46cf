// Package servers starts temporary etcd, Redis and PostgreSQL servers for an experiment; see [Etcd], [EtcdCluster],
// [Redis] and [Postgres]. It works only on Linux.
//
// Each [Server] has a temporary folder and free loopback ports, so it does not interfere with servers that already run
// on the machine. It stops when the process that started it ends, for whatever reason, and its folder is removed. Its
// data may not survive a power failure. Redis and PostgreSQL get a random password, except with [OpenRedis].
package servers

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// startTimeout is how long a server may take to answer for the first time, on a machine that is very busy.
const startTimeout = 2 * time.Minute

// ErrPortTaken reports that another program listens on the port of a server.
var ErrPortTaken = errors.New("its port is taken; stop the program that listens there, or run this again for a new port")

// A Server is one process with its folder. Its methods are for one goroutine at a time.
type Server struct {
	URL string // for etcd.New, redis.Dial or sqldb.Postgres

	folder  *Folder
	program string
	args    []string
	user    *syscall.Credential // nil: our own
	quit    syscall.Signal      // what ends it at once
	ping    func(context.Context) error
	process *os.Process
	ended   chan struct{}
}

func newServer(program, debian string) (*Server, error) {
	path, err := exec.LookPath(program)
	if err != nil {
		return nil, fmt.Errorf("%s is not installed; on Debian: apt-get install %s", program, debian)
	}
	folder, err := NewFolder()
	if err != nil {
		return nil, err
	}
	return &Server{folder: folder, program: path, quit: syscall.SIGKILL}, nil
}

// Start starts a stopped server again, with its data and its ports, and waits until it answers.
// A member of an etcd cluster answers only when a majority runs.
func (s *Server) Start(ctx context.Context) error {
	if err := s.launch(); err != nil {
		return err
	}
	return s.await(ctx)
}

// Stop ends the server as a crash would, and keeps its data.
func (s *Server) Stop() {
	if s.process == nil {
		return
	}
	_ = s.process.Signal(s.quit) // fails only if it has ended
	<-s.ended
	s.process = nil
}

// Close ends the server and removes its data.
func (s *Server) Close() error {
	s.Stop()
	return s.folder.Close()
}

func (s *Server) file(name string) string { return filepath.Join(s.folder.Path, name) }

func (s *Server) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, program, args...)
	c.Dir = s.folder.Path
	c.Env = []string{"PATH=" + os.Getenv("PATH"), "LC_ALL=C"} // the user's ETCD_* and PG* are meant for other servers
	c.ExtraFiles = []*os.File{s.folder.inUse}
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: s.quit, Credential: s.user}
	return c
}

func (s *Server) launch() error {
	if s.process != nil {
		return fmt.Errorf("%s is running; stop it first", filepath.Base(s.program))
	}
	log, err := os.Create(s.file("log"))
	if err != nil {
		return err
	}
	defer log.Close()
	c := s.command(context.Background(), s.program, s.args...)
	c.Stdout, c.Stderr = log, log
	if err := c.Start(); err != nil {
		return err
	}
	ended := make(chan struct{})
	s.process, s.ended = c.Process, ended
	go func() {
		_ = c.Wait() // the log says more than the exit code
		close(ended)
	}()
	return nil
}

// await waits until the server answers or ends.
func (s *Server) await(ctx context.Context) error {
	name := filepath.Base(s.program)
	for began := time.Now(); ; {
		attempt, cancel := context.WithTimeout(ctx, 3*time.Second)
		err := s.ping(attempt)
		cancel()
		if err == nil {
			return nil
		}
		if time.Since(began) > startTimeout {
			return fmt.Errorf("%s did not answer within %v: %w", name, startTimeout, err)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-s.ended:
			s.process = nil
			log, _ := os.ReadFile(s.file("log"))
			if strings.Contains(strings.ToLower(string(log)), "address already in use") {
				return fmt.Errorf("%s did not start: %w", name, ErrPortTaken)
			}
			return fmt.Errorf("%s did not start: %s", name, lastLine(log))
		case <-time.After(20 * time.Millisecond):
		}
	}
}

func lastLine(log []byte) string {
	text := strings.TrimSpace(string(log))
	return text[strings.LastIndexByte(text, '\n')+1:]
}

// onFreePorts calls start with n free ports, and again with others if a program took one in the meantime.
func onFreePorts(n int, start func(ports []string) error) error {
	for attempt := 1; ; attempt++ {
		ports, err := freePorts(n)
		if err != nil {
			return err
		}
		if err := start(ports); !errors.Is(err, ErrPortTaken) || attempt == 5 {
			return err
		}
	}
}

func freePorts(n int) ([]string, error) {
	var ports []string
	for range n {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer l.Close() // held until all are chosen, so that they differ
		ports = append(ports, fmt.Sprint(l.Addr().(*net.TCPAddr).Port))
	}
	return ports, nil
}
