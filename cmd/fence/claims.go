package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit/claims"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/present/document"
	"fence/internal/present/screens"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
)

func claimsCommand(a *app) *cobra.Command {
	only, recompute := "", false
	seed, workers, blocks := text{"1", "int"}, text{"0", "int"}, text{"4000", "int"}
	cmd := &cobra.Command{
		Use:   "claims",
		Short: "Check that this simulator reproduces every claim of the published experiment",
		Long: `Claims checks whether this simulator reproduces each claim of the published lease experiment.
Structural and exact claims must match exactly. A claim based on random sampling holds if two conditions are met: the
published figure lies in the model's 99.9 % prediction interval, and the simulator's mean over 12 blocks of trials
lies within six standard errors of the mean stored with that interval. The exit code is 1 if a claim fails.

On a terminal the table shows only the first claims, with failures first; --all shows every claim. --recompute checks
nothing: it computes the prediction intervals again, from trials with other seeds.`,
		Example: `  fence claims
  fence claims --only all.arrived,pause.destroyed
  fence claims -o claims.json
  fence claims --recompute -o intervals.csv`,
		Args: noArgs,
	}
	o := addOutput(a, cmd, tableForms...)
	addAll(o, cmd, "show every claim")
	addBrief(o, cmd)
	fs := cmd.Flags()
	fs.StringVar(&only, "only", "", "check only the claims with these `ids`, separated by commas")
	markList(fs, "only")
	fs.Var(&seed, "seed", "the first seed of every experiment; "+consecutiveSeeds)
	fs.Var(&workers, "workers",
		"number of trials to run in parallel; 0 means one per core; results do not depend on it")
	fs.BoolVar(&recompute, "recompute", false,
		"recompute the prediction intervals of the sampled claims and write them as CSV")
	fs.Var(&blocks, "blocks", "with --recompute: the number of blocks of trials, 1,999 or more")
	cmd.RunE = func(*cobra.Command, []string) error {
		opt, err := claimOptions(seed.value, workers.value, only)
		if err != nil {
			return err
		}
		if opt.Blocks, err = strconv.Atoi(blocks.value); err != nil || opt.Blocks < 1 {
			return fmt.Errorf("blocks = %q: must be a whole number, 1,999 or more", blocks.value)
		}
		if !recompute && fs.Changed("blocks") {
			return errors.New("--blocks needs --recompute: " +
				"a normal check uses a fixed number of blocks, of the published size")
		}
		if recompute {
			if only != "" || fs.Changed("seed") {
				return errors.New("--recompute cannot be given with --only or --seed: " +
					"it recomputes the intervals of all claims, with its own seeds")
			}
			opt.Seed = 0 // the intervals' own
			o.forms = []string{"csv"}
		}
		if err := o.ready(); err != nil {
			return err
		}
		defer o.close()
		opt.Parts = a.parts
		if recompute {
			return o.recompute(opt)
		}
		return o.claims(opt)
	}
	return cmd
}

func claimOptions(seed, workers, only string) (claims.Options, error) {
	var opt claims.Options
	var errs [2]error
	if opt.Seed, errs[0] = strconv.ParseUint(seed, 10, 64); errs[0] != nil || opt.Seed == 0 {
		errs[0] = fmt.Errorf("seed = %q: must be a whole number within [1, %d]", seed, uint64(math.MaxUint64))
	}
	if opt.Workers, errs[1] = strconv.Atoi(workers); errs[1] != nil || opt.Workers < 0 {
		errs[1] = fmt.Errorf("workers = %q: must be a whole number that is not negative", workers)
	}
	for id := range strings.SplitSeq(only, ",") {
		if id = strings.TrimSpace(id); id != "" {
			opt.Only = append(opt.Only, id)
		}
	}
	return opt, errors.Join(errs[:]...)
}

func (o *output) recompute(opt claims.Options) error {
	far := o.a.counting(&opt, "blocks")
	intervals, err := claims.Intervals(o.a.ctx, opt)
	o.a.finished()
	if err != nil {
		return o.stopped(err, *far)
	}
	return o.whole(func(w io.Writer) error { return claims.WriteIntervals(w, intervals) })
}

// counting shows the progress of claims or blocks, and keeps how far they have come: " after 3 of 118 claims", or
// nothing before the first is done.
func (a *app) counting(opt *claims.Options, what string) *string {
	report, far := a.progress(what), new(string)
	opt.Progress = func(done, total int) {
		if done > 0 {
			*far = after(done, total, what)
		}
		if report != nil {
			report(done, total)
		}
	}
	return far
}

// stopped says how far a command had come that was interrupted and has nothing to show for it.
func (o *output) stopped(err error, after string) error {
	if o.a.ctx.Err() == nil {
		return err
	}
	o.nothingShown(after)
	return o.a.ctx.Err()
}

func (o *output) claims(opt claims.Options) error {
	far := o.a.counting(&opt, "claims")
	results, err := claims.Check(o.a.ctx, opt)
	o.a.finished()
	if err != nil && o.a.ctx.Err() != nil && o.main == nil && len(results) > 0 {
		o.a.say("interrupted%s; the claims below were checked", *far)
	} else if err != nil {
		return o.stopped(err, *far)
	}
	f, bad := claims.Frame(results)
	if bad != nil {
		return bad
	}
	f = f.WithCaption(fmt.Sprintf("seed %d; %s", opt.Seed, trace.Program))
	screen := screens.Claims(results)
	if err == nil && o.wantsBrief() {
		screen.Ran = f.Caption()
		return cmp.Or(o.writeBrief(screen), foundFailures(results))
	}
	show := func(frame.Frame) *document.Table {
		t := o.firstClaims(results)
		t.Answer = screen.Answer
		return t
	}
	if err := cmp.Or(o.rows(views.Origin{Seed: &opt.Seed}, f, show), err); err != nil {
		return err
	}
	return o.summary(results)
}

// summary says last which of the published statements were checked and what became of them.
func (o *output) summary(results []claims.Result) error {
	scope, err := claims.Scope(results)
	if err != nil {
		return err
	}
	if o.isData() || o.file != "" {
		o.a.remark("%s", scope)
		o.a.remark("%s", claims.Summary(results))
	} else {
		fmt.Fprintf(o.a.stdout, "\n%s\n%s\n", scope, claims.Summary(results))
	}
	return foundFailures(results)
}

// foundFailures returns errFound if a claim fails.
func foundFailures(results []claims.Result) error {
	if failed(results) > 0 {
		return errFound
	}
	return nil
}

func failed(results []claims.Result) int {
	return sliceutil.Count(results, func(r claims.Result) bool { return r.Verdict != claims.Holds })
}

// firstClaims is the sheet of the claims: for a terminal of the first ones, those that fail before those that hold.
func (o *output) firstClaims(results []claims.Result) *document.Table {
	if !o.full() {
		slices.SortStableFunc(results, func(a, b claims.Result) int { return cmp.Compare(a.Verdict, b.Verdict) })
	}
	s := views.Claims(results)
	if more := len(s.Rows) - mostSaid; more > 1 && !o.full() {
		s.Rows, s.Notes = s.Rows[:mostSaid], append(s.Notes, fmt.Sprintf("and %d more; --all shows every claim", more))
	}
	return s
}
