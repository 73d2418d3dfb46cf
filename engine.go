package house

import "embed"

// Engine has the sources that a sweep's result depends on, as the compiler saw them, to tell one build of the engine
// from another. The files on the disk could not: they may have been edited since, or be gone.
//
//go:embed go.mod fencekit/*.go fencekit/*/*.go fencekit/*/*/*.go internal/*/*.go
var Engine embed.FS
