package rootcmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/report/document"
)

// fullHelpScreen is the help for -h --all. It describes every subcommand and flag, in groups.
func fullHelpScreen(cmd *cobra.Command) *document.Brief {
	b := helpTitle(cmd)
	b.Scrolls = true
	b.Body = append([]document.Block{helpExamples(cmd)}, helpParagraphs(cmd.Long)...)
	for _, g := range append(slices.Clone(cmd.Groups()), &cobra.Group{Title: "Commands"}) {
		var rows [][2]string
		for _, c := range cmd.Commands() {
			if c.IsAvailableCommand() && c.GroupID == g.ID {
				rows = append(rows, [2]string{fmt.Sprintf("%-*s", c.NamePadding(), c.Name()), c.Short})
			}
		}
		b.Body = append(b.Body, helpSection(g.Title, 0, rows))
	}
	flags := visibleFlags(cmd)
	for _, g := range slices.Concat([][2]string{{}}, flagGroups) {
		members := sliceutil.Where(flags, func(f *pflag.Flag) bool { return groupOf(cmd, f) == g[0] })
		b.Body = append(b.Body, helpSection(cmp.Or(g[0], "Flags"), 0, sliceutil.Map(members, describeFlagFully)))
	}
	if cmd.Flags().Lookup("pause-p") != nil {
		b.Body = append(b.Body, document.Sentences("A TIME is written as 250ms, 2min or 30d. A DIST is a time or a "+
			"distribution: uniform(1s,17s), exp(18s), lognormal(20ms,1.2), mix(0.15:1s,0.85:5ms), "+
			"file(pauses.csv) for a recording, or fit(pauses.csv) for one with a fitted tail. "+
			"docs/reference/choosing-a-lease.md lists the file formats."))
	}
	return b
}

func describeFlagFully(f *pflag.Flag) [2]string {
	_, usage := pflag.UnquoteUsage(f)
	row := flagRow(f, usage)
	if f.Shorthand != "" && f.Shorthand != f.Name {
		row[0] = "-" + f.Shorthand + ", " + row[0]
	}
	return row
}

// helpExamples returns the usage line and the examples of a command. A comment is shown below its example.
func helpExamples(cmd *cobra.Command) document.Prose {
	line := func(indent, text string, style display.Style) document.Line {
		return document.Line{Prefix: document.Styled(indent, 0), Text: document.Styled(text, style)}
	}
	prose := document.Prose{line("  ", cmd.UseLine(), display.Dim)}
	for text := range strings.Lines(cmd.Example) {
		example, comment, _ := strings.Cut(strings.TrimSpace(text), "    ")
		for _, part := range continued(example) {
			prose = append(prose, line("  ", part, 0))
		}
		prose = append(prose, line("      ", strings.TrimSpace(comment), display.Dim))
	}
	return prose
}

// continued splits a long command before flags, and ends its lines with backslashes so that it can be pasted.
func continued(command string) (lines []string) {
	const width = document.BriefWidth - 2
	for len(command) > width {
		i := strings.LastIndex(command[:width-1], " --")
		if i <= 2 {
			break
		}
		lines = append(lines, command[:i]+` \`)
		command = " " + command[i:]
	}
	return append(lines, command)
}

// helpParagraphs prepares a long description for wrapping. Indented lines are lists or tables, and are not joined.
func helpParagraphs(text string) (blocks []document.Block) {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		var prose document.Prose
		for line := range strings.SplitSeq(paragraph, "\n") {
			text := strings.TrimLeft(line, " ")
			last := len(prose) - 1
			switch {
			case text != line:
				indent := document.Styled(line[:len(line)-len(text)], 0)
				prose = append(prose, document.Line{Prefix: indent, Text: document.Styled(text, 0)})
			case last >= 0 && prose[last].Prefix == nil:
				prose[last].Text = append(prose[last].Text, document.Span{Text: " " + text})
			default:
				prose = append(prose, document.Sentences(text)...)
			}
		}
		blocks = append(blocks, prose)
	}
	return blocks
}
