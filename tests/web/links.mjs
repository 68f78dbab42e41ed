// SPDX-License-Identifier: Apache-2.0
// Gets the link of a page, for the tests and the benchmark of the page behind it.

export const LINK_PAGE_BYTES = 15_000;

// Gives a user a verified contact method at `hook`, which comes from receiver(). It needs a webhook provider.
export async function addHook(server, hook, user, fields = {}) {
  const { contact } = await server.call(user, 'ContactService/CreateContact', {
    contact: { channel: 'CHANNEL_WEBHOOK', address: `${user}-hook`, noUpdates: true, ...fields },
  });
  const code = /code is (\d{6})/.exec(JSON.stringify(await hook.take('code')))[1];
  await server.call(user, 'ContactService/VerifyContact', { contactId: contact.id, code });
}

// Waits for the user's next page that contains `words`, and returns the path of its link.
export async function takeLink(hook, user, words = '') {
  const has = (message, text) => JSON.stringify(message).includes(text);
  const found = await hook.take((m) => m.kind === 'alert' && has(m, `${user}-hook`) && has(m, words));
  return new URL(found.link).pathname;
}

// Opens a path, and returns the number of requests and the uncompressed size of their responses.
export async function weigh(page, path) {
  const bodies = [];
  const note = (response) => bodies.push(response.body());
  page.on('response', note);
  await page.goto(path, { waitUntil: 'networkidle' });
  page.off('response', note);
  return { requests: bodies.length, bytes: Buffer.concat(await Promise.all(bodies)).length };
}
