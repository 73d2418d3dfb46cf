// Package protocolcmd has the commands that run scenarios and the algorithms of a family: run and costs.
package protocolcmd
