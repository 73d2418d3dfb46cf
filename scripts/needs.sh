#!/usr/bin/env bash
# Sees to it that tools are there: installs Debian's package when run as root, otherwise says what is missing.
# usage: scripts/needs.sh TOOL...      TOOL: make, node, npm, gcc (with the C library's headers), simpy, matplotlib,
#         pandas (and scipy, jinja2, tabulate), chromium (with the typeface of the figures), firefox,
#         jupyter (a server, and nbconvert), jupyterlab, buildah, mmdebstrap, dpkg-deb, help2man, zip, spin,
#         ns3 (the headers of its core), etcd, redis-server, postgres, flake8, mypy
set -euo pipefail

has() {
  case $1 in
    simpy) /usr/bin/python3 -c 'import simpy' 2>/dev/null ;;
    pandas) /usr/bin/python3 -c 'import pandas, scipy.stats, jinja2, tabulate' 2>/dev/null ;;
    matplotlib) /usr/bin/python3 -c 'import matplotlib.backends.backend_agg' 2>/dev/null ;;
    chromium) command -v chromium >/dev/null && [[ -n $(find /usr/share/fonts -name 'LiberationSans-Regular*' 2>/dev/null) ]] ;;
    jupyter) command -v jupyter >/dev/null && jupyter nbconvert --version >/dev/null 2>&1 &&
      { command -v jupyter-notebook || command -v jupyter-lab; } >/dev/null ;;
    postgres) compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || command -v postgres >/dev/null ;;
    firefox) command -v firefox-esr >/dev/null ;;
    ns3) command -v g++ >/dev/null && [[ -n $(find /usr/include/ns3* -name core-module.h 2>/dev/null) ]] ;;
    gcc) echo '#include <stdlib.h>' | gcc -E - >/dev/null 2>&1 ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

packages_of() {
  case $1 in
    make) echo make ;;
    node) echo nodejs ;;
    npm) echo nodejs npm ;;
    gcc) echo gcc libc6-dev ;;
    buildah | mmdebstrap | help2man | zip | spin | redis-server | flake8 | mypy) echo "$1" ;;
    etcd) echo etcd-server ;;
    postgres) echo postgresql ;;
    ns3) echo libns3-dev g++ ;;
    dpkg-deb) echo dpkg ;;
    jupyter) echo jupyter-notebook jupyter-nbconvert python3-nbclient ;;
    simpy) echo python3-simpy3 ;;
    matplotlib) echo python3-matplotlib ;;
    pandas) echo python3-pandas python3-scipy python3-jinja2 python3-tabulate ;;
    firefox) echo firefox-esr ;;
    chromium) echo chromium fonts-liberation ;;
    *) echo "needs: unknown tool: $1" >&2; exit 2 ;;
  esac
}

# Debian 12 has no JupyterLab, so the tests get one of their own.
jupyterlab() {
  local own=${BASH_SOURCE[0]%/*}/../out/_jupyterlab
  if command -v jupyter-lab >/dev/null || [[ -x $own/bin/jupyter-lab ]]; then return; fi
  command -v micromamba >/dev/null || { echo "needs: missing; install JupyterLab 4, or micromamba, which fetches it" >&2; exit 1; }
  echo "needs: installing JupyterLab in out/_jupyterlab"
  mkdir -p "${own%/*}"
  micromamba create -q -y -p "$(cd "${own%/*}" && pwd)/_jupyterlab" -c conda-forge 'jupyterlab=4' >/dev/null
}

packages=()
for tool in "$@"; do
  [[ $tool != jupyterlab ]] || { jupyterlab; continue; }
  debian=$(packages_of "$tool")
  # shellcheck disable=SC2206 # one tool may need several packages
  has "$tool" || packages+=($debian)
done
if ((${#packages[@]} == 0)); then
  echo "needs: $* found"
  exit 0
fi
if [[ $(id -u) != 0 ]] || ! command -v apt-get >/dev/null; then
  echo "needs: missing; on Debian: apt-get install ${packages[*]}" >&2
  exit 1
fi
echo "needs: installing ${packages[*]}"
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null
for tool in "$@"; do
  has "$tool" || { echo "needs: $tool is still missing after installing ${packages[*]}" >&2; exit 1; }
done
