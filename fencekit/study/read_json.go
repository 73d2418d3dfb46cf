package study

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/input/infile"
	"fence/internal/input/jsonobject"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Package frame reads JSON as rows. This file rewrites the other usual shapes of a table as rows.

// maxNestedJSON bounds a file in another shape, because that is held in memory whole.
const maxNestedJSON = 64 << 20

// maxJSONName bounds the name of a column, which every rewritten row repeats.
const maxJSONName = 500

const jsonShapes = `write a list of flat rows, such as [{"system": "a", "wait_ms": 410}, …]; ` +
	`in pandas, use json_normalize and to_json(orient="records")`

// isForeignJSON reports whether a file is JSON that Fence did not write, and can be read again.
func isForeignJSON(path string) bool {
	return isRegularFile(path, ".json", ".jsonl", ".ndjson") && !hasMetaFile(path)
}

// readNestedJSON reads a file that package frame has refused. If it cannot, it fails with the shape to write.
func readNestedJSON(path string, refusal error) (f frame.Frame, remarks []string) {
	file := must(infile.Open(path))
	defer file.Close()
	text, err := textfile.ReadAll(file, maxNestedJSON)
	if err != nil {
		nb.Check(fmt.Errorf("%w; other shapes are read only up to 64 MB; %s", refusal, jsonShapes))
	}
	rows, remarks := asRows(strings.TrimSpace(string(text)))
	if rows == "" {
		var first json.RawMessage
		if json.NewDecoder(bytes.NewReader(text)).Decode(&first) != nil && bytes.HasPrefix(text, []byte("{")) {
			// Package frame stops at the first list, which may come before the real mistake.
			err := jsonio.WithLine(text, jsonio.Unmarshal(text, &first))
			refusal = fmt.Errorf("study: Read: %s: %w", filepath.ToSlash(path), err)
		}
		nb.Check(fmt.Errorf("%w; %s", refusal, jsonShapes))
	}
	f, err = frame.ReadJSON(strings.NewReader(rows))
	if e, ok := errors.AsType[*frame.ParseError](err); ok { // its position is in the rewritten text
		fail("Read: %s: field %q: %s; %s", filepath.ToSlash(path), e.Field, e.Reason, jsonShapes)
	}
	return must(f, err), remarks
}

// asRows returns the rows of a table that is one JSON object, or "" if the text has another shape.
func asRows(text string) (rows string, remarks []string) {
	if !jsonobject.Valid(text) {
		return "", nil
	}
	var members, rowLists []jsonobject.Member
	lists, objects := 0, 0
	for key, value := range jsonobject.Members(text) {
		m := jsonobject.Member{Key: key, Value: value}
		members = append(members, m)
		if len(key) > maxJSONName {
			fail("Read: the name %q is longer than %d bytes; %s", textfile.Clip(key), maxJSONName, jsonShapes)
		}
		switch {
		case value[0] == '{':
			objects++
		case value[0] != '[':
		case strings.HasPrefix(strings.TrimSpace(value[1:]), "{"):
			rowLists = append(rowLists, m)
		default:
			lists++
		}
	}
	switch {
	case len(rowLists) == 1 && len(members) > 1:
		return rowLists[0].Value, []string{fmt.Sprintf("the rows are those in %q; the other members are ignored",
			rowLists[0].Key)}
	case len(rowLists) == 1:
		return rowLists[0].Value, nil
	case lists == len(members):
		return rowsOfLists(members), nil
	case objects == len(members):
		return rowsOfObjects(members)
	}
	return "", nil
}

// rowsOfLists returns the rows of columns that are lists. It fails if they differ in length.
func rowsOfLists(columns []jsonobject.Member) string {
	var rows [][]jsonobject.Member
	for k, column := range columns {
		var cells []string
		for cell, rest := jsonobject.Next(column.Value[1:]); cell != ""; cell, rest = jsonobject.Next(rest) {
			cells = append(cells, cell)
		}
		if k == 0 {
			rows = make([][]jsonobject.Member, len(cells))
		}
		if len(cells) != len(rows) {
			fail("Read: the list %q has %s, but %q has %d; %s", column.Key, frame.Counted(len(cells), "value"),
				columns[0].Key, len(rows), jsonShapes)
		}
		for i, cell := range cells {
			rows[i] = append(rows[i], jsonobject.Member{Key: column.Key, Value: cell})
		}
	}
	return joinRows(rows)
}

// rowsOfObjects returns the rows of columns that map the label of a row to its cell, as pandas writes them.
func rowsOfObjects(columns []jsonobject.Member) (text string, remarks []string) {
	var rows [][]jsonobject.Member
	var names, labels []string
	rowOf := map[string]int{}
	for _, column := range columns {
		names = append(names, column.Key)
		for label, cell := range jsonobject.Members(column.Value) {
			if _, known := rowOf[label]; !known {
				rowOf[label] = len(rows)
				rows, labels = append(rows, nil), append(labels, label)
			}
			rows[rowOf[label]] = append(rows[rowOf[label]], jsonobject.Member{Key: column.Key, Value: cell})
		}
	}
	areNumbers := !slices.ContainsFunc(labels, isNoJSONNumber)
	switch {
	case !areNumbers && !slices.ContainsFunc(names, isNoJSONNumber): // the members are rows, as with orient="index"
		return "", nil
	case slices.Equal(labels, sliceutil.Map(sliceutil.UpTo(len(labels)), strconv.Itoa)):
		return joinRows(rows), nil
	}
	index := "index"
	for slices.Contains(names, index) {
		index = "_" + index
	}
	for i, label := range labels {
		if !areNumbers {
			label = jsonobject.Quote(label)
		}
		rows[i] = slices.Insert(rows[i], 0, jsonobject.Member{Key: index, Value: label})
	}
	return joinRows(rows), []string{fmt.Sprintf("%s are read as columns, as pandas writes them, and the keys within "+
		"them as the column %s", textutil.Few(names, 3, "and"), index)}
}

func isNoJSONNumber(text string) bool {
	_, err := strconv.ParseFloat(text, 64)
	return err != nil || jsonobject.Compact([]byte(text)) == nil
}

func joinRows(rows [][]jsonobject.Member) string {
	return "[" + strings.Join(sliceutil.Map(rows, jsonobject.Join), ",\n") + "]"
}
