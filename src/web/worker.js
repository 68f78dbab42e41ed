// SPDX-License-Identifier: Apache-2.0
// The service worker. It shows what src/delivery/notify/drivers/web_push.c sends, and starts the console without a network.
// vite.config.js puts FILES before it, the paths of the bundle, and VERSION, their hash.

const PAGE = '/me'; // all screens are one file
const NETWORK_MS = 4000; // a weak signal is as bad as none
const ANSWER_MS = 20_000; // longer than a node takes to find that it has no quorum

// --- the console's files: nothing of the cluster is ever kept ---

// A failure must not keep this version from taking over. The next start of the console tries again.
async function keepFiles() {
  try {
    const cache = await caches.open(VERSION);
    if (!(await cache.match(PAGE, { ignoreVary: true }))) await cache.addAll([PAGE, ...FILES]);
    for (const name of await caches.keys()) if (name !== VERSION) await caches.delete(name);
  } catch {
    // See above.
  }
}

const kept = (path) => caches.match(path, { ignoreVary: true }).catch(() => undefined);

// The node comes first, so nobody gets an old console while there is a new one.
async function open(event) {
  const fresh = fetch(event.request);
  const answer = await Promise.race([fresh.catch(() => undefined), new Promise((late) => setTimeout(late, NETWORK_MS))]);
  if (answer) event.waitUntil(keepFiles());
  return answer ?? (await kept(PAGE)) ?? fresh;
}

addEventListener('install', (event) => event.waitUntil(Promise.all([skipWaiting(), keepFiles()])));
addEventListener('activate', (event) => event.waitUntil(clients.claim()));

// The pages of a login and of a link are the node's own.
addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request, { pathname } = new URL(url);
  if (method !== 'GET') return;
  if (pathname.startsWith('/assets/')) event.respondWith(kept(pathname).then((file) => file ?? fetch(event.request)));
  else if (mode === 'navigate' && !/^\/(login|a|u)(\/|$)/.test(pathname)) event.respondWith(open(event));
});

// --- notifications ---

// Each push must show one: browsers end a subscription that gets silent ones.
function show(page) {
  return registration.showNotification(page.title, {
    body: page.text,
    tag: page.tag,
    icon: FILES.find((path) => path.endsWith('.png')),
    requireInteraction: page.urgent,
    silent: page.silent,
    renotify: page.kind !== 'update', // news of an answer takes the page's place without a sound
    actions: [{ action: 'duty', title: page.duty }, { action: 'ack', title: page.button }].filter(({ title }) => title),
    data: page,
  });
}

const say = (tag, text) => show({ title: 'Watchfire', tag, text });

const post = (path, options) =>
  fetch(path, { method: 'POST', signal: AbortSignal.timeout(ANSWER_MS), ...options }).then(({ ok }) => ok, () => false);

// The code has come here, which is all that it has to prove. Without a session a person enters it.
async function verify(page) {
  const code = /\b\d{6}\b/.exec(page.text)?.[0];
  const done = await post('/watchfire.v1.ContactService/VerifyContact', {
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ requestId: crypto.randomUUID(), contactId: page.contact, code }),
  });
  return say(page.tag, done ? 'This device gets your pages from now on.' : `Your code is ${code}. Enter it in your profile.`);
}

// The page's link needs no session. The notification goes only when a node has taken the answer.
async function acknowledge(notification) {
  const page = notification.data;
  if (await post(`/a/${page.token}/ack`, { credentials: 'omit' })) return notification.close();
  return show({ ...page, title: 'Your answer is not confirmed' });
}

// So does the page behind it, which has all the answers. The public name may outlive this node.
function follow(notification, action) {
  const { link, token, kind, incident } = notification.data;
  notification.close();
  if (action === 'duty') return clients.openWindow(`/i/${incident}`);
  return clients.openWindow(link ?? (token ? `/a/${token}` : kind ? '/' : '/me'));
}

addEventListener('push', (event) => {
  const page = event.data.json();
  event.waitUntil(page.kind === 'code' ? verify(page) : show(page));
});
addEventListener('notificationclick', (event) => event.waitUntil((event.action === 'ack' ? acknowledge : follow)(event.notification, event.action)));
addEventListener('pushsubscriptionchange', (event) => event.waitUntil(say('ended', 'This device gets no more pages. Add it again in your profile.')));
