// Package lab sets up Fence's notebook kernel and starts Jupyter with it.
//
// The problem: a cell is a Go program that imports this module, so notebooks need its sources, Go, GoNB, goimports and Jupyter.
// An installed program unpacks the sources into the user's cache and builds the rest there. In a checkout the sources are the
// checkout's, and the rest goes into its folder .jupyter. The user's own Jupyter settings are neither read nor changed.
//
// What is not promised: a first start without a network.
package lab

import "io"

// Options say what to do.
type Options struct {
	Target        string // a folder or a notebook; "" is the working folder
	Port          int    // 0 is 8888, or the next that is free
	Jupyter       string // lab or notebook; "" is JupyterLab if it is there
	SetupOnly     bool
	InstallKernel bool
	NoCompletion  bool

	Answers  io.Reader // of a person at a terminal, or nil
	Messages io.Writer
	Terminal bool // a line of Messages can be written over
}
