#!/usr/bin/env bash
# Makes a folder of pages that any web server can host: pages to play with, all lessons, the report, the notebooks as they are stored, the figures.
# usage: scripts/site.sh      the folder is out/site
set -euo pipefail
cd "$(dirname "$0")/.."
site=out/site
rm -rf "$site"
mkdir -p "$site/play" "$site/notebooks" "$site/figures"
go build -o out/site-fence ./cmd/fence
fence=$PWD/out/site-fence

# link PAGE TEXT: a line of the list of contents.
link() { printf '<li><a href="%s">%s</a>\n' "$1" "$(sed 's/&/\&amp;/g; s/</\&lt;/g' <<<"$2")"; }

"$fence" player -o "$site/race.html"
"$fence" report --quiet -o "$site/report" >/dev/null

# Formulas are set by the MathJax that comes with Debian's Jupyter; where there is none, they stand as TeX.
math= mathjax=/usr/share/javascript/mathjax
if [[ -d $mathjax ]]; then
  math="../mathjax/MathJax.js?config=TeX-AMS_CHTML-full,Safe"
  for part in MathJax.js config/TeX-AMS_CHTML-full.js config/Safe.js extensions jax/output/CommonHTML fonts/HTML-CSS/TeX/woff; do
    mkdir -p "$(dirname "$site/mathjax/$part")"
    cp -rL "$mathjax/$part" "$site/mathjax/$part"
  done
fi
jupyter nbconvert --log-level=ERROR --to html --embed-images --HTMLExporter.mathjax_url="$math" --HTMLExporter.require_js_url= \
  --output-dir="$site/notebooks" notebooks/*.ipynb
sed -i -E 's/(href="[^":\/]*)\.ipynb/\1.html/g' "$site"/notebooks/*.html
cp docs/figures/* "$site/figures/"

# head_of TITLE: the beginning of a page.
head_of() {
  cat <<HEAD
<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<title>$1</title><style>:root{color-scheme:light dark}body{max-width:46em;margin:auto;padding:1em;font:16px/1.5 system-ui,sans-serif}
img{width:100%}</style><h1>$1</h1>
HEAD
}

cp -r data/lessons "$site/lessons"
{
  head_of "Every algorithm, step by step"
  echo '<p>A picture leads to a page that steps through it. Change a file, and <code>fence explain FILE</code> solves it.</p><p>'
  for family in $(ls data/lessons); do echo "<a href=\"#$family\">$family</a>"; done
  for family in $(ls data/lessons); do
    echo "<h2 id=\"$family\">$family</h2>"
    for name in $("$fence" run --list "$family" -f csv | sed -n "s|^\($family/[^,]*\),.*|\1|p"); do
      "$fence" explain "$name" -o "$site/lessons/$name.html"
      "$fence" explain "$name" -f svg >"$site/lessons/$name.svg"
      echo "<h3>$name (<a href=\"$name.yaml\">file</a>)</h3>"
      echo "<a href=\"$name.html\"><img loading=\"lazy\" src=\"$name.svg\" alt=\"The steps of $name\"></a>"
    done
  done
  echo '</html>'
} >"$site/lessons/index.html"

{
  head_of Fence
  echo '<p>Time, ordering and coordination in distributed systems.</p><ul>'
  link lessons/ "Every algorithm, step by step: a gallery of lessons"
  link race.html "A lock that expires, and what it does to the data: play it"
  link report/ "The essay's experiment: tables and figures"
  echo '</ul><h2>Messages, event by event</h2><ul>'
  "$fence" run --list -f json | python3 -c 'import json, sys
for row in json.load(sys.stdin): print(row["name"], row["title"], sep="\t")' | while IFS=$'\t' read -r name title; do
    subject=$name
    if algorithm=$("$fence" run --list "$name" -f csv 2>/dev/null | sed -n '2s/,.*//p') && [[ -n $algorithm ]]; then subject=$algorithm; fi
    "$fence" player "$subject" -o "$site/play/$name.html"
    link "play/$name.html" "$title"
  done
  echo '</ul><h2>Notebooks</h2><ul>'
  for page in "$site"/notebooks/*.html; do
    link "notebooks/${page##*/}" "$(basename "$page" .html)"
  done
  echo '</ul><h2>Figures</h2><ul>'
  for figure in "$site"/figures/*.svg; do
    link "figures/${figure##*/}" "$(head -n 1 "$figure.txt")"
  done
  echo '</ul></html>'
} >"$site/index.html"
echo "site: $site: $(find "$site" -name '*.html' | wc -l) pages, $(du -sh "$site" | cut -f1)"
