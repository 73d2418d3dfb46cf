// Package render writes the results that commands of several subjects have: findings, plain frames and the events of a
// log.
package render
