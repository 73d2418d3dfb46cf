// Command fence-kernel is the Jupyter kernel "Go (Fence)". The command fence lab builds it, and Jupyter starts it.
//
// It runs an unmodified GoNB and proxies two of its five sockets. This lets it answer changes of notebook controls
// itself, even while a cell runs, by asking the programs that have outlived their cells. When it is invoked under the
// name goimports or gopls, it acts as a proxy between GoNB and that tool.
//
// Its flags are private to fence lab and may change.
package main
