// SPDX-License-Identifier: Apache-2.0
// Serves the console from its sources, with live reload, in front of a running server. Run it with `build.sh --serve`.
//
// Requests reach the server with the browser's own Host and Origin headers, so the server's checks apply unchanged.
import { existsSync, rmSync } from 'node:fs';
import http from 'node:http';
import { pipeline } from 'node:stream';
import { parseArgs } from 'node:util';
import { createServer } from 'vite';
import production, { compileSvelte } from './vite.config.js';

const folder = process.cwd(); // made by build.sh for this run
process.on('exit', () => rmSync(folder, { recursive: true }));
for (const signal of ['SIGINT', 'SIGHUP']) process.on(signal, () => process.exit());

function fail(message) {
  console.error(`build.sh --serve: ${message}`);
  process.exit(1);
}

function parseOptions() {
  const options = {
    server: { type: 'string', default: 'http://127.0.0.1:8411' },
    port: { type: 'string', default: '5173' },
  };
  try {
    const { server, port } = parseArgs({ options }).values;
    if (!server.startsWith('http://'))
      fail(`--server needs the address of --http-listen, such as ${options.server.default}`);
    if (!/^\d+$/.test(port)) fail(`--port needs a number, not "${port}"`);
    return { server: new URL(server), port: Number(port) };
  } catch (error) {
    return fail(`${error.message}. The options are --server URL and --port NUMBER.`);
  }
}

const { server, port } = parseOptions();
const unreachable = ({ message }) =>
  `cannot reach ${server.origin} (${message}). Start a server with deploy/run.sh, or name one with --server.`;

// The server answers each screen's path with the same page, which has the same ETag. A new build has another.
const consoleTag = () =>
  new Promise((resolve, reject) => {
    http
      .get(server, { headers: { accept: 'text/html' } }, (answer) => resolve(answer.resume().headers.etag))
      .on('error', reject);
  });
const isConsolePage = async ({ headers }) =>
  headers.etag && headers['content-type']?.startsWith('text/html') && headers.etag === (await consoleTag());

// The service worker's source lacks the list of files that the build adds.
const isSource = (path) =>
  /^\/(@|node_modules\/)/.test(path) || (/\.\w+$/.test(path) && path !== '/worker.js' && existsSync(`src${path}`));

function forward(request, response, toVite) {
  if (isSource(request.url.split('?')[0])) return toVite();
  const onError = (error) =>
    response.headersSent ? response.destroy() : response.writeHead(502).end(`${unreachable(error)}\n`);
  const relay = async (answer) => {
    if (await isConsolePage(answer)) {
      answer.resume();
      request.url = '/index.html';
      return toVite();
    }
    response.writeHead(answer.statusCode, answer.headers).flushHeaders();
    pipeline(answer, response, () => {}); // if either side breaks off, the other is closed
  };
  const upstream = http.request(server, { method: request.method, path: request.url, headers: request.headers });
  upstream.on('response', (answer) => relay(answer).catch(onError)).on('error', onError);
  request.pipe(upstream);
}

await consoleTag().catch((error) => fail(unreachable(error)));
const vite = await createServer({
  configFile: false,
  root: `${folder}/src`,
  cacheDir: `${folder}/cache`,
  clearScreen: false,
  plugins: [compileSvelte(), { name: 'forward', configureServer: ({ middlewares }) => void middlewares.use(forward) }],
  resolve: { ...production.resolve, preserveSymlinks: true },
  server: { host: '127.0.0.1', port, strictPort: true, cors: false, fs: { allow: [folder] } },
});
await vite.listen().catch(({ message }) => fail(`${message}. Choose another with --port.`));
console.log(`The console of ${server.origin} is at ${vite.resolvedUrls.local[0]} with live reload. Ctrl-C stops it.`);
