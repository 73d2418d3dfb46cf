package notebooks

import "os"

func init() { os.Setenv("FENCE_CACHE", "off") } // the kernels of tests keep no sweeps in the user's own cache
