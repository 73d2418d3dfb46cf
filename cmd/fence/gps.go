package main

import (
	"strings"

	"github.com/spf13/cobra"

	"fence/fencekit/clocksync/gps"
	"fence/plots"
)

func gpsCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use: "gps", Short: "Solve a receiver's position and clock from satellites", Args: noArgs,
		Long: `A GPS receiver makes many fixes under one sky. The table compares their errors with the prediction: the noise of a range
times the dilution of precision (dop). A picture shows the sky beside the fixes and their predicted 95 % ellipse.

Four satellites give position and clock. Five detect a satellite that lies, and six can exclude it.`,
		Example: `  fence gps
  fence gps --geometry street -o sky.png
  fence gps --satellites 5 --lie 300
  fence gps --satellites 3 --trust-clock --offset 1us
  fence gps --delay 2us --each -o fixes.csv
  fence gps mirror`,
	}
	e, fs := gps.Default(), cmd.Flags()
	fs.IntVar(&e.Satellites, "satellites", e.Satellites, "the `number` of satellites in view")
	fs.StringVar(&e.Geometry, "geometry", e.Geometry, "where they are: one of "+strings.Join(gps.Geometries(), ", "))
	fs.Float64Var(&e.Noise, "noise", e.Noise, "the standard deviation of a range, in `metres`")
	fs.Float64Var(&e.Lie, "lie", e.Lie, "satellite 1 adds so many `metres` to its range")
	fs.DurationVar(&e.Offset, "offset", e.Offset, "how far the receiver's clock is ahead")
	fs.DurationVar(&e.Delay, "delay", e.Delay, "the delay inside the receiver, from the antenna to the clock")
	fs.BoolVar(&e.TrustClock, "trust-clock", false, "solve for the position only; three satellites are then enough")
	fs.IntVar(&e.Fixes, "fixes", e.Fixes, "the `number` of fixes")
	fs.Uint64Var(&e.Seed, "seed", e.Seed, "the `seed` of the sky and the noise")
	each := fs.Bool("each", false, "a row for each fix instead of the summary")
	complete(cmd, "geometry", gps.Geometries()...)
	o := addDrawable(a, cmd, "every row of --each")
	cmd.RunE = o.running(func([]string) error {
		switch r, err := e.Run(); {
		case err != nil:
			return err
		case isPicture(o.format):
			return o.picture(plots.Sky{}.Figure(r.Sky, r.Errors, r.Ellipse))
		case *each:
			return o.table(r.Errors, nil)
		default:
			return o.table(r.Summary, nil)
		}
	})
	cmd.AddCommand(tableCommand(a, "mirror", "Show the two places that fit the ranges of a perfect clock", gps.Mirror))
	return cmd
}
