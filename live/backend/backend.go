// Package backend implements locks with leases and fenced stores on real systems, so that the same schedule can run on
// etcd, Redis, PostgreSQL, SQLite and a file.
//
// [At] returns the [Backend] at a given address, and [Backend.Create] creates a [Space] on it. A space is a schema, a
// key prefix or a folder with a random name. All operations stay inside it and it is removed afterwards, so the server
// may also hold other data.
//
// These locks are not for production use. They do not renew themselves, and only Redlock reconnects.
package backend

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"fence/fencekit/lease"
)

// Services and Stores are the kinds of [Backend] that have a lock, and those that have a store.
var (
	Services = []string{"etcd", "redis", "redlock", "postgres"}
	Stores   = []string{"sqlite", "postgres", "etcd", "redis", "file"}
)

// patience is how long a server may take to create or remove a space, and by default to greet us.
const patience = 20 * time.Second

// A Backend is a server, the servers of a Redlock, or a folder.
type Backend struct {
	Kind      string
	Addresses []string
	Patience  time.Duration // how long a server may take to greet us; 0 for the default
	Ledger    *Ledger       // if not nil, it is told of the spaces
}

// A Lock is one client's view of a lock. Renew and Release are about its latest grant, and report whether that was still live.
type Lock interface {
	// Acquire tries once. Token 0 means that the lock is taken.
	Acquire(ctx context.Context, ttl time.Duration) (token int64, granted time.Duration, err error)
	Renew(ctx context.Context) (bool, error)
	Release(ctx context.Context) (bool, error)
}

// A Store holds one value, with the token of the write that left it.
type Store interface {
	// Send does what a writer does before its write travels. The function that it returns is the arrival.
	Send(ctx context.Context, w Write) (Arrival, error)
	Value(ctx context.Context) (string, error)
}

// An Arrival delivers a write, and reports whether the store applied it.
type Arrival func(context.Context) (bool, error)

// A Write is a value with its fencing token, and the rule that the store is to apply.
type Write struct {
	Value string
	Token int64
	Rule  lease.Rule
}

// MaxToken is the highest token that every store compares exactly: the numbers of Redis' scripts are floats.
const MaxToken = 1 << 53

// Limit returns the highest stored token that the write may replace. It returns -1 if a store cannot apply the rule;
// sending such a write is an error.
func (w Write) Limit() int64 {
	limit, _ := w.limit()
	return limit
}

func (w Write) limit() (int64, error) {
	if err := w.Rule.Validate(); err != nil {
		return -1, err
	}
	limit, ok := w.Rule.Limit(w.Token)
	if !ok {
		return -1, fmt.Errorf("a store cannot apply the rule of this write: it needs %s", w.Rule.Needs())
	}
	return min(limit, MaxToken), nil
}

// A session is a connection that works in one space. It is a Lock, a Store or both.
type session interface {
	create(context.Context) error
	close() error
}

// A single is a session with one server or folder. The servers of a Redlock are greeted and cleared one by one.
type single interface {
	version(context.Context) (string, error)
	remove(context.Context) error
}

func (b Backend) connect(ctx context.Context, space string) (session, error) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(b.Patience, patience))
	defer cancel()
	if len(b.Addresses) == 0 {
		return nil, fmt.Errorf("%s has no address", b.Kind)
	}
	switch address := b.Addresses[0]; b.Kind {
	case "etcd":
		return connectEtcd(ctx, address, space)
	case "redis":
		return connectRedis(ctx, address, space)
	case "redlock":
		return connectRedlock(ctx, b.Addresses, space)
	case "postgres":
		return connectPostgres(ctx, address, space)
	case "sqlite":
		return connectSQLite(ctx, address, space)
	case "file":
		return file{filepath.Join(address, space)}, nil
	}
	return nil, fmt.Errorf("unknown kind of server %q", b.Kind)
}

// A Space is the part of a backend that one run uses, with a connection to it.
type Space struct {
	Name  string
	Lock  Lock  // nil if the backend is no lock service
	Store Store // nil if it is no store

	backend Backend
	session session
}

// Create makes a space with a free lock and an empty store. The caller removes it.
func (b Backend) Create(ctx context.Context) (*Space, error) {
	s, err := b.Join(ctx, "fence_live_"+strings.ToLower(rand.Text()))
	if err != nil {
		return nil, err
	}
	// A request that was interrupted could still take effect, after the removal.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
	defer cancel()
	b.note(s.Name, true)
	switch err := s.session.create(ctx); {
	case refused(err):
		b.note(s.Name, false)
		advice := "put the user and password of an account with that permission into the address"
		return nil, errors.Join(fmt.Errorf("%s: cannot create %s: %w; %s", b.Kind, s.Name, err, advice), s.Close())
	case err != nil: // perhaps only the answer was lost
		return nil, errors.Join(fmt.Errorf("%s: cannot create %s: %w", b.Kind, s.Name, err), s.Remove())
	}
	return s, nil
}

// refused says whether a server turned a request down for lack of rights, so that it surely had no effect.
func refused(err error) bool {
	return err != nil && slices.ContainsFunc([]string{"permission denied", "user name is empty", "NOPERM"},
		func(words string) bool { return strings.Contains(err.Error(), words) })
}

// Join connects to a space that exists. The caller closes it.
func (b Backend) Join(ctx context.Context, name string) (*Space, error) {
	session, err := b.connect(ctx, name)
	if err != nil {
		return nil, err
	}
	s := &Space{Name: name, backend: b, session: session}
	s.Lock, _ = session.(Lock)
	s.Store, _ = session.(Store)
	return s, nil
}

// Close ends the connection.
func (s *Space) Close() error { return s.session.close() }

// Remove deletes all that is in the space. It connects anew, since an interrupt may have broken the connection.
func (s *Space) Remove() error {
	_ = s.Close()
	errs := make([]error, len(s.backend.Addresses))
	var group sync.WaitGroup
	for i, address := range s.backend.Addresses { // each by itself: one server of a Redlock may be down
		server := Backend{Kind: serverOf(s.backend.Kind), Addresses: []string{address}, Ledger: s.backend.Ledger}
		group.Go(func() { errs[i] = server.remove(s.Name) })
	}
	group.Wait()
	return errors.Join(errs...)
}

func (b Backend) remove(space string) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	fresh, err := b.connect(ctx, space)
	if err == nil {
		err = errors.Join(fresh.(single).remove(ctx), fresh.close())
	}
	if err != nil {
		return fmt.Errorf("%s: cannot remove %s: %w", b.Kind, space, err)
	}
	b.note(space, false)
	return nil
}
