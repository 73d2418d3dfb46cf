// Package house holds what fence lab unpacks where there is no checkout: the sources that notebook cells import, those of the
// kernel, and the data and pages that the example notebooks use. It is at the root because a package can embed only what lies
// below it. For the same reason it holds the sources by which kept sweeps tell one engine from another.
// What is not promised: anything to other programs.
package house

import "embed"

// Sources has the tests beside the code, since a pattern cannot leave them out and a list of files would go stale.
//
//go:embed go.mod go.sum engine.go LICENSE data docs
//go:embed fencekit/*.go fencekit/*/*.go fencekit/*/*/*.go fencekit/*/*/*/*.go fencekit/audit/*.txt fencekit/nb/*.js
//go:embed plots/*.go player/*.go player/*.css player/*.js report/*.go internal/*/*.go internal/document/*.css
//go:embed cmd/fence-kernel/*.go cmd/fence-kernel/stay/*.go
var Sources embed.FS
