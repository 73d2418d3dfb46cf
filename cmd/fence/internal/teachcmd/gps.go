package teachcmd

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/fencekit/clocksync/gps"
	"fence/internal/usererr"
	"fence/plots"
)

// GPS returns the command fence gps.
func GPS(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use: "gps [FILE]", Short: "Compute a GPS receiver's position and clock offset from satellite ranges",
		Args: cmdline.OptionalFile,
		Long: `This command simulates a GPS receiver that computes many position fixes from the same satellites.
The table compares the errors of the fixes with the predicted error. The predicted error is the noise in the measured
ranges multiplied by the dilution of precision (dop). That factor depends on how the satellites are placed. A picture
shows where the satellites are in the sky. It also shows the fixes, and the ellipse that should contain 95 % of them.

Four satellites determine position and clock offset. With five, the receiver can detect that one range is false. With
six, it can exclude the faulty satellite.

With a FILE, the command solves an exercise instead. The file is CSV with a row for each satellite. Put the
satellite's position in the columns x, y and z. Omit z for an exercise in two dimensions. Put the measurement in a
column named "range" or "travel time". You can instead give two timestamps, in the columns "sent" and "received".
Write units in the header, as in "x [km]" and "travel time [ms]". With a file, you can use --speed and --trust-clock,
but not the simulation's flags.`,
		Example: `  fence gps
  fence gps --geometry street -o sky.png
  fence gps --satellites 5 --lie 300
  fence gps --satellites 3 --trust-clock --offset 1us
  fence gps --delay 2us --each -o fixes.csv
  fence gps mirror`,
	}
	e, fs := gps.Default(), cmd.Flags()
	fs.IntVar(&e.Satellites, "satellites", e.Satellites, "the `number` of satellites in view")
	fs.StringVar(&e.Geometry, "geometry", e.Geometry,
		"how the satellites are placed in the sky: one of "+strings.Join(gps.Geometries(), ", "))
	fs.Float64Var(&e.Noise, "noise", e.Noise, "the standard deviation of a measured range, in `metres`")
	fs.Float64Var(&e.Lie, "lie", e.Lie, "make satellite 1 report a range that is too long by this many `metres`")
	fs.DurationVar(&e.Offset, "offset", e.Offset, "how far the receiver's clock is ahead of true time")
	fs.DurationVar(&e.Delay, "delay", e.Delay, "the delay inside the receiver, from the antenna to the clock")
	fs.BoolVar(&e.TrustClock, "trust-clock", false,
		"assume that the receiver's clock is right, and solve for the position only; three satellites are then enough")
	fs.IntVar(&e.Fixes, "fixes", e.Fixes, "the `number` of position fixes to compute")
	fs.Uint64Var(&e.Seed, "seed", e.Seed, "the `seed` for the satellite positions and the noise")
	each := fs.Bool("each", false, "show a row for each fix instead of the summary")
	speed := fs.Float64("speed", 0, "with a FILE: the signal's `speed` in m/s (default: the speed of light). "+
		"If the file's header names no units, give the speed in the units of the file's data")
	cmdline.Complete(cmd, "geometry", gps.Geometries()...)
	o := render.NewDrawableOutput(a, cmd, "with --each, show every row")
	cmd.RunE = o.RunE(func(args []string) error {
		if len(args) == 1 {
			return solveGPS(o, cmd, args[0], *speed, e.TrustClock)
		}
		if fs.Changed("speed") {
			return errors.New("--speed applies only to a file of satellites")
		}
		switch r, err := e.Run(); {
		case err != nil:
			return err
		case cli.IsPicture(o.Format()):
			return o.WritePicture(plots.Sky{}.Figure(r.Sky, r.Errors, r.Ellipse))
		case *each:
			return render.WithAnswer(o, nil)(r.Errors, nil)
		default:
			return render.WithAnswer(o, nil)(r.Summary, nil)
		}
	})
	cmd.AddCommand(tableCommand(a, "mirror",
		"Show the two positions that fit the measured ranges when the receiver's clock is perfect", nil,
		gps.Mirror))
	return cmd
}

// solveGPS solves the exercise in a file.
func solveGPS(o *cli.Output, cmd *cobra.Command, name string, speed float64, trustClock bool) error {
	file, err := o.App.Open(name)
	if os.IsNotExist(err) {
		hint := usererr.Hint(" (did you mean %q?)", name, []string{"mirror"})
		return fmt.Errorf("%s: there is no such file%s", name, hint)
	}
	if err != nil {
		return err
	}
	defer file.Close()
	for _, flag := range []string{"satellites", "geometry", "noise", "lie", "offset", "delay", "fixes", "seed", "each"} {
		if cmd.Flags().Changed(flag) {
			return fmt.Errorf("--%s applies only to the simulation, not to a file of satellites", flag)
		}
	}
	switch {
	case cli.IsPicture(o.Format()):
		return fmt.Errorf("format = %s: the solution for a file of satellites can be written only as a table",
			o.Format())
	case cmd.Flags().Changed("speed") && speed == 0:
		return errors.New("speed = 0: must be positive")
	}
	x, err := gps.ReadExercise(file, name)
	if err != nil {
		return err
	}
	for _, remark := range x.Remarks {
		o.App.Warn("in reading " + name + ": " + remark)
	}
	x.Speed, x.TrustClock = speed, trustClock
	solutions, err := x.Solve()
	if errors.Is(err, gps.ErrTooFew) && !trustClock {
		return fmt.Errorf("%w; if the receiver's clock is right, add --trust-clock, which needs one satellite fewer",
			err)
	}
	return render.WithAnswer(o, nil)(solutions, err)
}
