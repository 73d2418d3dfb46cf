package audit

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// Whatever can be read can be audited: a report that holds together, or an error, and the same one every time.
func FuzzLease(f *testing.F) {
	for _, file := range reportFiles(f) {
		text, err := os.ReadFile(file)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	for _, h := range histories {
		f.Add([]byte(h.log))
	}
	f.Add(engineText(f))
	f.Fuzz(func(t *testing.T, text []byte) {
		log, err := trace.Read(bytes.NewReader(text))
		if err != nil {
			return
		}
		r, err := Lease(log)
		if err != nil {
			return
		}
		for _, c := range r.Counters {
			if c.Value < 0 {
				t.Errorf("%s: got %d, want none below 0", c.Name, c.Value)
			}
		}
		for _, x := range r.Findings {
			for _, e := range x.Events {
				if e < 0 || e >= len(log.Events) {
					t.Errorf("%s: event %d is not in a log of %d", x.Sentence, e, len(log.Events))
				}
			}
		}
		again, err := Lease(log)
		if err != nil || len(again.Findings) != len(r.Findings) || nonzero(again) != nonzero(r) {
			t.Errorf("a second audit: got %s (%v), want %s", nonzero(again), err, nonzero(r))
		}
	})
}

// The same holds for the audit of every family, whatever family the log is of.
func FuzzOf(f *testing.F) {
	for _, file := range append(reportFiles(f), ownFiles(f)...) {
		text, err := os.ReadFile(file)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	f.Add([]byte("0 | A | send | msg=m vc=[18446744073709551615,1]\n0 | B | deliver | msg=m deps=m,n,n\n0 | n | create | msg=n vc=A:1"))
	f.Add([]byte("0 | A | stamp | hlc=-9223372036854775808 wall=9223372036854775807\n0 | A | bound | ms=0\n0 | A | clock | offset=-1"))
	f.Add([]byte("0 | A | put | val=a ctx=a,b:99\n0 | A | order | msg=a num=-1.5,2\n0 | A | acked | ts=-0"))
	f.Fuzz(func(t *testing.T, text []byte) {
		log, err := trace.Read(bytes.NewReader(text))
		if err != nil {
			return
		}
		for _, family := range families[:ownFamilies] {
			log.Header.Family = family.Name
			r, err := Of(log)
			if err != nil {
				if !strings.HasPrefix(err.Error(), "audit: "+family.Name+": ") {
					t.Errorf("%s: the error does not name the audit: %v", family.Name, err)
				}
				continue
			}
			if family.Name != "lease" {
				checkTold(t, log, r)
			}
			again, err := Of(log)
			if err != nil || fmt.Sprint(again) != fmt.Sprint(r) {
				t.Errorf("%s: a second audit: got %v (%v), want %v", family.Name, again, err, r)
			}
		}
	})
}

func engineText(f *testing.F) []byte {
	p := lease.Default()
	p.Horizon /= 4
	log, err := lease.Log(lease.Draw(&p, 7), lease.CheckFencing)
	if err != nil {
		f.Fatal(err)
	}
	var b bytes.Buffer
	if err := trace.Write(&b, log); err != nil {
		f.Fatal(err)
	}
	return b.Bytes()
}
