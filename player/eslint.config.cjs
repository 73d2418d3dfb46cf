// The rules for our JavaScript; scripts/page.sh and `make live` run them.
module.exports = [
  require("@eslint/js").configs.recommended,
  { languageOptions: { sourceType: "script", globals: require("globals").browser } },
  { files: ["**/*.mjs"], languageOptions: { sourceType: "module" } },
];
