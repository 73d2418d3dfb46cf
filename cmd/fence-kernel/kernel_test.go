//go:build unix

package main

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-zeromq/zmq4"

	"fence/internal/notebook/cellserver"
)

func TestCellsAreCompleted(t *testing.T) {
	packages := []string{module + "/fencekit/nb", module + "/fencekit/clock", module + "/plots",
		module + "/fencekit/trace"}
	for name, c := range map[string]struct {
		code string
		adds bool
	}{
		"ours":               {"func main() { nb.Say(\"\") }", true},
		"imported":           {"import \"" + module + "/fencekit/nb\"\nfunc main() { nb.Say(\"\") }", false},
		"imported, unused":   {"import \"" + module + "/fencekit/nb\"\nfunc main() {}", false},
		"another's name":     {"import \"example.org/clock/v2\"\nfunc main() { clock.New() }", false},
		"our trace":          {"var l *trace.Log", true},
		"runtime/trace":      {"func main() { trace.Log(ctx, a, b) }", false},
		"in a text":          {"func main() { println(\" nb.Say\") }", false},
		"cannot be parsed":   {"func main() { nb.Say(", false},
		"nothing of Fence's": {"func main() { fmt.Println() }", false},
	} {
		code := "package main\n" + c.code
		got := complete(code, packages)
		first, rest, _ := strings.Cut(got, "\n")
		if strings.Contains(first, `import "`) != c.adds || !strings.HasPrefix(rest, c.code) {
			t.Errorf("%s: got\n%s", name, got)
		}
	}
}

func TestOnlyACrashIsTold(t *testing.T) {
	failed := errors.New("exit status 2")
	if err := crash(failed, "Signal terminated triggers kernel stop.\npanic: close of closed channel"); err != nil {
		t.Error(err)
	}
	if err := crash(failed, "Failed to initialize go.work"); err == nil || !strings.Contains(err.Error(), "go.work") {
		t.Errorf("got %v", err)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// cell stands for a program that stays. It answers a step with itself, but the step "slow" only after an interrupt.
func cell(socket string) (name string, ended, drawing chan bool) {
	conn := must(net.Dial("unix", socket))
	orders, ended, drawing := json.NewDecoder(conn), make(chan bool), make(chan bool)
	var welcome cellserver.Order
	must(0, orders.Decode(&welcome))
	go func() {
		defer close(ended)
		slow := false
		for o := (cellserver.Order{}); orders.Decode(&o) == nil; o = (cellserver.Order{}) {
			switch {
			case string(o.Step) == `"slow"`:
				slow = true
				close(drawing)
			case !o.Stop || slow:
				slow = false
				_ = json.NewEncoder(conn).Encode(string(o.Step))
			}
		}
	}()
	return welcome.Name, ended, drawing
}

func listening(t *testing.T) (dir, socket string, cells *programs) {
	dir = must(privateFolder())
	t.Cleanup(func() { os.RemoveAll(dir) })
	socket = filepath.Join(dir, "controls")
	return dir, socket, must(listenForPrograms(socket))
}

func TestTheProgramUsedLongestAgoEnds(t *testing.T) {
	_, socket, cells := listening(t)
	first, _, _ := cell(socket)
	second, ended, _ := cell(socket)
	for range mostPrograms - 1 {
		cells.answer(request{Program: first})
		cell(socket)
	}
	<-ended
	if !cells.answer(request{Program: first}).Alive || cells.answer(request{Program: second}).Alive {
		t.Error("want the first program, which is in use, and not the second")
	}
}

func TestAnInterruptReachesADrawing(t *testing.T) {
	_, socket, cells := listening(t)
	name, ended, drawing := cell(socket)
	go func() {
		<-drawing
		cells.interrupt()
	}()
	if r := cells.answer(request{Program: name, Step: []byte(`"slow"`)}); !r.Alive {
		t.Errorf("got %+v", r)
	}
	cells.answer(request{Program: name, End: true})
	<-ended
}

// The test is Jupyter before the relay, and GoNB behind it.
func TestTheRelay(t *testing.T) {
	dir, socket, cells := listening(t)
	outer := connection{Transport: "ipc", IP: filepath.Join(dir, "k"), Shell: 1, Stdin: 2, Control: 3, IOPub: 4, Heartbeat: 5, Key: "secret"}
	outerFile, innerFile := filepath.Join(dir, "outer"), filepath.Join(dir, "inner")
	must(0, os.WriteFile(outerFile, must(json.Marshal(outer)), 0o600))
	q := &queue{files: cellFiles(dir), programs: cells, library: &library{files: cellFiles(dir)}}
	must(0, startRelay(outerFile, innerFile, q, func() {}, func() {}))
	var inner connection
	must(0, json.Unmarshal(must(os.ReadFile(innerFile)), &inner))
	behind := func(port int) zmq4.Socket {
		s := zmq4.NewRouter(context.Background())
		must(0, s.Listen(inner.address(port)))
		return s
	}
	before := func(port int) zmq4.Socket {
		s := zmq4.NewDealer(context.Background(), zmq4.WithID(zmq4.SocketIdentity("page")))
		must(0, s.Dial(outer.address(port)))
		return s
	}
	gonb, gonbInput, page, pageInput := behind(inner.Shell), behind(inner.Stdin), before(outer.Shell), before(outer.Stdin)
	receives := func(s zmq4.Socket, want string) [][]byte {
		t.Helper()
		frames := must(s.Recv()).Frames
		if got := string(frames[len(frames)-1]); !strings.Contains(got, want) {
			t.Fatalf("got %s, want %s", got, want)
		}
		return frames
	}
	heartbeat := zmq4.NewReq(context.Background())
	must(0, heartbeat.Dial(outer.address(outer.Heartbeat)))
	must(0, heartbeat.Send(zmq4.NewMsgString("ping")))
	receives(heartbeat, "ping")

	asked := inner.read(must(gonb.Recv()).Frames)
	must(0, gonb.Send(inner.reply(asked, map[string]string{"implementation": "gonb"})))
	gonbOutput := zmq4.NewPub(context.Background())
	must(0, gonbOutput.Listen(inner.address(inner.IOPub)))
	for !strings.Contains(string(inner.read(must(gonb.Recv()).Frames).content), "%noautoget") {
		must(0, gonbOutput.Send(inner.message(nil, "status", []byte("{}"), "idle"))) // the relay waits for some output
	}

	name, _, _ := cell(socket)
	stranger := connection{Key: "guess"}
	must(0, page.Send(stranger.message(nil, "fence_request", []byte("{}"), request{Program: name, End: true})))
	must(0, page.Send(zmq4.NewMsgString("nonsense")))
	must(0, page.Send(outer.message(nil, "fence_request", []byte("{}"), request{Program: name, Step: []byte("17")})))
	receives(page, `{"alive":true,"html":"17"}`)

	must(0, page.Send(outer.message(nil, "execute_request", []byte("{}"), map[string]string{"code": "%a cell"})))
	cell := inner.read(receives(gonb, "a cell"))
	must(0, pageInput.Send(outer.message(nil, "input_reply", []byte("{}"), "connected")))
	receives(gonbInput, "connected")
	must(0, gonbInput.Send(inner.message(cell.route, "input_request", []byte("{}"), "your name?")))
	receives(pageInput, "your name?")
	must(0, gonb.Send(inner.message(cell.route, "execute_reply", cell.header, "done")))
	must(0, gonbOutput.Send(inner.message(nil, "status", cell.header, map[string]string{"execution_state": "idle"})))
	receives(page, `"status":"ok"`)
}
