// SPDX-License-Identifier: Apache-2.0
// Web push, from the button to the acknowledgement. Chromium's own push service is on the internet, so a stand-in gives the
// subscriptions. It checks each signature, decrypts with the package http_ece, and hands the text to the real service worker.
import assert from 'node:assert/strict';
import { createECDH, createPublicKey, randomBytes, verify } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import https from 'node:https';
import { acceptWarnings } from './forms.mjs';
import { PHONE, look, require, sees, step, until, withCluster } from './harness.mjs';

const MAIL = 'ops@example.org';

// RFC 8292. A subscription takes only messages with the key that it was made with.
function checkSignature(header, origin, key) {
  const [, signed, signature, k] = /^vapid t=([\w-]+\.[\w-]+)\.([\w-]+), k=([\w-]+)$/.exec(header);
  const [head, claims] = signed.split('.').map((part) => JSON.parse(Buffer.from(part, 'base64url')));
  const jwk = { kty: 'EC', crv: 'P-256', x: key.toString('base64url', 1, 33), y: key.toString('base64url', 33) };
  assert.equal(k, key.toString('base64url'));
  assert.ok(
    verify(
      'sha256',
      Buffer.from(signed),
      { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' },
      Buffer.from(signature, 'base64url'),
    ),
  );
  assert.deepEqual([head.alg, claims.aud, claims.sub], ['ES256', origin, `mailto:${MAIL}`]);
  assert.ok(claims.exp > Date.now() / 1000 && claims.exp <= Date.now() / 1000 + 86400);
}

// A subscription has `got`, its messages, and `refusals`, the statuses of its next answers.
async function pushService(cluster) {
  const all = [],
    read = (file) => fs.readFileSync(`${cluster.dir}/c/nodes/fra-1/${file}`);
  const server = https
    .createServer({ cert: read('node.pem'), key: read('node.key') }, async (request, answer) => {
      try {
        const to = all[request.url.split('/')[2]],
          body = Buffer.concat(await request.toArray()),
          { headers } = request;
        checkSignature(headers.authorization, service.origin, to.key);
        assert.ok(request.method === 'POST' && headers['content-encoding'] === 'aes128gcm' && body.length <= 4096);
        const data = require('http_ece')
          .decrypt(body, { version: 'aes128gcm', privateKey: to.pair, authSecret: to.auth })
          .toString();
        const status = to.refusals.shift() ?? 201;
        if (status === 201) to.got.push({ ...JSON.parse(data), data, headers });
        answer.writeHead(status, { location: `${service.origin}/elsewhere` }).end();
      } catch (error) {
        cluster.faults.push(error.stack);
      }
    })
    .on('connection', () => service.connections++)
    .listen(0, '127.0.0.1')
    .unref();
  await once(server, 'listening');
  const service = {
    origin: `https://127.0.0.1:${server.address().port}`,
    connections: 0,
    all,
    subscribe(key) {
      const pair = createECDH('prime256v1'),
        auth = randomBytes(16),
        p256dh = pair.generateKeys();
      all.push({
        endpoint: `${service.origin}/send/${all.length}`,
        pair,
        p256dh,
        auth,
        key: Buffer.from(key),
        got: [],
        refusals: [],
      });
      return all.at(-1);
    },
  };
  return service;
}

// Runs in the page, in place of the browser's talk with its push service.
function standIn() {
  const revive = (s) =>
    s && {
      endpoint: s.endpoint,
      options: { applicationServerKey: new Uint8Array(s.key).buffer },
      getKey: (name) => new Uint8Array(s[name]).buffer,
      unsubscribe: async () => localStorage.removeItem('subscription'),
    };
  PushManager.prototype.getSubscription = async () => revive(JSON.parse(localStorage.getItem('subscription')));
  PushManager.prototype.subscribe = async function ({ applicationServerKey }) {
    localStorage.setItem('subscription', JSON.stringify(await window.subscribeAtStandIn([...applicationServerKey])));
    return this.getSubscription();
  };
}

const configure = (config) =>
  config.replace(/^pager:\n/m, '$&  provider_ca: ../../ca/ca.pem\n  last_gasp_seconds: 6\n');

await withCluster(async (cluster) => {
  const cli = (...words) => cluster.cli('ricardo', ...words);
  const service = await pushService(cluster);
  const next = (to) => until(`a message at ${to.endpoint}`, () => to.got.shift());
  const contacts = async (user) => (await cluster.call(user, 'ContactService/ListContacts', { user })).contacts;
  const trigger = (name, summary) =>
    cluster.call('ricardo', 'AlertService/TriggerAlert', {
      service: name,
      signal: { summary, severity: 'ALERT_SEVERITY_CRITICAL' },
    });
  const key = Buffer.from((await cluster.call('chris', 'ContactService/GetContactCard')).webPushKey, 'base64');
  async function create(user, { endpoint, p256dh, auth }, more) {
    const subscription = { endpoint, p256dh: p256dh.toString('base64'), auth: auth.toString('base64') };
    return (
      await cluster.call(user, 'ContactService/CreateContact', {
        contact: { channel: 'CHANNEL_WEB_PUSH', ...more },
        subscription,
      })
    ).contact.id;
  }
  async function device(user, more) {
    const to = service.subscribe(key),
      contactId = await create(user, to, more);
    await cluster.call(user, 'ContactService/VerifyContact', {
      contactId,
      code: /\d{6}/.exec((await next(to)).text)[0],
    });
    return Object.assign(to, { contactId });
  }
  const result = (user, id, text) =>
    until(`${id}: ${text}`, async () => (await contacts(user)).find((c) => c.id === id).lastResult.includes(text));
  for (const [name, user] of [
    ['router', 'blake'],
    ['cron', 'chris'],
    ['dns', 'ricardo'],
  ]) {
    await cli('policy', 'create', name, '--step', `${user} 1h`);
    await cli('service', 'create', name, '--policy', name);
  }

  step('an endpoint inside the network gets no connection, until an admin names it');
  await cli('provider', 'create', 'browsers', 'web-push', '--sender', MAIL);
  const inside = await create('chris', service.subscribe(key));
  await result('chris', inside, 'was not reached');
  await cluster.call('chris', 'ContactService/DeleteContact', { contactId: inside });
  assert.equal(service.connections, 0);
  await cli('provider', 'update', 'browsers', '--url', service.origin);

  step('one button makes the device a contact');
  const page = await cluster.open('blake', '/', { at: await cluster.oneName(cluster.nodes[0]), viewport: PHONE });
  const context = page.context(),
    button = (name) => page.getByRole('button', { name });
  await page.exposeFunction('subscribeAtStandIn', (given) => {
    const { endpoint, p256dh, auth } = service.subscribe(given);
    return { endpoint, p256dh: [...p256dh], auth: [...auth], key: given };
  });
  await page.addInitScript(standIn);
  await context.grantPermissions([]);
  await page.goto('/me');
  await button('Page this device').click();
  await sees(page, 'Allow it in the settings');
  await look(page, 'me-push-denied');
  await context.grantPermissions(['notifications']);
  const devtools = await context.newCDPSession(page),
    registered = new Promise((found) =>
      devtools.on(
        'ServiceWorker.workerRegistrationUpdated',
        ({ registrations: [one] }) => one && found(one.registrationId),
      ),
    );
  await devtools.send('ServiceWorker.enable');
  await button('Page this device').click();
  await sees(page, 'Verifies itself');
  const phone = service.all.at(-1),
    registrationId = await registered,
    { origin } = new URL(page.url());
  const worker = () => context.serviceWorkers().at(-1);
  // Chromium stores a notification before it shows it. A look between the two takes it for a leftover, and deletes it.
  async function deliver({ data }) {
    await worker().evaluate(() => {
      self.showing = new Promise((done) => {
        registration.showNotification = (...all) =>
          ServiceWorkerRegistration.prototype.showNotification.apply(registration, all).finally(done);
      });
    });
    await devtools.send('ServiceWorker.deliverPushMessage', { origin, registrationId, data });
    await worker().evaluate(() => self.showing);
  }
  const shown = (tag) =>
    worker().evaluate(
      async (tag) =>
        (await registration.getNotifications({ tag })).map((n) => ({
          title: n.title,
          body: n.body,
          stays: n.requireInteraction,
          actions: n.actions.map((a) => a.title),
        }))[0],
      tag,
    );
  // No protocol lets a test tap a notification. Returns the address that is opened.
  const tap = (tag, action) =>
    worker().evaluate(
      async ([tag, action]) => {
        const [notification] = await registration.getNotifications({ tag });
        let work, opened;
        clients.openWindow = async (url) => (opened = url);
        dispatchEvent(
          Object.assign(new NotificationEvent('notificationclick', { notification, action }), {
            waitUntil: (promise) => (work = promise),
          }),
        );
        await work;
        return opened;
      },
      [tag, action],
    );
  await deliver(await next(phone));
  await sees(page, 'High urgency: immediately');
  await sees(page, /Chrome on Linux [0-9a-f]{4}, this device/);
  assert.equal(await button('Page this device').count(), 0);
  await look(page, 'me-push');
  const listed = await cli('contact', 'list', 'blake');
  assert.match(listed, /Chrome on Linux/);
  for (const text of [
    listed,
    JSON.stringify(await cluster.call('ricardo', 'LogService/ListEvents', { pageSize: 1000 })),
  ])
    assert.ok(!text.includes('/send/'));

  step('a test is repeated after "too many requests", and does not follow a redirect');
  phone.refusals.push(429);
  await button('Send me a test page').click();
  assert.equal((await next(phone)).kind, 'test');
  phone.refusals.push(307);
  await button('Send me a test page').click();
  await sees(page, 'redirects are not followed');

  step('a page stays on the screen, and is acknowledged there without a session');
  await trigger('router', '30 % of "requests" fail');
  const message = await next(phone);
  assert.deepEqual([message.headers.urgency, message.headers.ttl], ['high', '3600']);
  await deliver(message);
  assert.deepEqual(await until('the notification', () => shown('ALT-1')), {
    title: '30 % of "requests" fail',
    body: 'Why you: step 1 of the escalation policy\nALT-1 router, critical',
    stays: true,
    actions: ['Acknowledge'],
  });
  const cookies = await context.cookies();
  await page.goto('about:blank');
  await context.clearCookies();
  await page.goto(await tap('ALT-1', ''));
  await sees(page, '30 % of "requests" fail');
  await deliver(message);
  await until('the notification', () => shown('ALT-1'));
  await tap('ALT-1', 'ack');
  assert.equal(
    (await cluster.call('blake', 'AlertService/GetAlert', { alertId: 'ALT-1' })).alert.acknowledgedBy,
    'blake',
  );
  await until('the notification to go', async () => !(await shown('ALT-1')));
  await context.addCookies(cookies);

  step('a subscription that has ended is disabled, and the next contact gets the page');
  const lost = await device('chris'),
    spare = await device('chris', { ownRules: true });
  lost.refusals.push(410);
  await trigger('cron', `${'"'.repeat(500)}${'ü'.repeat(250)}`);
  assert.equal((await next(spare)).tag, 'ALT-2');
  assert.deepEqual(
    (await contacts('chris')).map((c) => !!c.disabled),
    [true, false],
  );
  await result('chris', lost.contactId, 'the subscription has ended');
  await cli('alert', 'resolve', 'ALT-2');
  const news = await next(spare);
  assert.deepEqual([news.kind, news.tag, news.headers.urgency], ['update', 'ALT-2', 'normal']);

  step('the main button of an offer opens it, and the role is accepted there');
  const { incident } = await cluster.call('ricardo', 'IncidentService/DeclareIncident', { title: 'Down' });
  await cluster.call('ricardo', 'IncidentService/OfferRole', {
    incidentId: incident.id,
    role: 'INCIDENT_ROLE_SCRIBE',
    to: 'blake',
  });
  const handoff = await next(phone);
  await deliver(handoff);
  assert.deepEqual((await until('the notification', () => shown(handoff.tag))).actions, [
    'Review the offer',
    'Stop paging',
  ]);
  await page.goto(await tap(handoff.tag, 'duty'));
  await button(/^Accept/).click();
  await page.getByRole('region', { name: 'Handoff' }).waitFor({ state: 'detached' });

  step('the same button replaces it');
  await page.goto('/me');
  await sees(page, ', this device');
  phone.refusals.push(404);
  await button('Send me a test page').click();
  await sees(page, 'Disabled');
  await look(page, 'me-push-ended');
  await button('Page this device').click();
  await sees(page, 'Verifies itself');
  await deliver(await next(service.all.at(-1)));
  await sees(page, 'High urgency: immediately');
  assert.equal((await contacts('blake')).length, 1);
  await acceptWarnings(page);
  await button(/^Delete: Web push Chrome/).click();
  await button('Delete contact method').click();
  await sees(page, 'Receives no pages');

  step('an older console in the cache is not shown, and the cache has only the files');
  await page.evaluate(async () => {
    for (const name of await caches.keys()) await caches.delete(name);
    await (await caches.open('older')).put('/me', new Response('an older console'));
  });
  await page.goto('/me');
  await sees(page, 'Sessions');
  const [cache] = await until('one cache', () =>
    page.evaluate(async () => ((await caches.has('older')) ? null : caches.keys())),
  );
  const paths = await page.evaluate(
    async (name) => (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname),
    cache,
  );
  assert.deepEqual(
    paths.filter((path) => !path.startsWith('/assets/')),
    ['/me'],
  );

  step('the last node pages without a quorum');
  const owner = await device('ricardo');
  assert.ok((await contacts('ricardo'))[0].verified); // after this read the last node has applied it
  await Promise.all(cluster.nodes.slice(1).map((node) => cluster.kill(node)));
  await trigger('dns', 'No answers');
  const gasp = await until('the page', () => owner.got.find(({ title }) => title.includes('No answers')));
  assert.match(gasp.title, /^No answers \[no quorum, region fra/);

  step('an answer that reaches no node says so, and can be given again');
  await deliver(gasp);
  await until('the notification', () => shown(gasp.tag));
  await context.setOffline(true);
  await cluster.kill(cluster.nodes[0]);
  await tap(gasp.tag, 'ack');
  const again = await until('the failure', () => shown(gasp.tag));
  assert.deepEqual([again.title, again.stays, again.actions], ['Your answer is not confirmed', true, ['Acknowledge']]);

  step('the console starts without a network, says so, and comes to life with it');
  await devtools.send('Network.clearBrowserCache');
  await page.goto('/');
  await sees(page, 'Notes are queued');
  await look(page, 'now-offline');
  await Promise.all(cluster.nodes.map((node) => cluster.start(node)));
  await context.setOffline(false);
  await sees(page, /\d+ triggered alert/);
  await tap(gasp.tag, 'ack');
  await until(
    'the acknowledgement',
    async () =>
      (await cluster.call('ricardo', 'AlertService/ListAlerts', { service: 'dns' })).alerts[0].acknowledgedBy ===
      'ricardo',
  );

  step('an installed console starts the worker by itself');
  await page.evaluate(async () => (await navigator.serviceWorker.getRegistration()).unregister());
  await page.addInitScript(() => {
    const real = matchMedia;
    window.matchMedia = (query) => real(query.replace('standalone', 'browser'));
  });
  await page.reload();
  await until('the worker', () => page.evaluate(async () => !!(await navigator.serviceWorker.getRegistration())));
}, configure);
