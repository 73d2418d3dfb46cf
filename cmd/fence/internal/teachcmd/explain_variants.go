package teachcmd

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"fence/cmd/fence/internal/worksheet"
	"fence/fencekit/frame"
)

// outputIsFolder reports whether -o names a folder for many variants, rather than a pattern for their names.
func (x *explainer) outputIsFolder() bool {
	return x.o.IsFile() && (isFolder(x.o.Flags().File) || filepath.Ext(x.o.Flags().File) == "")
}

// explainVariants writes a file for each of several variants, or prints them one after the other.
func (x *explainer) explainVariants(topic string, numbers []uint64) error {
	if _, err := x.newSheet(topic, numbers[0]); err != nil {
		return err
	}
	if !x.o.IsFile() {
		return x.o.RunE(func([]string) error { return x.printVariants(topic, numbers) })(x.cmd, nil)
	}
	folder, pattern := filepath.Split(x.o.Flags().File)
	if x.outputIsFolder() {
		folder = x.o.Flags().File
		format := cmp.Or(x.o.Format(), "table")
		if x.print {
			format = cmp.Or(x.o.Format(), "yaml")
		}
		pattern = filepath.Base(topic) + "." + strings.Replace(format, "table", "txt", 1)
	}
	files, err := x.a.Files().CreateFolder(cmp.Or(folder, "."))
	if err != nil {
		return err
	}
	defer files.Abort()
	extension := filepath.Ext(pattern)
	width := len(strconv.FormatUint(slices.Max(numbers), 10)) // so that the names sort by number
	nameOf := func(number uint64) string {
		return fmt.Sprintf("%s-%0*d%s", strings.TrimSuffix(pattern, extension), width, number, extension)
	}
	_ = x.cmd.Flags().Set("output", filepath.Join(folder, pattern)) // it accepts any text
	if err := x.o.ResolveFormat(); err != nil {
		return err
	}
	for _, number := range numbers {
		if err := refuseFilledSheet(filepath.Join(folder, nameOf(number))); err != nil {
			return err
		}
		content, err := x.renderVariant(topic, number)
		if err != nil {
			return x.o.Interrupted(err)
		}
		if err := files.WriteFile(nameOf(number), content); err != nil {
			return err
		}
	}
	if err := files.Commit(); err != nil {
		return err
	}
	x.a.Remark("wrote %s, %s to %s", frame.Counted(len(numbers), "file"), filepath.Join(folder, nameOf(numbers[0])),
		nameOf(numbers[len(numbers)-1]))
	return nil
}

// printVariants prints variants one after the other. In a file or a pipe, a form feed starts each on a new page.
func (x *explainer) printVariants(topic string, numbers []uint64) error {
	separator, ok := map[string]string{"table": "\f\n", "md": "\n---\n\n", "yaml": "\n---\n"}[x.o.Format()]
	if !ok {
		return fmt.Errorf("format = %s: each variant needs a file of its own; name a folder with -o", x.o.Format())
	}
	if x.o.Screen().Terminal && x.o.Format() == "table" {
		separator = "\n"
	}
	for i, number := range numbers {
		content, err := x.renderVariant(topic, number)
		if err != nil {
			return err
		}
		if i > 0 {
			content = append([]byte(separator), content...)
		}
		if _, err := x.o.Write(content); err != nil {
			return err
		}
	}
	return nil
}

// renderVariant returns what explain writes for one variant.
func (x *explainer) renderVariant(topic string, number uint64) ([]byte, error) {
	sheet, err := worksheet.New(x.a.Ctx, topic, number)
	if err != nil {
		return nil, err
	}
	content, err := x.o.Capture(func() error { return x.showSheet(sheet) })
	return content, cmp.Or(err, x.a.Ctx.Err())
}
