//go:build unix

package keep

import (
	"log"
	"maps"
	"os"
	"strings"

	"fence/cmd/fence-kernel/internal/store"
)

// process is what earlier cells have changed, and processBefore the whole state before the first statement.
var process, processBefore *store.Process

func currentProcess() *store.Process {
	dir, _ := os.Getwd() // it is "" if the directory has been removed
	p := &store.Process{Dir: dir, Env: map[string]string{}, LogPrefix: new(log.Prefix()), LogFlags: new(log.Flags())}
	for _, entry := range os.Environ() {
		// Later programs need the kernel's own variables, even after os.Clearenv.
		name, _, _ := strings.Cut(entry, "=")
		if !strings.HasPrefix(name, "GONB_") && !strings.HasPrefix(name, "FENCE_KERNEL") {
			p.Env[name] = entry[len(name):]
		}
	}
	return p
}

// restoreProcess applies the changes of earlier cells. The program has started with their folder and environment, but
// an init function may have changed these.
func restoreProcess() {
	var err error
	process, err = store.ReadProcess(folder)
	Check(err)
	Check(process.Enter())
	if process.LogPrefix != nil {
		log.SetPrefix(*process.LogPrefix)
	}
	if process.LogFlags != nil {
		log.SetFlags(*process.LogFlags)
	}
	processBefore = currentProcess()
}

// collectProcess records the cell's changes to the process.
func collectProcess() error {
	now, names, isChanged := currentProcess(), maps.Clone(processBefore.Env), false
	maps.Copy(names, now.Env)
	for name := range names {
		if now.Env[name] != processBefore.Env[name] {
			process.Env[name], isChanged = now.Env[name], true
		}
	}
	if now.Dir != processBefore.Dir && now.Dir != "" {
		process.Dir, isChanged = now.Dir, true
	}
	if *now.LogPrefix != *processBefore.LogPrefix {
		process.LogPrefix, isChanged = now.LogPrefix, true
	}
	if *now.LogFlags != *processBefore.LogFlags {
		process.LogFlags, isChanged = now.LogFlags, true
	}
	if !isChanged {
		return nil
	}
	return process.Write(folder)
}
