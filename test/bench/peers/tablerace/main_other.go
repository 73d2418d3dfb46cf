//go:build !unix

package main

import "log"

func main() { log.Fatal("tablerace: needs the processor time of a Unix system") }
