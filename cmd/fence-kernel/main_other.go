//go:build !unix

package main

import "log"

func main() { log.Fatal("fence-kernel: GoNB runs on Linux and macOS only") }
