package main

import (
	"context"

	"fence/internal/outfile"
)

type trackerKey struct{}

// protectInputs returns a context in which createFile and writeFile refuse to replace the command's inputs.
func protectInputs(ctx context.Context) (_ context.Context, stop func()) {
	tracker := new(outfile.Tracker)
	return context.WithValue(ctx, trackerKey{}, tracker), tracker.ProtectInputs()
}

// createFile begins an output file.
func createFile(ctx context.Context, name string) (*outfile.File, error) {
	tracker, _ := ctx.Value(trackerKey{}).(*outfile.Tracker)
	return tracker.Create(name)
}

// writeFile writes an output file whole or not at all.
func writeFile(ctx context.Context, name string, content []byte) error {
	file, err := createFile(ctx, name)
	if err != nil {
		return err
	}
	file.Write(content) // the commit reports an error
	return file.Commit()
}
