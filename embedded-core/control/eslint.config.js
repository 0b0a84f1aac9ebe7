// Patterns are relative to the repository root, where "npm run lint" runs ESLint.
import js from '@eslint/js';
import globals from 'globals';

const markupProperties = ['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map(property => ({
  property,
  message: 'Keys, values and client names must stay text. Create elements and set textContent.',
}));

export default [
  {ignores: ['**/target/']},
  js.configs.recommended,
  {
    rules: {
      'eqeqeq': ['error', 'always', {null: 'ignore'}],
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  {
    files: ['**/src/main/resources/**'],
    languageOptions: {globals: globals.browser},
    rules: {'no-restricted-properties': ['error', ...markupProperties]},
  },
  // Tests run in Node.js and pass functions to the browser.
  {files: ['**/src/test/js/**'], languageOptions: {globals: {...globals.node, ...globals.browser}}},
  {files: ['samples/node/**'], languageOptions: {globals: globals.node}},
];
