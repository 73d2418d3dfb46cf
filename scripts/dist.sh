#!/usr/bin/env bash
# Builds a release: an archive for each system, Debian packages, and their checksums. The same commit and the same Go give
# the same bytes.
# usage: scripts/dist.sh [SYSTEM/ARCHITECTURE...]      such as linux/amd64; all six by default
# OUT is the folder that it replaces, out/dist by default. A tree without git needs VERSION, SOURCE_DATE_EPOCH and
# MAINTAINER, which is the "name <address>" in the Debian packages, by default that of the last commit's author.
set -euo pipefail
cd "$(dirname "$0")/.."
scripts/needs.sh dpkg-deb help2man zip
out=${OUT:-$PWD/out/dist}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022
export LC_ALL=C TZ=UTC CGO_ENABLED=0 GOFLAGS=-buildvcs=false
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct)}
maintainer=${MAINTAINER:-$(git log -1 --format='%aN <%aE>')}
if [[ ! $maintainer =~ ^[^\<\>]+\ \<[^\<\>@\ ]+@[^\<\>@\ ]+\>$ ]]; then
  echo "dist: MAINTAINER = \"$maintainer\": must be a name and then an address in angle brackets" >&2
  exit 2
fi
rm -rf "$out"
mkdir -p "$out"

# build FOLDER MODULE PROGRAM: for GOOS and GOARCH. The tests use the same flags, so that they compile only once.
build() { go build -C "$2" -trimpath -gcflags=all=-dwarf=false -ldflags='-s -w' -o "$1/" "./cmd/$3"; }
build "$work" . fence

# The program knows its version. A commit without a tag of that version adds its date and its name.
version=${VERSION:-$("$work/fence" version | sed 's/^fence //; s/,.*//')}
if [[ -z ${VERSION:-} && $(git describe --tags --always --dirty) != "v$version" ]]; then
  version+=+$(git log -1 --format=%cd --date=format-local:%Y%m%d).$(git describe --always --abbrev=9 --exclude='*' --dirty=.dirty)
fi

# What is the same for all systems, laid out as below /usr.
share=$work/share
mkdir -p "$share"/{bash-completion/completions,zsh/site-functions,fish/vendor_completions.d,man/man1,doc/fence}
"$work/fence" completion bash >"$share/bash-completion/completions/fence"
"$work/fence" completion zsh >"$share/zsh/site-functions/_fence"
"$work/fence" completion fish >"$share/fish/vendor_completions.d/fence.fish"
scripts/man.sh "$work/fence" "$share/man/man1"
cp --no-preserve=mode LICENSE CHANGELOG.md "$share/doc/fence/"
cp -r --no-preserve=mode docs "$share/doc/fence/" # messages and help texts name its pages
cp --parents --no-preserve=mode data/*.md data/*/README.md "$share/doc/fence/" # the manual links to them

# modules MODULE PROGRAM: the path and the folder of each module of others that is in a program.
modules() {
  go list -C "$1" -deps -f '{{with .Module}}{{if not (or .Main .Replace)}}{{.Path}} {{.Dir}}{{end}}{{end}}' "./cmd/$2"
}

# licences: those of Go and of every module in the programs; whoever passes a program on must pass them on too.
licences() {
  local module folder
  { echo "Go $(go env GOROOT)"; modules . fence; [[ $GOOS != linux ]] || modules live fence-live; } |
    sort -u | while read -r module folder; do
      find "$folder" -maxdepth 2 \( -name 'LICEN[CS]E*' -o -name NOTICE -o -name ftl.txt \) -type f | sort | while read -r file; do
        printf '\n==== %s: %s\n\n' "$module" "${file##*/}"
        if iconv -f UTF-8 -t UTF-8 "$file" &>/dev/null; then cat "$file"; else iconv -f LATIN1 -t UTF-8 "$file"; fi
      done
    done
}

# debian FOLDER: a package of what is in the folder of an archive.
debian() {
  local root=$work/debian
  local doc=$root/usr/share/doc/fence
  mkdir -p "$root/DEBIAN"
  cp -r "$1" "$root/usr"
  gzip -9n "$root"/usr/share/man/man1/*
  mv "$root/usr/share/zsh/site-functions" "$root/usr/share/zsh/vendor-completions"
  mv "$doc/LICENSE" "$doc/copyright"
  printf '\nThe licences of the Go modules in the programs are in THIRD-PARTY-LICENSES.\n' >>"$doc/copyright"
  # Debian Policy 12.7: release notes are NEWS.gz, and changelog.gz has the format of section 4.4.
  gzip -9n <CHANGELOG.md >"$doc/NEWS.gz"
  gzip -9n >"$doc/changelog.gz" <<EOF
fence ($version) unstable; urgency=medium

  * See NEWS.gz for the changes in this version.

 -- $maintainer  $(date -R -d "@$SOURCE_DATE_EPOCH")
EOF
  mkdir -p "$root/usr/share/lintian/overrides"
  printf '# Go programs without cgo need no libraries.\nfence: statically-linked-binary\n' \
    >"$root/usr/share/lintian/overrides/fence"
  (cd "$root" && find usr -type f | sort | xargs -d '\n' md5sum) >"$root/DEBIAN/md5sums"
  cat >"$root/DEBIAN/control" <<EOF
Package: fence
Version: $version
Architecture: $GOARCH
Maintainer: $maintainer
Installed-Size: $(du -sk --apparent-size "$root/usr" | cut -f1)
Section: science
Priority: optional
Description: workbench for time, ordering and coordination
 Fence simulates, replays and imports executions of distributed systems, judges
 their event logs, and draws them. Its first subject is what an expired lock
 does to data. fence-live tests lock clients on real servers.
EOF
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$root" "$out/fence_${version}_$GOARCH.deb" >/dev/null
  rm -r "$root"
}

[[ $# != 0 ]] || set -- {linux,darwin,windows}/{amd64,arm64}
for platform in "$@"; do
  export GOOS=${platform%/*} GOARCH=${platform#*/}
  name=fence-$version-${GOOS/darwin/macos}-$GOARCH
  echo "dist: $name"
  folder=$work/$name
  mkdir "$folder"
  build "$folder/bin" . fence
  [[ $GOOS != linux ]] || build "$folder/bin" live fence-live
  cp -r "$share" "$folder/share"
  licences >"$folder/share/doc/fence/THIRD-PARTY-LICENSES"
  [[ $GOOS != linux ]] || debian "$folder"
  find "$folder" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
  # Files alone: an entry for a folder would change the rights of the one that is there, such as /usr/local/share.
  (cd "$work" && find "$name" -type f | sort) >"$work/files"
  if [[ $GOOS == windows ]]; then
    (cd "$work" && zip -qX "$out/$name.zip" -@ <files)
  else
    tar -C "$work" -T "$work/files" --owner=0 --group=0 --numeric-owner -c | gzip -n >"$out/$name.tar.gz"
  fi
done
cd "$out"
sha256sum -- * >"$work/sums"
mv "$work/sums" SHA256SUMS
echo "dist: $out: $(wc -l <SHA256SUMS) files and SHA256SUMS"
