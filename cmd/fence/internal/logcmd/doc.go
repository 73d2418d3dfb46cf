// Package logcmd has the commands that examine a log: audit, causality, graph, history and step.
package logcmd
