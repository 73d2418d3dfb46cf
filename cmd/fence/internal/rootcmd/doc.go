// Package rootcmd assembles the commands of fence, and has the commands help and version.
package rootcmd
