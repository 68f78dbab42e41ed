// SPDX-License-Identifier: Apache-2.0
// Subscribes this browser to web push, with errors that say what to do.
import { Code, ConnectError } from '@connectrpc/connect';
import { startWorker } from '../../api/worker';

const PATIENCE_MS = 20_000; // a browser that does not reach its push service waits for ever

function refuse(text: string): never {
  throw new ConnectError(text, Code.FailedPrecondition);
}

// The subscription is always a new one: the push service may have ended the last without a word to the browser.
export async function subscribe(permission: NotificationPermission | undefined, key: Uint8Array) {
  if (!permission) refuse('This browser cannot be paged, and there is no provider for other ways.');
  if (permission !== 'granted') refuse('This browser does not let the console notify you. Allow it in the settings of this site.');
  if (!key.length) refuse('This server lacks the encryption key. An admin sets pager.key_file.');
  const { pushManager } = await startWorker().catch(() =>
    refuse('The browser has not taken the service worker. It needs a connection, and a certificate that it believes.'));
  try {
    await (await pushManager.getSubscription())?.unsubscribe();
    const made = await Promise.race([
      pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: new Uint8Array(key) }),
      new Promise<never>((_, fail) => setTimeout(fail, PATIENCE_MS, new Error('it does not answer. Try another network, or add another contact.'))),
    ]);
    return { endpoint: made.endpoint, p256dh: new Uint8Array(made.getKey('p256dh')!), auth: new Uint8Array(made.getKey('auth')!) };
  } catch (error) {
    refuse(`The browser’s push service has given no subscription: ${(error as Error).message}`);
  }
}
