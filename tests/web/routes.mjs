// SPDX-License-Identifier: Apache-2.0
// The screens that src/web/routes registers, so that tests cover new screens automatically.
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { require } from './harness.mjs';

const folder = fileURLToPath(new URL('../../src/web/routes/', import.meta.url));
async function importRoutes(file) {
  const { output } = await require('rolldown').build({
    input: folder + file,
    resolve: { alias: { $proto: fileURLToPath(new URL('../../.build/web/gen/watchfire/v1', import.meta.url)) } },
    plugins: [{ name: 'without-screens', resolveDynamicImport: () => false }],
    write: false,
  });
  return import(`data:text/javascript,${encodeURIComponent(output[0].code)}`);
}
const modules = await Promise.all(fs.readdirSync(folder).map(importRoutes));
const registered = modules.flatMap((module) => module.default).map(({ path }) => path);

// A resource with an edit form also has a form at /new.
export const screenPaths = [...new Set(registered.flatMap((path) => [path, path.replace('*/edit', 'new')]))];

// `names` gives an example for each star: { '/alerts': '1' } turns /alerts/* into /alerts/1.
export const examplePaths = (names) =>
  screenPaths.map((path) =>
    path.replace(/^(.*)\/\*/, (_, list) => {
      if (!names[list]) throw new Error(`no example for ${path}: add one to populate() in setups.mjs`);
      return `${list}/${names[list]}`;
    }),
  );

export const FIRST_LOAD_BYTES = 130_000;

// Opens a screen with an empty cache, and returns the compressed size of its files. `visit` comes from visitor(page).
export async function firstLoad(page, visit, path) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.clearBrowserCache');
  await devtools.detach();
  await visit(path, { reload: true });
  return page.evaluate(() =>
    performance
      .getEntries()
      .filter(({ name, encodedBodySize }) => encodedBodySize && !name.includes('/watchfire.v1.'))
      .reduce((sum, entry) => sum + entry.encodedBodySize, 0),
  );
}
