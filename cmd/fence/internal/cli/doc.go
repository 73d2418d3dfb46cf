// Package cli is what every command of fence runs in. An [App] holds the process's streams, and prints remarks,
// progress and errors. An [Output] holds the flags that say where a result goes and in which format. Neither knows any
// command.
//
// A command declares its output, and then writes one result:
//
//	o := cli.NewOutput(a, cmd, cli.WithPictures(cli.TableFormats)...)
//	o.AddPictureFlags()
//	cmd.RunE = o.RunE(func(args []string) error {
//		rows := compute(a.Ctx, args)
//		if cli.IsPicture(o.Format()) {
//			return o.WritePicture(chart.Figure(rows))
//		}
//		return o.WriteRows(views.Origin{}, rows, views.EveryColumn)
//	})
//
// The methods of Output follow that order:
//
//   - The Add methods declare further flags.
//   - [Output.RunE] checks the flags and opens the file before anything runs. A command that must do something else
//     first calls [Output.Open] and [Output.Close] itself.
//   - [Output.Format], [Output.Flags] and the Is and Wants methods say which form to compute.
//   - One Write method writes the result, and moves the file into place.
//
// The command's error decides the exit code; see [ErrFound] and [Output.CheckStrict].
package cli
