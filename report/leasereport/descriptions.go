package leasereport

import (
	"path/filepath"
	"slices"
	"strings"

	"fence/internal/description"
	"fence/internal/outfile"
)

// writeFiles writes files into a folder, and keeps the user's edits of the descriptions of figures. It returns remarks
// on those that have moved.
func writeFiles(folder *outfile.Folder, names []string, contents [][]byte) (remarks []string, err error) {
	for i, name := range names {
		stem, isText := strings.CutSuffix(name, ".txt")
		png := slices.Index(names, stem+".png")
		if !isText || png < 0 {
			if err := folder.WriteFile(name, contents[i]); err != nil {
				return nil, err
			}
			continue
		}
		picture := description.File{Name: filepath.Join(folder.Name(), names[png]), Content: contents[png]}
		update, err := description.Plan(description.ReadFile, picture, filepath.Join(folder.Name(), name),
			string(contents[i]))
		if err != nil {
			return nil, err
		}
		for _, file := range update.Files {
			if err := folder.WriteFile(figureFolder+filepath.Base(file.Name), file.Content); err != nil {
				return nil, err
			}
		}
		if update.Remark != "" {
			remarks = append(remarks, update.Remark)
		}
	}
	return remarks, nil
}
