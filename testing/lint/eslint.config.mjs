import { createRequire } from 'node:module';

// scripts/lint-scripts installs the packages outside the sources.
const require = createRequire(`${process.env.PACKAGES}/node_modules/`);
const { browser, node } = require('globals');

export default [
  require('@eslint/js').configs.recommended,
  { rules: { eqeqeq: ['error', 'smart'], 'no-var': 'error', 'prefer-const': 'error' } },
  {
    files: ['crates/web-app/page/**'],
    rules: {
      'no-restricted-syntax': ['error', {
        selector: String.raw`TemplateElement[value.raw=/\n(\s|\x2F[\x2F*])/]`,
        message: 'The build would drop the indentation, empty lines and comments in this text (crates/web-app/build/minify.rs).',
      }],
    },
  },
  // Tests have functions that run in the browser, too.
  { languageOptions: { globals: browser } },
  { ignores: ['crates/web-app/page/**'], languageOptions: { globals: node } },
];
