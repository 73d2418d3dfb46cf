package backend

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/lib/pq"

	"fence/live/internal/sqldb"
)

// A table is a store of one row, fenced by a conditional UPDATE. In its statements, %[1]s is the schema.
type table struct {
	db     *sql.DB
	schema string
}

const createTable = `CREATE TABLE %[1]s.resource (value text NOT NULL, token bigint NOT NULL); INSERT INTO %[1]s.resource VALUES ('', 0);`

func (t table) close() error { return t.db.Close() }

// exec reports whether the statement changed a row.
func (t table) exec(ctx context.Context, statement string, args ...any) (bool, error) {
	result, err := t.db.ExecContext(ctx, fmt.Sprintf(statement, t.schema), args...)
	if err != nil {
		return false, err
	}
	n, err := result.RowsAffected()
	return n > 0, err
}

func (t table) text(ctx context.Context, query string) (text string, err error) {
	err = t.db.QueryRowContext(ctx, query).Scan(&text)
	return text, err
}

func (t table) Send(_ context.Context, w Write) (Arrival, error) {
	limit, err := w.limit()
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context) (bool, error) {
		return t.exec(ctx, `UPDATE %[1]s.resource SET value = $1, token = $2 WHERE token <= $3`, w.Value, w.Token, limit)
	}, nil
}

func (t table) Value(ctx context.Context) (string, error) {
	return t.text(ctx, `SELECT value FROM `+t.schema+`.resource`)
}

type sqliteSession struct {
	table
	path string
}

func connectSQLite(ctx context.Context, folder, space string) (sqliteSession, error) {
	path := filepath.Join(folder, space+".db")
	db, err := sqldb.SQLite(ctx, path)
	return sqliteSession{table{db, "main"}, path}, err
}

func (s sqliteSession) version(ctx context.Context) (string, error) {
	return s.text(ctx, `SELECT sqlite_version()`)
}
func (s sqliteSession) remove(context.Context) error {
	return errors.Join(s.close(), os.Remove(s.path))
}

func (s sqliteSession) create(ctx context.Context) error {
	_, err := s.exec(ctx, createTable)
	return err
}

// postgresSession locks by a row with a token and an end. An advisory lock would not do: it lasts as long as a stopped client's session.
type postgresSession struct {
	table
	token int64
	ttl   time.Duration
}

func connectPostgres(ctx context.Context, address, space string) (*postgresSession, error) {
	db, err := sqldb.Postgres(ctx, address)
	return &postgresSession{table: table{db, pq.QuoteIdentifier(space)}}, err
}

func (s *postgresSession) version(ctx context.Context) (string, error) {
	return s.text(ctx, `SELECT split_part(current_setting('server_version'), ' ', 1)`)
}

func (s *postgresSession) create(ctx context.Context) error {
	_, err := s.exec(ctx, `CREATE SCHEMA %[1]s;`+createTable+`
		CREATE TABLE %[1]s.lease (token bigint NOT NULL, until timestamptz NOT NULL); INSERT INTO %[1]s.lease VALUES (0, '-infinity')`)
	return err
}

func (s *postgresSession) remove(ctx context.Context) error {
	_, err := s.exec(ctx, `DROP SCHEMA IF EXISTS %[1]s CASCADE`)
	return err
}

func (s *postgresSession) Acquire(ctx context.Context, ttl time.Duration) (int64, time.Duration, error) {
	s.ttl = ttl
	err := s.db.QueryRowContext(ctx, `UPDATE `+s.schema+`.lease SET token = token + 1, until = clock_timestamp() + make_interval(secs => $1)
		WHERE until <= clock_timestamp() RETURNING token`, ttl.Seconds()).Scan(&s.token)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, 0, nil
	}
	return s.token, ttl, err
}

func (s *postgresSession) Renew(ctx context.Context) (bool, error) {
	return s.exec(ctx, `UPDATE %[1]s.lease SET until = clock_timestamp() + make_interval(secs => $1)
		WHERE token = $2 AND until > clock_timestamp()`, s.ttl.Seconds(), s.token)
}

func (s *postgresSession) Release(ctx context.Context) (bool, error) {
	return s.exec(ctx, `UPDATE %[1]s.lease SET until = '-infinity' WHERE token = $1 AND until > clock_timestamp()`, s.token)
}
