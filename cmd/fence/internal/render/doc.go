// Package render writes the results that commands of several subjects have: plain frames, and the events of a log.
package render
