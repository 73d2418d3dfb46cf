//go:build !unix

package lab

import (
	"context"
	"errors"
)

// Run says where notebooks run.
func Run(context.Context, Options) error {
	return errors.Join(errors.New("notebooks need Fence's kernel, which runs only on Linux and macOS"),
		errors.New("on Windows, install WSL with wsl --install, and run the Linux build of fence there"),
		errors.New("or use the container, in a checkout: "+
			"docker build -t fence . && docker run -p 127.0.0.1:8888:8888 fence"))
}
