package leasecmd

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/display"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// attemptExplainer holds the flags of fence explain without an argument.
type attemptExplainer struct {
	o               *cli.Output
	attempt, client string
}

// AddAttemptFlags adds the flags that choose one attempt of a lease run. It returns the function that explains it.
func AddAttemptFlags(o *cli.Output, cmd *cobra.Command) (explain func() error) {
	x, fs := &attemptExplainer{o: o}, cmd.Flags()
	fs.StringVar(&x.attempt, "attempt", "", "the attempt to explain: a name such as C2.3, or a `number`")
	fs.StringVar(&x.client, "client", "", "the client that made the attempt: `C1`, C2, …")
	m := addModel(o.App, cmd, wantsPosture|wantsSchedule|wantsSampling, 1, lease.Unprotected.Name)
	return func() error { return x.explain(m) }
}

func (x *attemptExplainer) explain(m *model) error {
	x.o.SetFormats(cli.WithPictures([]string{"table", "md"})...)
	return m.running(x.o, func(e *fencekit.Experiment) error {
		e.Trials = 1
		if err := m.chooseEnd(e); err != nil {
			return err
		}
		rare, err := m.chooseRare(e, false)
		if err != nil {
			return err
		}
		s := scheduleOf(e)
		c, n, why, err := pick(s, e.Postures[0], x.attempt, x.client)
		if err != nil {
			return err
		}
		story, err := fencekit.Explain(s, e.Postures[0], c, n)
		if err != nil {
			return err
		}
		screen, err := screens.Attempt(s, e.Postures[0], c, n)
		if err != nil {
			return err
		}
		if cli.IsPicture(x.o.Format()) {
			figure, err := views.Attempt(s, e.Postures[0], c, n, rare.about)
			if err == nil {
				figure.Title = strings.TrimSuffix(screen.Answer, ".")
			}
			return x.o.WritePictureOf(cli.FromResult(views.OriginOf(e, frame.Frame{})), figure, err)
		}
		if x.o.WantsBrief() {
			screen.Body = slices.Insert(screen.Body, 0, document.Block(document.Sentences(rare.about)))
			screen.Ran = fmt.Sprintf("Attempt %s; %s; %s", lease.HoldID(c, n), e.Postures[0].Name, e.Describe())
			screen.More += " For a picture, add -o attempt.svg"
			return x.o.WriteBrief(fitStory(screen, rare.summary))
		}
		if rare.about != "" {
			why = strings.TrimSpace(rare.about + " " + why)
		}
		return x.o.WriteText(screen.Answer + "\n\n" + told(x.o, e, story, why))
	})
}

// fitStory shortens the screen of an attempt if it is too long. Its body begins with the rarity of the trial and the
// story, which matters more than the method of sampling, and more than what other postures would do.
func fitStory(screen *document.Brief, rarity string) *document.Brief {
	if !screen.Fits() {
		screen.Body[0] = document.Sentences(rarity)
	}
	short := *screen
	short.Body = screen.Body[:2]
	if !screen.FitsRequired() && short.FitsRequired() {
		return &short
	}
	return screen
}

// pick finds the attempt that is meant: by name, by client and number, by its place among the grants, or the worst.
func pick(s *lease.Schedule, posture lease.Posture, attempt, client string) (c, n int32, why string, err error) {
	if attempt == "" && client == "" {
		c, n, did, err := fencekit.MostDamaging(s, posture)
		return c, n, chosen(lease.HoldID(c, n), did), err
	}
	if attempt == "" {
		return 0, 0, "", fmt.Errorf("client = %q: needs --attempt too, such as --attempt 0 for the client's "+
			"first attempt", client)
	}
	if who, number, ok := strings.Cut(attempt, "."); ok {
		if client != "" && client != who {
			return 0, 0, "", fmt.Errorf("attempt = %q: does not belong to client %q", attempt, client)
		}
		client, attempt = who, number
	}
	k, err := strconv.ParseInt(attempt, 10, 32)
	if err != nil || k < 0 {
		return 0, 0, "", fmt.Errorf("attempt = %q: must be a name such as C2.3, or a number", attempt)
	}
	if client != "" {
		i, err := strconv.ParseInt(strings.TrimPrefix(client, "C"), 10, 32)
		if err != nil || i < 1 || int(i) > len(s.Clients) {
			return 0, 0, "", fmt.Errorf("client = %q: must be one of C1 … C%d", client, len(s.Clients))
		}
		return int32(i - 1), int32(k), "", nil
	}
	grants := lease.Serve(s, posture.Check).Grants
	if k < 1 || int(k) > len(grants) {
		return 0, 0, "", fmt.Errorf("attempt = %d: must be within [1, %d], the number of grants in this trial; "+
			"or add --client to count one client's attempts",
			k, len(grants))
	}
	return grants[k-1].Client, grants[k-1].Attempt, "", nil
}

// chosen says why an attempt is told that nobody has named.
func chosen(hold, did string) string {
	if did == "" {
		return fmt.Sprintf("Nothing went wrong in this trial; %s is the attempt that came closest to the end "+
			"of its lease.", hold)
	}
	return fmt.Sprintf("This is the worst attempt in the trial: %s.", did)
}

func told(o *cli.Output, e *fencekit.Experiment, story fencekit.Story, why string) string {
	a, format, width := o.App, o.Format(), o.Screen().Width
	var b strings.Builder
	if format == "md" {
		fmt.Fprintf(&b, "%s\n\n%s; %s\n\n", display.Heading(2, story.Title), display.Paragraphs(e.Describe()),
			display.Code(a.CommandLine()))
	} else {
		fmt.Fprintf(&b, "%s%s%s\n\n", display.Hang(width, "", story.Title), display.Hang(width, "", e.Describe()),
			a.CommandLine())
	}
	if why != "" {
		b.WriteString(display.Hang(width, "", why) + "\n")
	}
	for _, sentence := range story.Sentences {
		if format == "md" {
			b.WriteString("- " + display.Paragraphs(sentence) + "\n")
			continue
		}
		b.WriteString(display.Hang(width, sentence[:14], sentence[14:]))
	}
	return b.String()
}
