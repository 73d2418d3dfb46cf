// Package sqldb opens databases for database/sql with the drivers and settings that all experiments share. [Postgres]
// and [SQLite] report a wrong address immediately.
//
// Both databases accept $1, $2 as parameters, but SQLite numbers them in the order of their first use. The package does
// not hide other differences between their SQL dialects.
package sqldb

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"net/netip"
	"net/url"
	"strconv"
	"time"

	"github.com/lib/pq"
	_ "github.com/ncruces/go-sqlite3/driver" // registers itself as sqlite3
)

// Postgres connects to postgres://user:password@host:port/database.
func Postgres(ctx context.Context, address string) (*sql.DB, error) {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" {
		return nil, errors.New("not a PostgreSQL address; use the form postgres://USER:PASSWORD@HOST:PORT/DATABASE")
	}
	port, err := strconv.ParseUint(cmp.Or(u.Port(), "5432"), 10, 16)
	if err != nil {
		return nil, err
	}
	config, err := pq.NewConfig(address)
	if err != nil {
		return nil, err
	}
	// PGHOSTADDR or PGSERVICE in the environment would lead to another server than the one that was asked for.
	config.Host, config.Port, config.Hostaddr, config.Multi = u.Hostname(), uint16(port), netip.Addr{}, nil
	config.ConnectTimeout = cmp.Or(config.ConnectTimeout, 20*time.Second) // the driver's handshake ignores the context
	if deadline, ok := ctx.Deadline(); ok {
		config.ConnectTimeout = max(time.Until(deadline), time.Millisecond)
	}
	connector, err := pq.NewConnectorConfig(config)
	if err != nil {
		return nil, err
	}
	return checkConnection(ctx, sql.OpenDB(connector))
}

// SQLite opens or makes a database that several processes may use: a writer waits up to a minute for another.
func SQLite(ctx context.Context, path string) (*sql.DB, error) {
	name := url.URL{Scheme: "file", OmitHost: true, Path: path,
		RawQuery: "_pragma=busy_timeout(60000)&_pragma=journal_mode(wal)&_pragma=synchronous(normal)"}
	db, err := sql.Open("sqlite3", name.String())
	if err != nil {
		return nil, err
	}
	return checkConnection(ctx, db)
}

func checkConnection(ctx context.Context, db *sql.DB) (*sql.DB, error) {
	if err := db.PingContext(ctx); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}
