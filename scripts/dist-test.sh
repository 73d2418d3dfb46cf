#!/usr/bin/env bash
# Installs the archive, the Debian package and the renamed module, writes a program that imports the checkout, each as
# the manual says, and tries them in empty folders. Two builds must give the same bytes.
# usage: scripts/dist-test.sh
set -Eeuo pipefail
trap 'echo "dist-test: line $LINENO: failed: $BASH_COMMAND" >&2' ERR
cd "$(dirname "$0")/.."
unset MAKEFLAGS # the page's make is no part of the one that runs this
scripts/needs.sh jupyter
here=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
arch=$(go env GOHOSTARCH)
old=$(go list -m)
new=git.invalid/fence.git # the ending tells go that this is a git address, so that it asks no server
mkdir "$work"/{local,package,empty}

# The pages' blocks of commands become files, block1 and so on, with the folders of this test.
sed "s,sudo ,,; s,/usr/local,$work/local,; s,/path/to/fence,$here,; s,linux-amd64,linux-$arch,; s,MODULE=.*,MODULE=$new," \
  docs/reference/installing.md docs/contributing/publishing.md |
  awk -v name="$work/block" '/^```/ { on = $0 == "```sh"; n += on; next } on { print >(name n) }'
block() { bash -euo pipefail "$work/block$1"; }

# works PROGRAM: it does its main job in an empty folder.
works() {
  echo "dist-test: $1"
  rm -rf "$work/empty"
  mkdir "$work/empty"
  cd "$work/empty"
  "$work/$1" report --quiet | tail -n 1 | grep -x 'claims: [0-9]* hold, 0 fail'
  "$work/$1" lanes --seed 7 --quiet -o lanes.svg
  "$work/$1" player --trials 50 --quiet -o race.html
  test -s fence-report/index.html && test -s lanes.svg && test -s race.html
}

# live FOLDER: fence-live is installed there, judges a history, and comes with the licences of its modules.
live() {
  echo "dist-test: $1/bin/fence-live"
  "$work/$1/bin/fence-live" linear "$here/live/cmd/fence-live/testdata/released/quorum.edn" >/dev/null
  grep -q '^==== github.com/lib/pq: ' "$work/$1/share/doc/fence/THIRD-PARTY-LICENSES"
}

# notebook PROGRAM: it sets up its kernel without a checkout, and an example that reads data runs on that.
notebook() (
  export GOCACHE=${GOCACHE:-$(go env GOCACHE)}
  export XDG_CACHE_HOME=$work/cache JUPYTER_DATA_DIR=$work/jupyter
  mkdir -p "$work/study of $1"
  cd "$work/study of $1"
  "$work/$1" lab --setup-only
  "$work/$1" lab --install-kernel
  jupyter nbconvert --log-level=ERROR --to notebook --execute --output ran examples/05-your-lease.ipynb
  grep -q '"image/png"' examples/ran.ipynb
  if grep -A5 '"stderr"' examples/ran.ipynb; then return 1; fi
)

# A copy of the tree gives the same bytes as the checkout.
export VERSION=0.0.1 SOURCE_DATE_EPOCH=1700000000 MAINTAINER='The Fence Authors <fence@example.org>'
copy=$work/src
export GIT_INDEX_FILE=$work/index
git add -A
git checkout-index -a --prefix="$copy/"
unset GIT_INDEX_FILE
OUT=$work/dist scripts/dist.sh "linux/$arch"
(umask 077 && OUT=$work/again "$copy/scripts/dist.sh" "linux/$arch")
diff "$work/dist/SHA256SUMS" "$work/again/SHA256SUMS"

cd "$work/dist"
block 1
"$work/local/bin/fence" version
grep -q 'fence lanes' "$work/local/share/man/man1/fence-lanes.1"
diff -r "$here/docs" "$work/local/share/doc/fence/docs"
cmp "$here/CHANGELOG.md" "$work/local/share/doc/fence/CHANGELOG.md"
live local
notebook local/bin/fence
block 2
test -z "$(find "$work/local" -type f)"

dpkg-deb -x "$work"/dist/*.deb "$work/package"
test "$(dpkg-deb -f "$work"/dist/*.deb Maintainer)" = "$MAINTAINER"
dpkg-deb -I "$work"/dist/*.deb md5sums | (cd "$work/package" && md5sum --check --quiet)
zgrep -qxF " -- $MAINTAINER  Tue, 14 Nov 2023 22:13:20 +0000" "$work/package/usr/share/doc/fence/changelog.gz"
works package/usr/bin/fence
live package/usr

cd "$work/empty"
block 3 | grep fencing
mv mine "$work/mine"

# The renamed module, from a git repository in a folder; the other modules are those that the checkout was built with.
cd "$copy"
block 4
(cd live && go list -test -deps ./... >/dev/null) # the second module finds itself and the first under their new paths
if grep -rnE "(^|[^[:alnum:]_./~-])$old(/fencekit|/plots|/live| v0| =>)" .; then
  echo "dist-test: make rename left the old path there" >&2
  exit 1
fi
export GIT_CONFIG_GLOBAL=$work/gitconfig GIT_ALLOW_PROTOCOL=file:https
git config --global user.name test
git config --global user.email test@example.net
git config --global "url.file://$copy.insteadOf" "https://${new%.git}"
git init -q -b main && git add -A && git commit -qm release && git tag "v$VERSION"
cd "$work/empty"
# go mod tidy also wants what the tests of other modules import, which the cache may lack.
# With the release's flags the other modules are compiled already, and the kernel reuses what go install compiles.
published() {
  GOPRIVATE=$new GOPROXY="file://$(go env GOMODCACHE)/cache/download,$(go env GOPROXY)" GOSUMDB=off \
    GOMODCACHE=$work/modules GOBIN=$work/go CGO_ENABLED=0 \
    GOFLAGS='-trimpath -gcflags=all=-dwarf=false -modcacherw' "$@"
}
published go install "$new/cmd/fence@latest"
cd "$work/mine"
rm go.work
sed -i "s,\"$old/,\"$new/," main.go
published block 5 | grep fencing
works go/fence
notebook go/fence
echo "dist-test: archive, package, go install, their notebooks and a program of one's own work"
