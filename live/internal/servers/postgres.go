package servers

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/lib/pq"

	"fence/live/internal/sqldb"
)

// nobody is the user and group that PostgreSQL runs as when we are root, which it refuses to be.
const nobody = 65534

// Postgres starts a PostgreSQL with the superuser "fence". It does not wait for the disk, unless the settings, such as "fsync=on", say so.
func Postgres(ctx context.Context, settings ...string) (*Server, error) {
	if _, err := pq.NewConfig("sslmode=disable"); err != nil { // or we would wait in vain for the server's answer
		return nil, fmt.Errorf("%w; unset that PG variable", err)
	}
	program := "postgres"
	if found, _ := filepath.Glob("/usr/lib/postgresql/[1-9][0-9]/bin/postgres"); len(found) > 0 {
		program = found[len(found)-1] // Debian keeps it off the PATH
	}
	s, err := newServer(program, "postgresql")
	if err != nil {
		return nil, err
	}
	s.quit = syscall.SIGQUIT // SIGKILL would leave its shared memory behind
	s.ping = func(ctx context.Context) error {
		db, err := sqldb.Postgres(ctx, s.URL)
		if err != nil {
			return err
		}
		return db.Close()
	}
	password := rand.Text()
	if err := s.initdb(ctx, password); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	err = onFreePorts(1, func(ports []string) error {
		s.URL = "postgres://fence:" + password + "@127.0.0.1:" + ports[0] + "/postgres?sslmode=disable"
		s.args = []string{"-D", s.file("data"), "-h", "127.0.0.1", "-p", ports[0], "-k", ""}
		for _, setting := range append([]string{"fsync=off", "shared_buffers=16MB", "dynamic_shared_memory_type=mmap"}, settings...) {
			s.args = append(s.args, "-c", setting)
		}
		return s.Start(ctx)
	})
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Server) initdb(ctx context.Context, password string) error {
	if err := os.WriteFile(s.file("password"), []byte(password), 0o600); err != nil {
		return err
	}
	if os.Geteuid() == 0 {
		s.user = &syscall.Credential{Uid: nobody, Gid: nobody}
		if err := errors.Join(os.Chown(s.file("password"), nobody, nobody), os.Chown(s.folder.Path, nobody, nobody)); err != nil {
			return err
		}
	}
	c := s.command(ctx, filepath.Join(filepath.Dir(s.program), "initdb"), "-D", s.file("data"), "--no-sync", "--no-locale", "-E", "UTF8",
		"-U", "fence", "-A", "scram-sha-256", "--pwfile", s.file("password"))
	c.Env = append(c.Env, "TZ=UTC") // saves a search through all time zones
	if out, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("initdb in %s: %w: %s", s.folder.Path, err, lastLine(out))
	}
	return nil
}

// UnsetPGVariables takes PGOPTIONS and the like out of this process's environment. They are meant for the user's own servers,
// but our driver always reads them, and so do the clients that we start.
func UnsetPGVariables() {
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "PG") {
			os.Unsetenv(name)
		}
	}
}
