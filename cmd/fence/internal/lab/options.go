// Package lab sets up Fence's notebook kernel and starts Jupyter with it.
//
// A cell is a Go program that imports this module, so notebooks need the module's sources, Go, GoNB, goimports and
// Jupyter. An installed fence unpacks the sources into the user's cache and builds the rest there. In a checkout, it
// uses the checkout's sources and puts the rest into the folder .jupyter. The user's own Jupyter settings are neither
// read nor changed.
//
// The first start needs a network connection. Jupyter is installed in place, because Python's environments cannot be
// moved. A file beside it marks the installation as unfinished until the last step, so that an interrupted one is never
// used.
package lab

import "io"

// Options say what to do.
type Options struct {
	Target         string // a folder or a notebook; "" is the working folder
	Port           int    // 0 is 8888, or the next that is free
	Jupyter        string // lab or notebook; "" is JupyterLab if it is there
	SetupOnly      bool
	InstallKernel  bool
	InstallJupyter bool // without asking, if it is missing

	Answers  io.Reader // of a person at a terminal, or nil
	Messages io.Writer
	Terminal bool // a line of Messages can be written over
}
