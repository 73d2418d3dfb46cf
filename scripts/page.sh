#!/usr/bin/env bash
# Checks the scripts of `fence player`, nb.Tweak and the sliders: their types, and eslint's recommended rules.
# usage: scripts/page.sh
set -euo pipefail
cd "$(dirname "$0")/.."
tools=out/_page # Go looks for packages in folders without "_", and one of eslint's parts has Go files
npm install --prefix "$tools" --no-save --no-audit --no-fund --loglevel=error \
  eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0 typescript@7.1.2 >/dev/null
for script in player/player.js player/steps.js fencekit/nb/tweak.js internal/sliderhtml/swap.js; do
  "$tools/node_modules/.bin/tsc" --noEmit --allowJs --checkJs --strict --target es2024 --lib es2024,dom,dom.iterable "$script"
  NODE_PATH="$PWD/$tools/node_modules" "$tools/node_modules/.bin/eslint" --config player/eslint.config.cjs "$script"
done
echo "page: types and rules hold"
