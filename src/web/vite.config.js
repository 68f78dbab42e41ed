// SPDX-License-Identifier: Apache-2.0
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { fileURLToPath } from 'node:url';

// The generated descriptors are in base64, which hides their repeated names from compression.
const plainDescriptors = {
  name: 'plain-descriptors',
  transform: {
    filter: { id: /_pb\.[jt]s$/ },
    handler: (code) =>
      code.replace(/fileDesc\("([^"]+)"/, (_, base64) => `fileDesc(btoa(${JSON.stringify(atob(base64))})`),
  },
};

export default {
  plugins: [svelte({ configFile: false, compilerOptions: { runes: true, discloseVersion: false } }), plainDescriptors],
  resolve: { alias: { $proto: fileURLToPath(new URL('../gen/watchfire/v1', import.meta.url)) } },
  build: {
    outDir: '../dist',
    emptyOutDir: true,
    assetsInlineLimit: 0, // the policy for content allows no data: URLs
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rolldownOptions: { output: { codeSplitting: { groups: [{ name: 'console', tags: ['$initial'] }] } } },
  },
};
