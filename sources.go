package fence

import "embed"

// Sources holds the files that fence lab unpacks when there is no checkout: the packages that notebook cells import,
// the kernel, and the data and pages that the example notebooks use.
//
// It includes tests, because a pattern cannot exclude them and a list of files would go stale. It does not include this
// file, since the unpacked copy is never unpacked again.
//
//go:embed go.mod go.sum doc.go engine.go LICENSE data docs
//go:embed fencekit/*.go fencekit/*/*.go fencekit/*/*/*.go fencekit/*/*/*/*.go fencekit/audit/*.txt fencekit/nb/*.js
//go:embed plots/*.go plots/internal/*/*.go player/*.go player/*.css player/*.js report/*.go
//go:embed report/*/*.go report/*/*.css report/leasereport/index.html
//go:embed internal/*/*.go internal/*/*/*.go internal/sliderhtml/swap.js
//go:embed cmd/fence-kernel/*.go cmd/fence-kernel/*/*.go cmd/fence-kernel/internal/*/*.go
var Sources embed.FS
