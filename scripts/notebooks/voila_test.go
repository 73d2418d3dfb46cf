//go:build browser

package notebooks

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

var voila = front{
	name: "voila", program: "voila", page: "voila/render/%[1]s.ipynb",
	loaded: `!!document.querySelector(".jp-Cell img")`,
	words: `
		ready = () => true;
		area = i => document.querySelectorAll(".jp-CodeCell")[i];
		button = (i, text) => [...area(i).querySelectorAll("button")].find(b => b.innerText === text);`,
}

const voilaCell = `
t := study.Sweep("margin=0s,1s", "lease=3s,4s", "trials=10")
nb.Tweak(func(in nb.Values) []any {
	time.Sleep(in.Duration("time"))
	f := t.Where("lease", in.Text("lease")).Plot("margin", "abort_pct")
	if in.Bool("all leases") {
		f = t.Plot("margin", "abort_pct").Slider("lease")
	}
	return []any{f.Title(fmt.Sprint("At ", in.Duration("time")))}
}, nb.DurationSlider("time", 0, time.Second, 50*time.Millisecond, 0), nb.Selector("lease", "3s", "4s"),
	nb.CheckBox("all leases", false))`

// recordSent makes the page append its messages to the array sent.
const recordSent = `sent = [], send = WebSocket.prototype.send, WebSocket.prototype.send = function (data) {
	sent.push(typeof data === "string" ? data : new TextDecoder().decode(data));
	send.call(this, data);
}`

func TestBrowserVoila(t *testing.T) {
	t.Parallel()
	s := newServer(t, voila, "/")
	s.put(t, "controls", voilaCell, "e := fencekit.New()\ne.Trials = 200\npicker.Margin(e)")
	p := s.open(t, "controls")
	p.do(`slider = i => area(i).querySelector(".noUi-base, input[type=range]")`)
	p.until(`!!slider(0) && !!button(0, "Export PNG") && pictures(0).length === 1`)
	p.photograph("first")
	p.drag(0, 0, 1.1)
	p.until(`pictures(0).length === 1 && pictures(0)[0].alt.includes("At 1s")`)
	p.do(`menu = area(0).querySelector("select"), menu.selectedIndex = 1,
		menu.dispatchEvent(new Event("change", {bubbles: true}))`)
	p.says(0, "time=1s, lease=4s")
	p.do(`button(0, "Export PNG").click()`)
	p.says(0, "Wrote figures/")
	p.photograph("exported")
	if files, _ := filepath.Glob(filepath.Join(s.dir, "figures", "*time-1s-lease-4s*.png")); len(files) != 1 {
		t.Errorf("Export has written %v", files)
	}
	p.do(`area(0).querySelector("input[type=checkbox]").click()`)
	p.until(`!!area(0).querySelector(".swap-controls input")`) // the drawing's own script has run
	p.do(`button(0, "Reset").click()`)
	p.says(0, "time=0s, lease=3s, all leases=false")
	p.until(`menu.selectedIndex === 0 && area(0).querySelector(".widget-readout").innerText === "0.00"`)
	// The client sends a position only after the kernel has acknowledged the previous one. Unlike a hand, a script
	// can click within that round trip.
	p.do("%s", recordSent)
	p.drag(0, 0, 1.1)
	p.until(`sent.some(message => message.includes('"value":1}'))`)
	p.do(`button(0, "Export PNG").click()`)
	p.says(0, "time-1s-lease-3s")

	p.until(`!!slider(1) && !!button(1, "Download PNG")`)
	p.do(`before = area(1).querySelector(".swap-picture").innerHTML`)
	p.drag(1, 0.02, 0.5)
	p.until(`area(1).querySelector(".swap-picture").innerHTML !== before`)
	p.photograph("margin")
}

const voilaCaveatCell = `
nb.Tweak(func(in nb.Values) []any {
	t := study.Sweep("lease=3s,5s", "margin=0s,"+in.Text("m"), "postures=check", "work=1s", "trials=10")
	return []any{t.Plot("margin", "abort_pct").By("lease"), t.Select("abort_pct").Caption("From $1 to $5")}
}, nb.Selector("m", "4s", "2s"), nb.CheckBox("$2 & $3", false))`

func TestBrowserVoilaShowsCaveatsAndPlainText(t *testing.T) {
	t.Parallel()
	const caveat = "not below the lease"
	s := newServer(t, voila, "/")
	s.put(t, "caveats", voilaCaveatCell,
		`study.Sweep("lease=2s,5s", "margin=0s,1s", "trials=10").Plot("margin", "abort_pct").By("lease")`,
		`nb.Interact(func(nb.Values) []any { return []any{"drawn"} }, nb.CheckBox("x", false));`)
	p := s.open(t, "caveats")
	p.says(1, "can overrun")
	p.says(2, "nb.Tweak")
	p.says(0, caveat)
	p.says(0, "From $1 to $5")
	p.until(`[...area(0).querySelectorAll("label")].some(l => l.innerText.includes("$2 & $3"))`)
	p.photograph("caveats")
	p.do(`corner = () => {
		const table = [...area(0).querySelectorAll("table")].find(t => t.offsetWidth > 0).getBoundingClientRect();
		return [table.left, pictures(0)[0].getBoundingClientRect().top + scrollY];
	}, first = corner(), menu = area(0).querySelector("select")`)
	const choose = `menu.selectedIndex = %d, menu.dispatchEvent(new Event("change", {bubbles: true}))`
	for range 2 {
		p.do(choose, 1)
		p.until(`area(0).innerText.includes("m=2s") && !area(0).innerText.includes(%q)`, caveat)
		p.do(choose, 0)
		p.says(0, caveat)
	}
	p.until(`Math.abs(corner()[0] - first[0]) < 20`)
	p.do(`drawn = corner(), button(0, "Export PNG").click()`)
	p.says(0, "Wrote figures/")
	p.photograph("caveats-exported")
	p.until(`corner()[1] === drawn[1] && !document.querySelector("mjx-container")`)
}

func TestBrowserVoilaWithoutWidgets(t *testing.T) {
	t.Parallel()
	plain := voila
	plain.options = []string{"--VoilaConfiguration.extension_denylist=@jupyter-widgets/jupyterlab-manager",
		"--VoilaConfiguration.extension_denylist=@voila-dashboards/widgets-manager8"}
	s := newServer(t, plain, "/")
	s.put(t, "controls", voilaCell)
	p := s.open(t, "controls")
	p.says(0, "in Voilà with jupyterlab_widgets")
	p.says(0, "Shown for time=0s")
	p.until(`pictures(0).length === 1`)
	p.photograph("no-widgets")
}

func TestBrowserVoilaFitsLongLabels(t *testing.T) {
	t.Parallel()
	withoutPicture := voila
	withoutPicture.loaded = `!!document.querySelector(".jp-Cell button")`
	s := newServer(t, withoutPicture, "/")
	s.put(t, "labels", `const long = "the number of processes that start an election "
nb.Tweak(func(nb.Values) []any { return []any{"drawn"} },
	nb.Slider(long+"1", 0, 9, 1, 0), nb.Selector(long+"2", "ricart-agrawala"), nb.CheckBox(long+"3", false))`)
	p := s.open(t, "labels")
	p.until(`!!button(0, "Reset")`)
	p.photograph("long-labels")
	p.until(`[...area(0).querySelectorAll("label")].every(l => l.scrollWidth <= l.clientWidth)`)
	p.until(`[".noUi-base", "select"].every(s => area(0).querySelector(s).clientWidth > 120)`)
}

func TestBrowserShowsANotebookThatWasSavedWithWidgets(t *testing.T) {
	t.Parallel()
	s := newServer(t, lab, "/")
	s.put(t, "saved", voilaCell)
	path := filepath.Join(s.dir, "saved.ipynb")
	kernels, err := filepath.Abs(checkout + "/.jupyter")
	if err != nil {
		t.Fatal(err)
	}
	// Voilà runs its notebooks with this client, which stores the widgets' state.
	run := exec.CommandContext(t.Context(), checkout+"/out/_voila/bin/jupyter-execute", "--inplace", path)
	run.Env = append(os.Environ(), "JUPYTER_PATH="+kernels, "VOILA_PREHEAT=False")
	if said, err := run.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	if saved, err := os.ReadFile(path); !bytes.Contains(saved, []byte("widget-view+json")) {
		t.Fatalf("the notebook has no widget (%v)", err)
	}
	p := s.open(t, "saved")
	p.says(0, "Shown for time=0s, lease=3s")
	p.until(`area(0).querySelectorAll("img").length === 1`)
	p.photograph("saved-with-widgets")
}
