//go:build browser

package notebooks

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// front is a kind of Jupyter.
type front struct {
	name      string
	program   string
	options   []string
	transport string // to its kernels, if not that of fence lab
	page      string // of a notebook, below the base URL; the arguments are its name and a number
	loaded    string // an expression: the notebook is there, and connected to its kernel
	words     string // what the tests ask of it
}

var classic = front{
	name: "notebook", program: "jupyter-notebook", page: "notebooks/%[1]s.ipynb",
	loaded: `!!(window.Jupyter && Jupyter.notebook && Jupyter.notebook._fully_loaded &&
		Jupyter.notebook.kernel && Jupyter.notebook.kernel.is_connected())`,
	words: `
		N = Jupyter.notebook;
		N.set_autosave_interval(0);
		ready = () => !!N.kernel.info_reply.status;
		area = i => N.get_cell(i).output_area.element[0];
		ran = i => typeof N.get_cell(i).input_prompt_number === "number";
		allRan = () => N.get_cells().every((c, i) => c.cell_type !== "code" || ran(i));
		idle = () => !N.kernel_busy;
		runCells = list => N.execute_cells(list);
		runAll = () => N.execute_all_cells();
		show = async i => N.scroll_to_cell(i);
		save = () => N.save_notebook();
		interrupt = () => N.kernel.interrupt();
		restart = () => new Promise(go => N.kernel.restart(go));
		shutDown = () => new Promise(go => N.session.delete(go, go));
		collapse = (i, on) => on ? N.collapse_output(i) : N.expand_output(i);
		moveDown = i => N.move_cell_down(i);
		remove = i => N.delete_cell(i);
		inBackground = code => N.kernel.execute(code);`,
}

var lab = front{
	name: "lab", program: "jupyter-lab", options: []string{"--expose-app-in-browser"}, page: "lab/workspaces/w%[2]d/tree/%[1]s.ipynb",
	loaded: `window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel?.connectionStatus === "connected" &&
		!document.querySelector("#jupyterlab-splash, .jp-Spinner")`,
	words: `
		W = () => jupyterapp.shell.currentWidget;
		K = () => W().sessionContext.session.kernel;
		cell = i => W().content.widgets[i];
		ready = () => K().status === "idle";
		area = i => cell(i).outputArea.node;
		ran = i => typeof cell(i).model.executionCount === "number";
		allRan = () => W().content.widgets.every((c, i) => c.model.type !== "code" || ran(i));
		idle = () => K().status === "idle";
		runCells = list => list.forEach(i => { W().content.activeCellIndex = i; jupyterapp.commands.execute("notebook:run-cell") });
		runAll = () => jupyterapp.commands.execute("notebook:run-all-cells");
		show = i => W().content.scrollToItem(i, "start");
		save = () => W().context.save();
		saves = 0;
		W().context.saveState.connect((_, state) => { if (state === "completed") saves++ });
		interrupt = () => K().interrupt();
		restart = () => K().restart();
		shutDown = () => W().sessionContext.shutdown();
		collapse = (i, on) => { cell(i).outputHidden = on };
		moveDown = i => W().content.moveCell(i, i + 1);
		remove = i => { W().content.activeCellIndex = i; jupyterapp.commands.execute("notebook:delete-cell") };
		inBackground = code => K().requestExecute({code});`,
}

// controlWords are the same in every Jupyter. The first three are for Interact.
const controlWords = `
	connected = i => !!slider(i) && area(i).textContent.includes("wait until Done");
	press = (i, what) => area(i).querySelector("[data-" + what + "]").click();
	slider = (i, n = 0) => area(i).querySelectorAll("input[type=range][data-fence]")[n];
	said = i => area(i).innerText;
	move = (i, to, n) => { const s = slider(i, n); s.value = to; s.dispatchEvent(new Event("input", {bubbles: true})); };
	pictures = i => [...area(i).querySelectorAll("img")].filter(p => p.offsetParent);
	true`

// path returns the program. make install-tools installs JupyterLab and Voilà where the system has none.
func (f front) path(t *testing.T) string {
	t.Helper()
	path, err := exec.LookPath(f.program)
	if err != nil {
		prefix := "_" + strings.ReplaceAll(f.program, "-", "")
		own, _ := filepath.Abs(filepath.Join(checkout, "out", prefix, "bin", f.program))
		if path, err = exec.LookPath(own); err != nil {
			t.Fatalf("%s is missing; make browser installs it", f.program)
		}
	}
	return path
}
