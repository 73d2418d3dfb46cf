// Package teachcmd has the commands for a course: atomicity, explain, gps, player, promises, snapshot and time.
package teachcmd
