#!/usr/bin/env bash
# Says which tools are missing and how to get them. With --install it gets them: Debian's packages, which takes root.
# usage: scripts/needs.sh [--install] TOOL...
#   TOOL: make, node, npm, gcc (with the C library's headers), simpy, matplotlib,
#         pandas (and scipy, jinja2, tabulate), chromium (with the typeface of the figures), firefox,
#         jupyter (a server, and nbconvert), jupyterlab, buildah, mmdebstrap, dpkg-deb, help2man, zip, spin,
#         ns3 (the headers of its core), etcd, redis-server, postgres, flake8, mypy,
#         redis-py (with its types), etcdctl, poppler (pdffonts, pdftotext and pdftoppm),
#         jupyter-clients (jupyter console, papermill, jupyter_kernel_test and OpenSSH), qemu (for arm64 programs),
#         voila (with jupyterlab_widgets and ipywidgets),
#         peers (the latest pandas, polars, matplotlib, SimPy and ipykernel, for the comparisons of speed)
set -euo pipefail
own=$(cd "${BASH_SOURCE[0]%/*}/.." && pwd)/out/_jupyterlab # Debian 12 has no JupyterLab, so the tests get their own
clients=${own%/*}/_clients                                # nor papermill
voila=${own%/*}/_voila                                    # apart, so that JupyterLab is tested without widgets
peers=${own%/*}/_peers                                    # Debian's are years old

has() {
  case $1 in
    simpy) /usr/bin/python3 -c 'import simpy' 2>/dev/null ;;
    pandas) /usr/bin/python3 -c 'import pandas, scipy.stats, jinja2, tabulate' 2>/dev/null ;;
    matplotlib) /usr/bin/python3 -c 'import matplotlib.backends.backend_agg' 2>/dev/null ;;
    redis-py) /usr/bin/python3 -c 'import redis; __import__("redis-stubs")' 2>/dev/null ;;
    chromium) command -v chromium >/dev/null && [[ -n $(find /usr/share/fonts -name 'LiberationSans-Regular*' 2>/dev/null) ]] ;;
    jupyter) command -v jupyter >/dev/null && jupyter nbconvert --version >/dev/null 2>&1 &&
      { command -v jupyter-notebook || command -v jupyter-lab; } >/dev/null ;;
    jupyterlab) command -v jupyter-lab >/dev/null || [[ -x $own/bin/jupyter-lab ]] ;;
    jupyter-clients) [[ -x $clients/bin/papermill && -x $clients/bin/sshd ]] ;;
    voila) [[ -x $voila/bin/voila ]] ;;
    peers) "$peers/bin/python" -c 'import ipykernel, matplotlib, pandas, polars, simpy' 2>/dev/null ;;
    postgres) compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || command -v postgres >/dev/null ;;
    node) node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null ;;
    poppler) command -v pdffonts >/dev/null ;;
    qemu) command -v qemu-aarch64 >/dev/null ;;
    firefox) command -v firefox-esr >/dev/null ;;
    ns3) command -v g++ >/dev/null && [[ -n $(find /usr/include/ns3* -name core-module.h 2>/dev/null) ]] ;;
    gcc) echo '#include <stdlib.h>' | gcc -E - >/dev/null 2>&1 ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

packages_of() {
  case $1 in
    make) echo make ;;
    gcc) echo gcc libc6-dev ;;
    buildah | mmdebstrap | help2man | zip | spin | redis-server | flake8 | mypy) echo "$1" ;;
    etcd) echo etcd-server ;;
    etcdctl) echo etcd-client ;;
    redis-py) echo python3-redis python3-typeshed ;;
    postgres) echo postgresql ;;
    ns3) echo libns3-dev g++ ;;
    dpkg-deb) echo dpkg ;;
    jupyter) echo jupyter-notebook jupyter-nbconvert python3-nbclient ;;
    node | npm | jupyterlab | jupyter-clients | voila | peers) ;;
    simpy) echo python3-simpy3 ;;
    matplotlib) echo python3-matplotlib ;;
    pandas) echo python3-pandas python3-scipy python3-jinja2 python3-tabulate ;;
    poppler) echo poppler-utils ;;
    qemu) echo qemu-user ;;
    firefox) echo firefox-esr ;;
    chromium) echo chromium fonts-liberation ;;
    *) echo "needs: unknown tool: $1" >&2; exit 2 ;;
  esac
}

fail() { printf 'needs: %s\n' "$@" >&2; exit 1; }

install=
[[ ${1:-} != --install ]] || { install=yes; shift; }
missing= packages=
for tool in "$@"; do
  debian=$(packages_of "$tool")
  has "$tool" || { missing+=" $tool"; packages+=${debian:+ $debian}; }
done
[[ -n $missing ]] || { echo "needs: $* found"; exit 0; }
[[ ! "$missing " =~ \ (node|npm)\  ]] || fail "install Node.js 26 or later, with npm; Debian's is too old"
[[ -n $install ]] ||
  fail "missing:$missing" "make install-tools TOOLS=\"${missing# }\" gets that${packages:+ (Debian:$packages)}"

echo "needs: installing$missing"
if [[ -n $packages ]]; then
  [[ $(id -u) == 0 ]] && command -v apt-get >/dev/null || fail "on Debian, as root: apt-get install$packages"
  export DEBIAN_FRONTEND=noninteractive
  apt-get update -qq
  # shellcheck disable=SC2086 # a list of words
  apt-get install -y -qq --no-install-recommends $packages >/dev/null
fi

# from_conda TOOL FOLDER PACKAGE...: if the tool is missing, installs conda-forge's packages in the folder.
from_conda() {
  [[ "$missing " == *" $1 "* ]] || return 0
  command -v micromamba >/dev/null || fail "install micromamba, which fetches ${*:3} from conda-forge"
  mkdir -p "${2%/*}"
  micromamba create -q -y -p "$2" -c conda-forge "${@:3}" >/dev/null
}
from_conda jupyterlab "$own" 'jupyterlab=4'
from_conda jupyter-clients "$clients" jupyter_console papermill jupyter_kernel_test pexpect openssh
from_conda voila "$voila" 'voila=0.5' jupyterlab_widgets 'ipywidgets=8'
from_conda peers "$peers" 'pandas>=3' polars 'matplotlib-base>=3.11' 'simpy>=4' 'ipykernel>=7'
exec "$BASH" "$0" "$@"
