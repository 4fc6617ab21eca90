import js from '@eslint/js';
import { defineConfig, includeIgnoreFile } from 'eslint/config';
import globals from 'globals';

export default defineConfig(includeIgnoreFile(`${import.meta.dirname}/.eslintignore`), js.configs.recommended, {
  // The scripts run on old phones, without a build step.
  languageOptions: { ecmaVersion: 2019, sourceType: 'script', globals: globals.browser },
  rules: {
    'no-restricted-syntax': ['error', {
      selector: 'Program > :declaration',
      message: 'The scripts are joined into one scope. Declare this within a function.',
    }],
    'no-unused-vars': ['error', { caughtErrors: 'none' }],
    'no-var': 'error',
    'prefer-arrow-callback': 'error',
    'prefer-const': 'error',
  },
});
