// Command fence-kernel is the Jupyter kernel "Go (Fence)". fence lab builds it, and Jupyter starts it.
//
// It runs an unmodified GoNB, and stands before two of its five sockets. So it can answer the steps of controls itself, also
// while a cell runs, by asking the programs that have outlived their cells. Called goimports or gopls, it stands between GoNB
// and these tools. What is not promised: its flags, which are between it and fence lab.
package main
