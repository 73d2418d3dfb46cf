package fence

import "embed"

// Engine holds the sources that a sweep's result depends on, as the compiler saw them. The sweep cache hashes them to
// distinguish builds. It cannot use the files on disk, which may have been edited or removed since the build.
//
//go:embed go.mod fencekit/*.go fencekit/*/*.go fencekit/*/*/*.go fencekit/audit/*.txt
//go:embed internal/*/*.go internal/input/*/*.go internal/notebook/*/*.go
var Engine embed.FS
