// Package sqlitestore stores the trips of package workflow in an SQLite database. Open the database with any SQLite
// driver, and pass it to [New].
//
// Each change is one transaction that takes the write lock before it reads, so checking a token and writing are atomic.
// Concurrent agents wait for each other, up to the database's busy timeout.
package sqlitestore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"fence/fencekit/workflow"
)

// Store has the table workflow_trips.
type Store struct{ db *sql.DB }

// New returns the store of a database, and makes its table if it is not there.
func New(ctx context.Context, db *sql.DB) (*Store, error) {
	_, err := db.ExecContext(ctx, `CREATE TABLE IF NOT EXISTS workflow_trips (name TEXT PRIMARY KEY, status TEXT NOT NULL,
		proposal INTEGER NOT NULL, approved INTEGER NOT NULL, token INTEGER NOT NULL, booking TEXT NOT NULL) WITHOUT ROWID`)
	if err != nil {
		return nil, fmt.Errorf("sqlitestore: create workflow_trips: %w", err)
	}
	return &Store{db}, nil
}

// Trip returns a trip, or sql.ErrNoRows.
func (s *Store) Trip(ctx context.Context, name string) (workflow.Trip, error) {
	return scan(s.db.QueryRowContext(ctx, selectTrip, name))
}

const selectTrip = "SELECT name, status, proposal, approved, token, booking FROM workflow_trips WHERE name = ?"

func scan(row *sql.Row) (t workflow.Trip, err error) {
	err = row.Scan(&t.Name, &t.Status, &t.Proposal, &t.Approved, &t.Token, &t.Booking)
	return t, err
}

// Change applies a change. A trip that is not there yet is open, without a proposal.
func (s *Store) Change(ctx context.Context, name string, c workflow.Change) (t workflow.Trip, err error) {
	if name == "" {
		return t, errors.New("sqlitestore: the name of a trip must not be empty")
	}
	tx, err := s.db.BeginTx(ctx, nil)
	if err != nil {
		return t, err
	}
	defer tx.Rollback() // does nothing after a commit
	if _, err := tx.ExecContext(ctx, "INSERT OR IGNORE INTO workflow_trips VALUES (?, ?, 0, 0, 0, '')", name, string(workflow.Open)); err != nil {
		return t, err
	}
	if t, err = scan(tx.QueryRowContext(ctx, selectTrip, name)); err != nil {
		return t, err
	}
	if t, err = t.Apply(c); err != nil {
		return t, err
	}
	_, err = tx.ExecContext(ctx, "UPDATE workflow_trips SET status = ?, proposal = ?, approved = ?, token = ?, booking = ? WHERE name = ?",
		string(t.Status), t.Proposal, t.Approved, t.Token, t.Booking, name)
	if err != nil {
		return t, err
	}
	return t, tx.Commit()
}
