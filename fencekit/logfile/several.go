package logfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"fence/fencekit/applog"
	"fence/fencekit/leaders"
	"fence/fencekit/trace"
	"fence/internal/lists"
)

// mostFiles is how many files a log may come in.
const mostFiles = 10_000

// ReadAll is [Options.ReadAll] without options.
func ReadAll(names ...string) (*trace.Log, error) { return Options{}.ReadAll(names...) }

// ReadAll returns one log of the files that the hosts of an application or an election wrote. A folder stands for all
// files below it, and - for the options' Stdin. A file's name is that of its host, where its lines give none.
func (o Options) ReadAll(names ...string) (*trace.Log, error) {
	files, size, err := expand(names)
	if err != nil {
		return nil, err
	}
	g := gathering{Options: o, named: names}
	if g.reader, err = o.leaders(); err != nil {
		return nil, err
	}
	g.meter = &meter{total: size, show: o.Progress}
	defer g.close()
	cited := shortNames(files)
	for i, host := range hostsOf(files) {
		if err := g.add(files[i], cited[i], host); err != nil {
			return nil, err
		}
	}
	return g.log()
}

// expand returns the files of some names, each once, and their size.
func expand(names []string) (files []string, size int64, err error) {
	for _, name := range names {
		if name == "-" {
			files = append(files, name)
			continue
		}
		info, err := os.Stat(name)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, 0, fmt.Errorf("%s: there is no such file", name)
		} else if err != nil {
			return nil, 0, err
		} else if !info.IsDir() {
			files, size = append(files, filepath.Clean(name)), size+info.Size()
			continue
		}
		err = filepath.WalkDir(name+string(filepath.Separator), func(path string, d fs.DirEntry, err error) error {
			hidden := err == nil && strings.HasPrefix(d.Name(), ".") && filepath.Clean(path) != filepath.Clean(name)
			if hidden && d.IsDir() {
				return fs.SkipDir
			}
			if info, missing := os.Stat(path); missing == nil && info.Mode().IsRegular() && !hidden { // Kubernetes links its logs
				files, size = append(files, path), size+info.Size()
			}
			if len(files) > mostFiles {
				return fmt.Errorf("%s: has more than %d files; must be the folder of one incident", name, mostFiles)
			}
			return err
		})
		if err != nil {
			return nil, 0, err
		}
	}
	if files == nil {
		return nil, 0, fmt.Errorf("%s: there is no file to read", strings.Join(names, ", "))
	}
	slices.Sort(files) // so that their order does not matter
	return slices.Compact(files), size, nil
}

// shortNames leaves out the folders that all files share.
func shortNames(files []string) []string {
	shared, _ := filepath.Split(files[0])
	for slices.ContainsFunc(files, func(file string) bool { return !strings.HasPrefix(file, shared) }) {
		shared, _ = filepath.Split(shared[:len(shared)-1])
	}
	return lists.Map(files, func(file string) string { return strings.TrimPrefix(file, shared) })
}

// hostsOf names the host of each file: by the file's name without the endings of logs and their rotation, or by its
// folder where such names do not tell hosts apart.
func hostsOf(files []string) []string {
	ending := regexp.MustCompile(`(?i)([-._](previous|prev|old))?(\.(log|txt|out|err|json|jsonl|ndjson|csv|tsv)([-._][\d-]+)*)*(\.\d{1,2})?(\.gz)?$`)
	stems, folders, byFolder := make([]string, len(files)), map[string]string{}, false
	for i, file := range files {
		folder, base := filepath.Split(file)
		stems[i] = cmp.Or(ending.ReplaceAllString(base, ""), base)
		if strings.HasPrefix(folder, "/dev/fd") || file == "-" {
			stems[i] = fmt.Sprintf("host-%d", i+1)
		}
		other, taken := folders[stems[i]]
		folders[stems[i]] = folder
		byFolder = byFolder || taken && other != folder || strings.Trim(stems[i], "0123456789") == "" && folder != ""
	}
	if !byFolder || len(lists.Distinct(lists.Map(files, filepath.Dir))) == 1 {
		return stems
	}
	paths := lists.Map(shortNames(files), func(file string) []string { return strings.Split(filepath.ToSlash(filepath.Dir(file)), "/") })
	for !slices.ContainsFunc(paths, func(p []string) bool { return len(p) == 1 || p[len(p)-1] != paths[0][len(paths[0])-1] }) {
		paths = lists.Map(paths, func(p []string) []string { return p[:len(p)-1] })
	}
	hosts, apart := make([]string, len(files)), lists.Count(stems, func(stem string) bool { return stem != stems[0] }) > 0
	for i, path := range paths {
		if hosts[i] = strings.Join(path, "/"); apart && strings.Trim(stems[i], "0123456789") != "" {
			hosts[i] = strings.TrimPrefix(hosts[i]+"/"+stems[i], "./")
		}
	}
	return hosts
}

// A gathering sorts files into those with rows of events, and those in which patterns find an election.
type gathering struct {
	Options
	named  []string // by the caller, and not by a folder
	reader *leaders.Reader

	elected, withEvents string        // the first file of each kind
	rows                []applog.File // that have columns; they are read together
	skipped             []string
	heads               []io.Reader // of the first that were skipped
	refusal             error       // for one of those that is known as something else
	open                []io.Closer
}

func (g *gathering) close() {
	for _, file := range g.open {
		file.Close()
	}
}

func (g *gathering) add(name, cited, host string) error {
	source := io.NopCloser(cmp.Or[io.Reader](g.Stdin, os.Stdin))
	if name != "-" {
		var err error
		if source, err = os.Open(name); err != nil {
			return err
		}
	}
	f := g.Open(source, name)
	asked := slices.ContainsFunc(g.named, func(n string) bool { return filepath.Clean(n) == name })
	keep, err := g.take(f, cited, host, asked)
	if keep {
		g.rows, g.open = append(g.rows, applog.File{Name: cited, Host: host, Reader: f.stream()}), append(g.open, source)
	} else {
		source.Close()
	}
	return err
}

// take reads a file for an election, and reports whether it must be kept for its rows.
func (g *gathering) take(f *File, cited, host string, asked bool) (keep bool, err error) {
	alone := f.read != nil && f.Kind != Application && f.Kind != Election
	switch {
	case f.err != nil && asked:
		return false, f.err
	case alone && asked:
		return false, fmt.Errorf("%s: is %s, and must be given alone; only logs of applications make one timeline", f.name, f.what)
	case f.err != nil || alone || f.quotes():
		g.skipped = append(g.skipped, cited)
		return false, nil
	case g.isMapped() || g.Patterns == nil && f.hasEvents():
		g.withEvents = cmp.Or(g.withEvents, f.name)
		return true, nil
	}
	if err := g.reader.Add(cited, host, f.stream()); !errors.Is(err, leaders.ErrNone) {
		g.elected = cmp.Or(g.elected, f.name)
		return false, f.named(err)
	}
	if g.skipped = append(g.skipped, cited); len(g.heads) < 8 {
		g.heads = append(g.heads, bytes.NewReader(f.text.Bytes()), strings.NewReader("\n"))
	}
	if f.read == nil && f.what != "" && g.refusal == nil {
		g.refusal = f.refusal()
	}
	keep = g.elected == "" && f.Kind == Application || g.elected == "" && f.read == nil && f.what == "" && f.hasColumns()
	if keep {
		f.rewind()
	}
	return keep, f.err
}

func (g *gathering) log() (l *trace.Log, err error) {
	switch {
	case g.elected != "" && g.withEvents != "":
		return nil, fmt.Errorf("%s has rows of events, and %s is the log of an election; must be audited apart", g.withEvents, g.elected)
	case g.elected != "":
		l, err = g.reader.Log()
	case g.rows != nil:
		g.skipped = lists.Where(g.skipped, func(name string) bool {
			return !slices.ContainsFunc(g.rows, func(f applog.File) bool { return f.Name == name })
		})
		if l, err = g.rowOptions().ReadAll(g.rows...); err != nil && g.withEvents == "" {
			err = g.unknownText(strings.Join(g.named, ", "), io.MultiReader(g.heads...), err)
		}
	case g.refusal != nil:
		return nil, g.refusal
	default:
		return nil, g.unknownText(strings.Join(g.named, ", "), io.MultiReader(g.heads...), nil)
	}
	if n := len(g.skipped); err == nil && n > 0 {
		if n > 5 {
			g.skipped = append(g.skipped[:4], lists.Several(n-4, "more file"))
		}
		l.Header.Remarks = append(l.Header.Remarks, "skipped, for lack of a line about leases: "+lists.Said(g.skipped, "and"))
	}
	return l, err
}

func (o Options) rowOptions() applog.Options {
	return applog.Options{Map: o.Map, Words: o.Words, Offsets: o.Offsets}
}

// A meter tells how many megabytes of some files have been read.
type meter struct {
	done, total int64
	show        func(done, total int)
}

// metered is a file whose reading a meter counts.
type metered struct {
	io.Reader
	*meter
}

func (m metered) Read(p []byte) (int, error) {
	n, err := m.Reader.Read(p)
	before := m.done / 1e6
	if m.done += int64(n); m.done/1e6 > before && m.done <= m.total && m.show != nil {
		m.show(int(m.done/1e6), int(m.total/1e6))
	}
	return n, err
}
