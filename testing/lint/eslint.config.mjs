import { createRequire } from 'node:module';

// scripts/lint-scripts installs the packages outside the sources.
const require = createRequire(`${process.env.PACKAGES}/node_modules/`);
const { browser, node } = require('globals');

export default [
  require('@eslint/js').configs.recommended,
  { rules: { eqeqeq: ['error', 'smart'], 'no-var': 'error', 'prefer-const': 'error' } },
  // Tests have functions that run in the browser, too.
  { languageOptions: { globals: browser } },
  { ignores: ['crates/gateway/page/**'], languageOptions: { globals: node } },
];
