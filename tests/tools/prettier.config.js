// run.sh copies this file beside the installed plugin.
import { fileURLToPath } from 'node:url';

export default {
  printWidth: 120,
  singleQuote: true,
  plugins: [fileURLToPath(new URL('node_modules/prettier-plugin-svelte/plugin.js', import.meta.url))],
};
