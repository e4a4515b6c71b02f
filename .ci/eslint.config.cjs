// The rules of .ci/lint for JavaScript. This file is CommonJS, because only require() searches NODE_PATH.
const js = require("@eslint/js");
const globals = require("globals");

module.exports = [
  js.configs.recommended,
  { files: ["**/*.js", "**/*.mjs"], languageOptions: { sourceType: "module", globals: globals.browser } },
];
