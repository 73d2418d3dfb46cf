// Package advisecmd has the commands about a user's own pauses and clocks: advise, clock and measure.
package advisecmd
