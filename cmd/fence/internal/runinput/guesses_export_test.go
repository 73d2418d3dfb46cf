package runinput

// SuggestedCommands returns the command line of every guess.
func SuggestedCommands() (lines []string) {
	for _, g := range guesses {
		lines = append(lines, g.command)
	}
	return lines
}
